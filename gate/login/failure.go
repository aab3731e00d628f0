package login

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/steading-dev/steading/gate/signinproto"
)

// errUnavailable marks a failure of the API server or of provider-runtime. It does not mean that the user's session is invalid.
var errUnavailable = errors.New("the platform is unavailable")

// unavailable wraps an error of the platform in errUnavailable. It returns nil and [signinproto.RefusedError] values unchanged.
func unavailable(err error) error {
	if err == nil || refused(err) {
		return err
	}
	return fmt.Errorf("%w: %w", errUnavailable, err)
}

func refused(err error) bool { return errors.As(err, new(signinproto.RefusedError)) }

// failureStatus returns the HTTP status for an error that is not a refusal.
func failureStatus(err error) int {
	if errors.Is(err, errUnavailable) {
		return http.StatusServiceUnavailable
	}
	return http.StatusBadGateway
}
