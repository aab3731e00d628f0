package filesync

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"time"

	"github.com/klauspost/compress/s2"
)

// protocol is the protocol version, which changes only when a message changes its meaning. The plugin and the agents of the previous
// release must keep working.
const protocol = 1

// extensionsPath is a virtual path whose size is the highest request code. Only the plugin of v0.10.0 reads it, so remove it in v0.12.0.
const extensionsPath = ".steading/extensions/1"

// Request codes that the client sends. Only requestBegin, requestInside, requestGet and requestCommit have responses, so changes cost no
// round trip.
const (
	requestPing = iota + 1
	requestBegin
	requestPut
	requestPutInPlace
	requestRemove
	requestRelease
	requestInside
	requestGet
	requestCommit
	requestAdopt
	requestKeepAlive
	requestExempt

	lastRequest = requestExempt
)

// Responses to the begin request.
const (
	recordKnown = iota
	recordFollows
	// stillWaiting is sent any number of times before the final response, if the client has requested keep-alive messages.
	stillWaiting
)

const (
	maxText   = 4096
	blockSize = 256 << 10
	// An idle client sends a ping at the interval pingEvery. The server disconnects after idleTimeout without input, because it may be
	// holding the volume's lock for a client that is gone.
	pingEvery, idleTimeout = 20 * time.Second, 2 * time.Minute
	// keepAliveEvery is how often the server reports that it is still waiting for the lock.
	keepAliveEvery = 3 * time.Second
)

var errMalformed = errors.New("the other side of the sync sent a malformed message")

// An encoder writes protocol values to a buffer. It stores the first write error, which flush returns.
type encoder struct {
	to         *bufio.Writer
	compressor *s2.Writer
}

func newEncoder(w io.Writer) *encoder { return &encoder{to: bufio.NewWriterSize(w, 64<<10)} }

func compressing(w io.Writer) *encoder {
	compressor := s2.NewWriter(w, s2.WriterConcurrency(1), s2.WriterBlockSize(blockSize))
	e := newEncoder(compressor)
	e.compressor = compressor
	return e
}

func (e *encoder) flush() error {
	if err := e.to.Flush(); err != nil || e.compressor == nil {
		return err
	}
	return e.compressor.Flush()
}

func (e *encoder) number(n int64) { e.raw(binary.AppendVarint(e.to.AvailableBuffer(), n)) }

func (e *encoder) raw(p []byte) { _, _ = e.to.Write(p) }

func (e *encoder) flag(set bool) {
	if set {
		e.number(1)
	} else {
		e.number(0)
	}
}

func (e *encoder) text(s string) {
	e.number(int64(len(s)))
	_, _ = e.to.WriteString(s)
}

func (e *encoder) paths(all []string) {
	e.number(int64(len(all)))
	for _, name := range all {
		e.text(name)
	}
}

func (e *encoder) entry(entry Entry) {
	e.number(int64(entry.Kind))
	e.number(int64(entry.Mode))
	e.number(entry.Size)
	e.raw(entry.Sum[:])
}

// content writes the content in chunks, because a file may grow or shrink while it is read. failed is the read error, and err is the write
// error.
func (e *encoder) content(from io.Reader, buffer []byte) (size int64, failed, err error) {
	for failed == nil && err == nil {
		var n int
		if n, failed = from.Read(buffer); n > 0 {
			e.number(int64(n))
			_, err = e.to.Write(buffer[:n])
			size += int64(n)
		}
	}
	if e.number(0); errors.Is(failed, io.EOF) {
		failed = nil
	}
	return size, failed, err
}

// A decoder reads protocol values. It stores the first error, and returns zero values from then on.
type decoder struct {
	from *bufio.Reader
	err  error
}

func newDecoder(r io.Reader) *decoder { return &decoder{from: bufio.NewReaderSize(r, 64<<10)} }

func decompressing(r io.Reader) *decoder {
	return newDecoder(s2.NewReader(r, s2.ReaderMaxBlockSize(blockSize)))
}

func (d *decoder) fail(err error) {
	if d.err == nil {
		d.err = err
	}
}

// number reads an integer between zero and the given maximum.
func (d *decoder) number(most int64) int64 {
	if d.err != nil {
		return 0
	}
	n, err := binary.ReadVarint(d.from)
	if d.fail(err); n < 0 || n > most {
		d.fail(errMalformed)
	}
	if d.err != nil {
		return 0
	}
	return n
}

func (d *decoder) raw(into []byte) {
	if d.err == nil {
		_, d.err = io.ReadFull(d.from, into)
	}
}

func (d *decoder) flag() bool { return d.number(1) == 1 }

func (d *decoder) text() string {
	text := make([]byte, d.number(maxText))
	d.raw(text)
	return string(text)
}

// path reads a relative path that cannot escape its base directory.
func (d *decoder) path() string {
	name := d.text()
	if d.err == nil && !validPath(name) {
		d.fail(fmt.Errorf("%w: %.100q is not a relative path", errMalformed, name))
	}
	return name
}

// each reads a count, and calls read that many times.
func (d *decoder) each(read func()) {
	for n := d.number(2 * MaxFiles); n > 0 && d.err == nil; n-- {
		read()
	}
}

func (d *decoder) paths() (all []string) {
	d.each(func() { all = append(all, d.path()) })
	return all
}

func (d *decoder) entry() Entry {
	//nolint:gosec // d.number enforces an upper limit on each value, so the conversions cannot overflow.
	e := Entry{Kind: Kind(d.number(int64(Link))), Mode: fs.FileMode(d.number(int64(fs.ModePerm))), Size: d.number(math.MaxInt64)}
	d.raw(e.Sum[:])
	return e
}

// content copies chunked content to the writer. A write error also fails the decoder.
func (d *decoder) content(to io.Writer) {
	for left := int(d.number(blockSize)); left > 0 && d.err == nil; {
		chunk, err := d.from.Peek(min(left, d.from.Size()))
		if err == nil {
			_, err = to.Write(chunk)
		}
		d.fail(err)
		_, _ = d.from.Discard(len(chunk)) // Cannot fail: the bytes are buffered.
		if left -= len(chunk); left == 0 {
			left = int(d.number(blockSize))
		}
	}
}
