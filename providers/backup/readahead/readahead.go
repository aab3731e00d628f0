// Package readahead reads a stream in a goroutine, so that two stages of a copy run on separate cores.
package readahead

import "io"

// BlockSize is the number of bytes that a [Reader] passes between its goroutines at a time.
const BlockSize = 512 << 10

const blocks = 4

type block struct {
	content []byte
	err     error
}

// A Reader reads its source in a goroutine, a few blocks ahead of its caller.
type Reader struct {
	free    chan []byte
	filled  chan block
	current block
	offset  int
}

// New starts to read source. The caller must call [Reader.Stop].
func New(source io.Reader) *Reader {
	a := &Reader{free: make(chan []byte, blocks), filled: make(chan block, blocks)}
	for range blocks {
		a.free <- make([]byte, BlockSize)
	}
	go func() {
		defer close(a.filled)
		for buffer := range a.free {
			var size, n int
			var err error
			for ; size < len(buffer) && err == nil; size += n {
				n, err = source.Read(buffer[size:])
			}
			a.filled <- block{buffer[:size], err}
			if err != nil {
				return
			}
		}
	}()
	return a
}

func (a *Reader) Read(b []byte) (int, error) {
	for a.offset == len(a.current.content) {
		if a.current.err != nil {
			return 0, a.current.err
		}
		if a.current.content != nil {
			a.free <- a.current.content
		}
		a.current, a.offset = <-a.filled, 0
		if err := a.Failure(); err != nil {
			a.current.content = nil // Discard the rest of a broken file.
		}
	}
	n := copy(b, a.current.content[a.offset:])
	a.offset += n
	return n, nil
}

// Failure returns the error from the source reader, once Read has reached that error. It returns nil for io.EOF.
func (a *Reader) Failure() error {
	if a.current.err == io.EOF { //nolint:errorlint // A wrapped io.EOF is a broken connection.
		return nil
	}
	return a.current.err
}

// Stop interrupts the source and waits for the goroutine.
func (a *Reader) Stop(interrupt func()) {
	interrupt()
	close(a.free)
	for range a.filled {
	}
}
