package wire

import (
	"encoding/json"
	"errors"
	"io"

	"github.com/steading-dev/steading/providers/engine"
)

var causes = map[string]error{
	"NotFound": engine.ErrNotFound, "Conflict": engine.ErrConflict, "Invalid": engine.ErrInvalid,
	"PortInUse": engine.ErrPortInUse, "Unsupported": engine.ErrUnsupported, "NotImplemented": engine.ErrNotImplemented,
}

// An Error is a serializable error that still matches the errors of package engine after it has been sent or stored.
type Error struct {
	Message string `json:"message"`
	Cause   string `json:"cause,omitempty"`
}

// NewError converts an error to an Error. It returns nil for nil.
func NewError(err error) *Error {
	if err == nil {
		return nil
	}
	e := &Error{Message: err.Error()}
	for name, cause := range causes {
		if errors.Is(err, cause) {
			e.Cause = name
		}
	}
	return e
}

func (e *Error) Error() string { return e.Message }
func (e *Error) Unwrap() error { return causes[e.Cause] }

type result struct {
	Value any    `json:"value,omitempty"`
	Error *Error `json:"error,omitempty"`
}

// Finish sends a call's result. It ignores write errors, which mean that the caller has disconnected.
func (s *Stream) Finish(value any, err error) { _ = s.SendJSON(Result, result{value, NewError(err)}) }

// Await copies a call's output until it ends, and stores its result in value. Each argument may be nil.
func (s *Stream) Await(value any, stdout, stderr io.Writer) error {
	for {
		kind, payload, err := s.Receive()
		switch {
		case err != nil:
		case kind == Result:
			return decodeResult(payload, value)
		case kind == Data && stdout != nil:
			_, err = stdout.Write(payload)
		case kind == Stderr && stderr != nil:
			_, err = stderr.Write(payload)
		}
		if err != nil {
			return err
		}
	}
}

func decodeResult(payload []byte, value any) error {
	r := result{Value: value}
	if err := json.Unmarshal(payload, &r); err != nil {
		return err
	}
	if r.Error != nil {
		return r.Error
	}
	return nil
}
