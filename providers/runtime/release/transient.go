package release

import (
	"net/url"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
)

// transientAttempts is the number of attempts after which a transient error counts as a failure.
const transientAttempts = 3

// transient reports whether an operation failed because of the network or the API server, and has attempts left. It is then retried
// instead of rolled back.
func (o *operation) transient() bool {
	if o == nil || o.running || o.err == nil || o.attempts >= transientAttempts {
		return false
	}
	return errors.As(o.err, new(*lostError)) || errors.As(o.err, new(*url.Error)) || kerrors.IsInternalError(o.err) || kerrors.IsServerTimeout(o.err) || kerrors.IsTimeout(o.err) ||
		kerrors.IsServiceUnavailable(o.err) || kerrors.IsTooManyRequests(o.err)
}
