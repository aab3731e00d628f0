package uicmd

import (
	"errors"
	"fmt"
	"os"
)

// writeRedirect writes a page that leads to the address, readable by this user alone, and returns its path. The browser gets that
// path, because all local users can read a program's arguments.
func writeRedirect(address string) (string, error) {
	f, err := os.CreateTemp("", "steading-*.html")
	if err != nil {
		return "", err
	}
	_, err = fmt.Fprintf(f, `<!doctype html><title>Steading</title><meta http-equiv="refresh" content="0;url=%s">`, address)
	return f.Name(), errors.Join(err, f.Close())
}
