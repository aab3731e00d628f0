package helm

import (
	"fmt"
	"net/url"
	"regexp"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
)

// A RefusedError means that a chart is not allowed, so an immediate retry is pointless.
type RefusedError struct{ Err error }

func (e *RefusedError) Error() string { return e.Err.Error() }

func (e *RefusedError) Unwrap() error { return e.Err }

func refuse(format string, args ...any) error { return &RefusedError{fmt.Errorf(format, args...)} }

// A HookError means that a hook ran and failed.
type HookError struct{ error }

// IsTransient reports whether an operation failed because of the network or a busy API server, and not because of its chart.
func IsTransient(err error) bool {
	return errors.As(err, new(*transientError)) || errors.As(err, new(*url.Error)) ||
		kerrors.IsInternalError(err) || kerrors.IsServerTimeout(err) || kerrors.IsTimeout(err) ||
		kerrors.IsServiceUnavailable(err) || kerrors.IsTooManyRequests(err)
}

// immutable matches the dump of a Go struct in the API server's "field is immutable" error.
var immutable = regexp.MustCompile(`Invalid value: [\w.&]*\{.*?\}: (field is immutable)`)

// Brief returns an error's text without the Go structs that the API server prints into it.
func Brief(err error) string { return immutable.ReplaceAllString(err.Error(), "$1") }
