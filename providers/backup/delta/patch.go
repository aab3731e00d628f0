package delta

import (
	"bufio"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"math"
)

// ErrInvalid indicates that a delta is malformed, or does not yield the expected result from its base.
var ErrInvalid = errors.New("the delta does not reproduce the data")

func invalid(format string, args ...any) error {
	return fmt.Errorf("%w: %s", ErrInvalid, fmt.Sprintf(format, args...))
}

// A Result identifies the stream that a delta encodes.
type Result struct {
	Size int64 `json:"size"`
	// SHA256 is the digest that [Encode] has returned.
	SHA256 string `json:"sha256"`
}

// Patch returns a reader for the stream that a delta encodes. It calls open each time that it needs the base from its beginning. The
// reader returns at most want.Size bytes, and returns io.EOF only if they had the expected digest. Errors from the delta's and the base's
// readers are passed through, and all others are [ErrInvalid]. Close closes the base, but not the delta.
func Patch(delta io.Reader, open func() (io.ReadCloser, error), want Result) io.ReadCloser {
	return &patcher{delta: bufio.NewReader(delta), base: baseReader{open: open}, want: want, hash: sha256.New()}
}

type patcher struct {
	delta *bufio.Reader
	base  baseReader
	want  Result
	hash  hash.Hash
	begun bool
	// announced is the total length of the commands so far. literal or copied holds the unread part of the current command.
	announced, literal int64
	copied             span
	err                error
}

func (p *patcher) Read(b []byte) (n int, _ error) {
	for p.err == nil && p.literal == 0 && p.copied.size == 0 {
		p.err = p.nextCommand()
	}
	switch {
	case p.err != nil:
	case p.literal > 0:
		n, p.err = p.delta.Read(b[:min(int64(len(b)), p.literal)])
		p.err = truncated(p.err)
		p.literal -= int64(n)
	default:
		n, p.err = p.base.read(b, p.copied)
		p.copied = span{p.copied.offset + int64(n), p.copied.size - int64(n)}
	}
	p.hash.Write(b[:n])
	return n, p.err
}

func (p *patcher) Close() error { return p.base.close() }

func truncated(err error) error {
	if err == io.EOF { //nolint:errorlint // A wrapped io.EOF is a broken connection.
		return invalid("it is truncated")
	}
	return err
}

func (p *patcher) nextCommand() error {
	if err := p.begin(); err != nil {
		return err
	}
	op, err := p.delta.ReadByte()
	switch {
	case err != nil:
		return truncated(err)
	case op == opEnd:
		return p.end()
	case op < opLiteral:
		p.literal = int64(op)
	case op < opCopy:
		p.literal, err = p.number(op - opLiteral)
	case op < opReserved:
		p.copied, err = p.span(op - opCopy)
	default:
		return invalid("it has the unknown command %#x", op)
	}
	if err != nil {
		return err
	}
	size := p.literal + p.copied.size
	if size > p.want.Size-p.announced {
		return invalid("it yields more than %d bytes", p.want.Size)
	}
	p.announced += size
	return nil
}

func (p *patcher) begin() error {
	if p.begun {
		return nil
	}
	p.begun = true
	start, err := p.delta.Peek(len(magic))
	if err != nil {
		return truncated(err)
	}
	if string(start) != magic {
		return invalid("it is not in librsync's format")
	}
	_, err = p.delta.Discard(len(magic))
	return err
}

// end reads the delta to its end, where the digest of its file is checked. It returns io.EOF if the result is correct.
func (p *patcher) end() error {
	switch _, err := p.delta.ReadByte(); {
	case err == nil:
		return invalid("it continues after its last command")
	case err != io.EOF: // A wrapped io.EOF is a broken connection.
		return err
	case p.announced != p.want.Size || hex.EncodeToString(p.hash.Sum(nil)) != p.want.SHA256:
		return invalid("the result has another size or digest than the original")
	default:
		return io.EOF
	}
}

func (p *patcher) span(widths byte) (s span, err error) {
	s.offset, err = p.number(widths / 4)
	if err == nil {
		s.size, err = p.number(widths % 4)
	}
	return s, err
}

// number reads a number of 1<<width bytes. It rejects numbers whose sum could overflow.
func (p *patcher) number(width byte) (n int64, _ error) {
	for range 1 << width {
		digit, err := p.delta.ReadByte()
		if err != nil {
			return 0, truncated(err)
		}
		if n > math.MaxInt64>>9 {
			return 0, invalid("it has an offset or a length that is too large")
		}
		n = n<<8 | int64(digit)
	}
	return n, nil
}

// A baseReader reads ranges of a base that can only be read sequentially.
type baseReader struct {
	open   func() (io.ReadCloser, error)
	stream io.ReadCloser
	cursor
	// recent is a ring buffer with the last bytes that were read from stream.
	recent []byte
}

// read reads the beginning of a span.
func (r *baseReader) read(b []byte, s span) (int, error) {
	if r.stream == nil || r.needsRewind(s.offset) {
		if err := r.reopen(); err != nil {
			return 0, err
		}
	}
	for r.furthest <= s.offset { // Never read beyond the span, so that the history is the one that the encoder has assumed.
		start := r.furthest % history
		n, err := r.stream.Read(r.recent[start:min(history, start+s.end()-r.furthest)])
		r.furthest += int64(n)
		switch {
		case err != nil && err != io.EOF: // A wrapped io.EOF is a broken connection.
			return 0, err
		case err != nil && r.furthest < s.end():
			return 0, invalid("it refers to data beyond the end of its base")
		}
	}
	start := s.offset % history
	return copy(b, r.recent[start:min(history, start+min(s.end(), r.furthest)-s.offset)]), nil
}

func (r *baseReader) reopen() error {
	if r.stream == nil {
		r.recent = make([]byte, history)
	} else {
		r.cursor = cursor{rewinds: r.rewinds + 1}
	}
	if r.rewinds > maxRewinds {
		return invalid("it reads its base more than %d times", maxRewinds+1)
	}
	if err := r.close(); err != nil {
		return err
	}
	stream, err := r.open()
	if err == nil {
		r.stream = stream
	}
	return err
}

func (r *baseReader) close() error {
	stream := r.stream
	if stream == nil {
		return nil
	}
	r.stream = nil
	return stream.Close()
}
