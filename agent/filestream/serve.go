package filestream

import (
	"cmp"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// Servers holds the server of each subsystem.
var Servers = map[string]func(io.ReadWriteCloser) error{UploadSubsystem: serveUpload, DownloadSubsystem: serveDownload}

func serveUpload(client io.ReadWriteCloser) error {
	var results []byte
	err := readArchive(client, func(f File) error {
		if store(f) == nil {
			results = append(results, 1)
		} else {
			results = append(results, 0)
		}
		return nil
	})
	if err == nil {
		_, err = client.Write(results)
	}
	return err
}

// store writes a file atomically. The rename neither replaces a directory nor follows a symlink.
func store(f File) error {
	dir, _ := filepath.Split(f.Path)
	partial, err := os.CreateTemp(cmp.Or(dir, "."), ".steading-")
	if err != nil {
		return err
	}
	_, err = partial.Write(f.Content)
	err = cmp.Or(err, partial.Chmod(f.Mode), partial.Close(), os.Chtimes(partial.Name(), f.ModTime, f.ModTime))
	if err == nil {
		err = os.Rename(partial.Name(), f.Path)
	}
	if err != nil {
		_ = os.Remove(partial.Name()) // The first error is the cause.
	}
	return err
}

func serveDownload(client io.ReadWriteCloser) error {
	paths, err := io.ReadAll(client)
	if err != nil {
		return err
	}
	_, err = writeArchive(client, func(send func(File) bool) {
		for i, path := range strings.Split(string(paths), "\x00") {
			if content, ok := ReadFile(path); ok && !send(File{Path: strconv.Itoa(i), Content: content}) {
				return
			}
		}
	})
	return err
}
