package ui

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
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

// openBrowser shows a file in the user's browser. It may return only when the browser ends.
func openBrowser(ctx context.Context, path string) error {
	args := []string{"xdg-open", path}
	switch runtime.GOOS {
	case "darwin":
		args = []string{"open", path}
	case "windows":
		args = []string{"rundll32", "url.dll,FileProtocolHandler", path}
	}
	return exec.CommandContext(context.WithoutCancel(ctx), args[0], args[1:]...).Run() //nolint:gosec // The system's opener, and our file.
}
