package mover

import "io"

const (
	aheadBlocks    = 4
	aheadBlockSize = 512 << 10
)

type block struct {
	content []byte
	err     error
}

// An aheadReader reads its source in a goroutine, a few blocks ahead of its caller.
type aheadReader struct {
	free    chan []byte
	filled  chan block
	current block
	offset  int
}

func readAhead(source io.Reader) *aheadReader {
	a := &aheadReader{free: make(chan []byte, aheadBlocks), filled: make(chan block, aheadBlocks)}
	for range aheadBlocks {
		a.free <- make([]byte, aheadBlockSize)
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

func (a *aheadReader) Read(b []byte) (int, error) {
	for a.offset == len(a.current.content) {
		if a.current.err != nil {
			return 0, a.current.err
		}
		if a.current.content != nil {
			a.free <- a.current.content
		}
		a.current, a.offset = <-a.filled, 0
		if err := a.failure(); err != nil {
			a.current.content = nil // Discard the rest of a broken file.
		}
	}
	n := copy(b, a.current.content[a.offset:])
	a.offset += n
	return n, nil
}

// failure returns the error from the source reader, once Read has reached that error. It returns nil for io.EOF.
func (a *aheadReader) failure() error {
	if a.current.err == io.EOF { //nolint:errorlint // A wrapped io.EOF is a broken connection.
		return nil
	}
	return a.current.err
}

// stop interrupts the source and waits for the goroutine.
func (a *aheadReader) stop(interrupt func()) {
	interrupt()
	close(a.free)
	for range a.filled {
	}
}
