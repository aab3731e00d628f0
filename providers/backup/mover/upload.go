package mover

import (
	"bytes"
	"crypto/md5" //nolint:gosec // S3 uses MD5 to detect corruption in transit.
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"os"

	"github.com/steading-dev/steading/providers/backup/httptransport"
)

const (
	// maxPartInMemory is the largest part that is buffered in memory. Larger parts, which are already encrypted, are buffered in temporary
	// files.
	maxPartInMemory = 8 << 20
	// bufferCount is the number of buffers, and therefore of parts in flight at a time.
	bufferCount = httptransport.Concurrency
)

// An uploader cuts a stream into parts. It fills one buffer while the others are sent.
type uploader struct {
	Upload
	put     func(url string, part *io.SectionReader, header http.Header) error
	buffers [bufferCount]buffer
	part    int // The index of the part that is being filled.
	filled  int64
	sending [bufferCount]chan error
	err     error
}

func newUploader(u Upload, put func(string, *io.SectionReader, http.Header) error) *uploader {
	return &uploader{Upload: u, put: put}
}

func (u *uploader) Write(b []byte) (int, error) {
	written := 0
	for written < len(b) && u.err == nil {
		var n int
		n, u.err = u.fill(b[written:])
		written += n
		if u.filled == u.PartSize {
			u.send()
		}
	}
	return written, u.err
}

// Close sends the last part, and waits until all parts have been uploaded.
func (u *uploader) Close() error {
	if u.err == nil && u.filled > 0 {
		u.send()
	}
	for turn := 0; turn < bufferCount && u.err == nil; turn++ {
		u.err = u.wait(turn)
	}
	return u.err
}

func (u *uploader) fill(b []byte) (n int, err error) {
	if u.part == len(u.Parts) {
		room := int64(u.part) * u.PartSize >> 20
		return 0, failedError{TooLarge, fmt.Errorf(
			"the dump exceeds its limit of %d MiB, which depends on the size of the store's volumes: enlarge the volumes", room)}
	}
	turn := u.part % bufferCount
	if err := u.wait(turn); err != nil {
		return 0, err
	}
	if u.buffers[turn] == nil {
		if u.buffers[turn], err = newBuffer(u.PartSize); err != nil {
			return 0, err
		}
	}
	n, err = u.buffers[turn].WriteAt(b[:min(int64(len(b)), u.PartSize-u.filled)], u.filled)
	u.filled += int64(n)
	return n, err
}

func (u *uploader) send() {
	turn, result := u.part%bufferCount, make(chan error, 1)
	url, part := u.URL+"&"+u.Parts[u.part], io.NewSectionReader(u.buffers[turn], 0, u.filled)
	u.part, u.filled, u.sending[turn] = u.part+1, 0, result
	go func() {
		header := http.Header{}
		if u.MD5 {
			sum := md5.New() //nolint:gosec // MD5 only detects corruption in transit.
			if _, err := io.Copy(sum, io.NewSectionReader(part.Outer())); err != nil {
				result <- err
				return
			}
			header.Set("Content-MD5", base64.StdEncoding.EncodeToString(sum.Sum(nil)))
		}
		result <- u.put(url, part, header)
	}()
}

// wait blocks until the buffer with the given index is free.
func (u *uploader) wait(turn int) error {
	if u.sending[turn] == nil {
		return nil
	}
	defer func() { u.sending[turn] = nil }()
	return <-u.sending[turn]
}

func (u *uploader) release() {
	for turn, b := range u.buffers {
		_ = u.wait(turn)
		if file, ok := b.(io.Closer); ok {
			_ = file.Close()
		}
	}
}

type buffer interface {
	io.ReaderAt
	io.WriterAt
}

func newBuffer(size int64) (buffer, error) {
	if size <= maxPartInMemory {
		return make(memory, size), nil
	}
	file, err := os.CreateTemp("", "part")
	if err != nil {
		return nil, fmt.Errorf("cannot buffer a part of the upload: %w", err)
	}
	return file, os.Remove(file.Name())
}

type memory []byte

func (m memory) WriteAt(b []byte, offset int64) (int, error) { return copy(m[offset:], b), nil }

func (m memory) ReadAt(b []byte, offset int64) (int, error) {
	return bytes.NewReader(m).ReadAt(b, offset)
}
