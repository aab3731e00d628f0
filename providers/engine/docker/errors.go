package docker

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"github.com/containerd/errdefs"

	"github.com/steading-dev/steading/providers/engine"
)

// A typedError wraps an error from Docker so that it also matches one of the errors of package engine. It has the Docker error's message.
type typedError struct{ cause, kind error }

func (e typedError) Error() string   { return e.cause.Error() }
func (e typedError) Unwrap() []error { return []error{e.cause, e.kind} }

// failure wraps Docker's error with the failed action and the matching error of package engine. It returns nil for nil.
func failure(ctx context.Context, err error, what string) error {
	if request, ok := errors.AsType[*url.Error](err); ok {
		err = request.Err // Drop the URL, which shows http even when the dialer uses TLS.
	}
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		err = ctx.Err()
	case errdefs.IsNotFound(err):
		err = typedError{err, engine.ErrNotFound}
	case errdefs.IsConflict(err):
		err = typedError{err, engine.ErrConflict}
	case errdefs.IsInvalidArgument(err):
		err = typedError{err, engine.ErrInvalid}
	case strings.Contains(err.Error(), "port is already allocated"), strings.Contains(err.Error(), "address already in use"):
		err = typedError{err, engine.ErrPortInUse} // Docker has no status code for this.
	}
	return fmt.Errorf("cannot %s: %w", what, err)
}

func ignoreNotFound(err error) error {
	if errdefs.IsNotFound(err) {
		return nil
	}
	return err
}
