// Package wire defines the protocol between the provider and the shim on a node, and between the shim and a workload's supervisor. Running
// supervisors are not replaced by an upgrade, so changes to frames and their JSON must be backward compatible.
package wire

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
)

// A Kind is the type of a frame's payload.
type Kind byte

// Kinds of frames. A call starts with a Message frame that holds the request. Any number of frames in both directions follow, and a Result
// frame ends the call.
const (
	Message Kind = iota // JSON
	Data                // stdin, stdout, or part of a file
	End                 // the end of stdin or of a file
	Stderr
	Resize // an engine.Size
	Result
)

const (
	// maxFrame is the maximum payload size of a frame. It limits how much memory a node can make the provider allocate.
	maxFrame = 8 << 20
	// Chunk is the maximum payload size of a Data frame.
	Chunk = 64 << 10
)

// A Stream carries the frames of one call. Sending is safe for concurrent use.
type Stream struct {
	In  io.Reader
	Out io.Writer

	sending sync.Mutex
}

// Send writes one frame: its kind, its length in four bytes, and the payload.
func (s *Stream) Send(kind Kind, payload []byte) error {
	if len(payload) > maxFrame {
		return fmt.Errorf("a message of %d bytes exceeds the limit of %d", len(payload), maxFrame)
	}
	header := binary.BigEndian.AppendUint32([]byte{byte(kind)}, uint32(len(payload))) //nolint:gosec // The length is checked above.
	s.sending.Lock()
	defer s.sending.Unlock()
	_, err := s.Out.Write(append(header, payload...))
	return err
}

// SendJSON writes a value as one frame.
func (s *Stream) SendJSON(kind Kind, value any) error {
	payload, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return s.Send(kind, payload)
}

// Receive reads one frame. It never returns [io.EOF], so that a lost connection cannot be mistaken for the end of a file.
func (s *Stream) Receive() (Kind, []byte, error) {
	var header [5]byte
	if err := s.fill(header[:]); err != nil {
		return 0, nil, err
	}
	size := binary.BigEndian.Uint32(header[1:])
	if size > maxFrame {
		return 0, nil, fmt.Errorf("a message of %d bytes exceeds the limit of %d", size, maxFrame)
	}
	payload := make([]byte, size)
	return Kind(header[0]), payload, s.fill(payload)
}

func (s *Stream) fill(p []byte) error {
	_, err := io.ReadFull(s.In, p)
	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return err
}

// ReceiveJSON reads a Message.
func (s *Stream) ReceiveJSON(value any) error {
	kind, payload, err := s.Receive()
	if err != nil {
		return err
	}
	if kind != Message {
		return unexpected(kind, payload)
	}
	return json.Unmarshal(payload, value)
}

// unexpected returns the error for a frame of an unexpected kind. If the frame is an early Result with an error, it returns that error.
func unexpected(kind Kind, payload []byte) error {
	if kind == Result {
		if err := decodeResult(payload, nil); err != nil {
			return err
		}
	}
	return fmt.Errorf("unexpected frame of kind %d", kind)
}

// Writer returns a writer that sends its data as frames of the given kind.
func (s *Stream) Writer(kind Kind) io.Writer { return frameWriter{s, kind} }

type frameWriter struct {
	stream *Stream
	kind   Kind
}

func (w frameWriter) Write(p []byte) (n int, err error) {
	for chunk := range slices.Chunk(p, Chunk) {
		if err := w.stream.Send(w.kind, chunk); err != nil {
			return n, err
		}
		n += len(chunk)
	}
	return n, nil
}

// SendFile sends content as Data frames, followed by End only if all of it could be read.
func (s *Stream) SendFile(content io.Reader) error {
	if _, err := io.Copy(s.Writer(Data), content); err != nil {
		return err
	}
	return s.Send(End, nil)
}

// File returns a reader for the Data frames up to the next End.
func (s *Stream) File() io.Reader { return &fileReader{stream: s} }

type fileReader struct {
	stream *Stream
	rest   []byte
	err    error
}

func (r *fileReader) Read(p []byte) (int, error) {
	for len(r.rest) == 0 && r.err == nil {
		switch kind, payload, err := r.stream.Receive(); {
		case err != nil:
			r.err = err
		case kind == Data:
			r.rest = payload
		case kind == End:
			r.err = io.EOF
		default:
			r.err = unexpected(kind, payload)
		}
	}
	n := copy(p, r.rest)
	r.rest = r.rest[n:]
	return n, r.err
}
