// Package filestream transfers many small files as one tar stream, in a subsystem of the agent's SSH server. SFTP needs several round trips
// for each file.
//
// The protocol reports only which files it has transferred. The caller copies the others over SFTP, which reports the cause of a failure.
package filestream

import (
	"archive/tar"
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	"strconv"
	"strings"
	"time"
)

const (
	// UploadSubsystem reads an archive of files. It then returns one byte for each file, which is 1 if the file was stored.
	UploadSubsystem = "steading-upload"
	// DownloadSubsystem reads paths that each end with a null byte. It then returns an archive, whose names are the indexes of the paths.
	DownloadSubsystem = "steading-download"

	// MaxSize is the size in bytes of the largest file in a stream. Each file is read into memory, so that its size cannot change.
	MaxSize = 256 << 10
)

// A Stream is a connection to a subsystem.
type Stream interface {
	io.ReadWriteCloser
	CloseWrite() error
}

// A File is a regular file to upload.
type File struct {
	Path    string
	Mode    fs.FileMode
	ModTime time.Time
	Content []byte
}

// Upload sends files to [UploadSubsystem], and returns whether each was stored.
func Upload(s Stream, files iter.Seq[File]) ([]bool, error) {
	sent, err := writeArchive(s, files)
	results := make([]byte, sent)
	if err := cmp.Or(err, s.CloseWrite()); err != nil {
		return nil, err
	}
	if _, err := io.ReadFull(s, results); err != nil {
		return nil, err
	}
	stored := make([]bool, sent)
	for i, result := range results {
		stored[i] = result == 1
	}
	return stored, nil
}

// Download requests files from [DownloadSubsystem], and calls receive at most once for each index of paths.
func Download(s Stream, paths []string, receive func(index int, content []byte) error) error {
	_, err := io.WriteString(s, strings.Join(paths, "\x00")+"\x00")
	if err := cmp.Or(err, s.CloseWrite()); err != nil {
		return err
	}
	last := -1
	return readArchive(s, func(f File) error {
		i, err := strconv.Atoi(f.Path)
		if err != nil || i <= last || i >= len(paths) {
			return fmt.Errorf("the agent sent the file %.100q, which was not requested", f.Path)
		}
		last = i
		return receive(i, f.Content)
	})
}

// ReadFile returns the content of a regular file, or false if the file cannot be read or is larger than [MaxSize].
func ReadFile(path string) ([]byte, bool) {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() {
		return nil, false
	}
	f, err := os.Open(path) //nolint:gosec // The user chooses the path.
	if err != nil {
		return nil, false
	}
	defer f.Close() //nolint:errcheck // The file is only read.
	content := bytes.NewBuffer(make([]byte, 0, min(info.Size(), MaxSize)+bytes.MinRead))
	_, err = content.ReadFrom(io.LimitReader(f, MaxSize+1))
	return content.Bytes(), err == nil && content.Len() <= MaxSize
}

func writeArchive(w io.Writer, files iter.Seq[File]) (written int, _ error) {
	buffer := bufio.NewWriterSize(w, MaxSize)
	archive := tar.NewWriter(buffer)
	for f := range files {
		header := tar.Header{Format: tar.FormatGNU, Name: f.Path, Mode: int64(f.Mode), ModTime: f.ModTime, Size: int64(len(f.Content))}
		if err := archive.WriteHeader(&header); err != nil {
			return written, err
		}
		if _, err := archive.Write(f.Content); err != nil {
			return written, err
		}
		written++
	}
	return written, cmp.Or(archive.Close(), buffer.Flush())
}

func readArchive(r io.Reader, receive func(File) error) error {
	archive := tar.NewReader(bufio.NewReaderSize(r, MaxSize))
	for {
		header, err := archive.Next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		case header.Size < 0 || header.Size > MaxSize:
			return fmt.Errorf("the stream has a file of %d bytes, and its limit is %d", header.Size, MaxSize)
		}
		f := File{Path: header.Name, Mode: header.FileInfo().Mode().Perm(), ModTime: header.ModTime, Content: make([]byte, header.Size)}
		if _, err := io.ReadFull(archive, f.Content); err != nil {
			return err
		}
		if err := receive(f); err != nil {
			return err
		}
	}
}
