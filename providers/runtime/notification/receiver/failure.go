package receiver

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/textproto"
	"syscall"
	"time"
)

// A DeliveryError describes a failed delivery with a fixed text.
type DeliveryError struct {
	cause string
	// RetryAfter is the delay that the server has requested, or zero.
	RetryAfter time.Duration
	// MayHaveArrived is true if another attempt could repeat the message: the server has received it without responding, or has accepted it
	// for only some recipients.
	MayHaveArrived bool
}

// Error returns the cause.
func (f *DeliveryError) Error() string { return f.cause }

const (
	timedOut       = "the server did not respond in time"
	connectionLost = "the connection failed"
	invalidOptions = "the URL does not have the format that Shoutrrr requires for its service"
	notAccepted    = "the service did not accept the message"
)

// describe returns a DeliveryError with a fixed text for the type of err, or with the text otherwise. It never includes the text of err.
func describe(err error, otherwise string) *DeliveryError {
	return &DeliveryError{cause: causeOf(err, otherwise)}
}

func causeOf(err error, otherwise string) string {
	if reply, ok := errors.AsType[*textproto.Error](err); ok {
		return fmt.Sprintf("the mail server returned the SMTP status %d", reply.Code)
	}
	switch {
	case errors.As(err, &x509.UnknownAuthorityError{}):
		return "the server's certificate is from an unknown authority, which the chart's value outbound.caBundle can add"
	case errors.As(err, new(*tls.CertificateVerificationError)):
		return "the server's certificate has expired, or is for another host"
	case errors.Is(err, http.ErrSchemeMismatch), errors.As(err, &tls.RecordHeaderError{}):
		return "the server does not use TLS on that port"
	case errors.As(err, new(*net.DNSError)):
		return "the hostname cannot be resolved"
	case errors.Is(err, syscall.ECONNREFUSED):
		return "the connection was refused"
	case isTimeout(err):
		return timedOut
	default:
		return otherwise
	}
}

// isTimeout reports whether a deadline has passed, or the delivery was cancelled.
func isTimeout(err error) bool {
	network, ok := errors.AsType[net.Error](err)
	return ok && network.Timeout() || errors.Is(err, context.Canceled)
}
