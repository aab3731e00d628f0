package oci

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"

	"github.com/google/go-containerregistry/pkg/v1/remote/transport"

	"github.com/steading-dev/steading/apis/names"
)

// explain turns a registry error into a message that the user can act on.
func explain(err error) error {
	if errors.Is(err, context.DeadlineExceeded) {
		return errors.New("the request to the registry timed out")
	}
	if errors.Is(err, ErrAbsent) {
		return err
	}
	switch status := statusOf(err); status {
	case http.StatusUnauthorized, http.StatusForbidden:
		return errors.New("the registry denies access; check the pull secret's entry for this host")
	case http.StatusTooManyRequests:
		return errors.New("the registry is rate limiting requests; the request will be retried")
	case 0, http.StatusNotFound:
		return errors.New(reason(err))
	default:
		return fmt.Errorf("the registry returned %d %s", status, http.StatusText(status))
	}
}

// reason describes an error in a way that is stable across retries.
func reason(err error) string {
	var network *net.OpError
	var untrusted *tls.CertificateVerificationError
	switch status := statusOf(err); {
	case errors.Is(err, context.DeadlineExceeded):
		return "the request to the registry timed out"
	case errors.As(err, &untrusted):
		// Check this before errPlainHTTP: requests to private IP addresses fall back to plain HTTP, whose rejection would hide the cause.
		return fmt.Sprintf("the registry's certificate cannot be verified: %s; to make %s trust a private CA, set the value caBundle of the install chart", untrusted.Err, names.ProviderRuntime)
	case errors.Is(err, errPlainHTTP) && (!errors.As(err, &network) || network.Op != "dial"): // A failed dial means that the host is down.
		return errPlainHTTP.Error()
	case errors.Is(err, ErrAbsent):
		return err.Error()
	case status != 0:
		return fmt.Sprintf("the registry returned %d %s", status, http.StatusText(status))
	case errors.As(err, &network):
		// Omit the IP addresses and ports, because the local port varies between retries.
		return fmt.Sprintf("cannot reach the registry: %s: %s", network.Op, network.Err)
	default:
		return err.Error()
	}
}

// statusOf returns an error's HTTP status, or 0 if there was no response.
func statusOf(err error) int {
	if errors.Is(err, ErrAbsent) {
		return http.StatusNotFound
	}
	var refused *transport.Error
	if errors.As(err, &refused) {
		return refused.StatusCode
	}
	return 0
}
