package receiver

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/textproto"
	"syscall"
)

var errTimeout = errors.New("the server did not respond in time")

// describe returns an error with a fixed text for the type of err, or with the text otherwise. It never includes the text of err.
func describe(err error, otherwise string) error {
	if reply, ok := errors.AsType[*textproto.Error](err); ok {
		return fmt.Errorf("the mail server returned the SMTP status %d", reply.Code)
	}
	network, isNetwork := errors.AsType[net.Error](err)
	switch {
	case errors.As(err, &x509.UnknownAuthorityError{}):
		return errors.New("the server's certificate is from an unknown authority, which the chart's value outbound.caBundle can add")
	case errors.As(err, new(*tls.CertificateVerificationError)):
		return errors.New("the server's certificate has expired, or is for another host")
	case errors.Is(err, http.ErrSchemeMismatch), errors.As(err, &tls.RecordHeaderError{}):
		return errors.New("the server does not use TLS on that port")
	case errors.As(err, new(*net.DNSError)):
		return errors.New("the hostname cannot be resolved")
	case errors.Is(err, syscall.ECONNREFUSED):
		return errors.New("the connection was refused")
	case isNetwork && network.Timeout():
		return errTimeout
	default:
		return errors.New(otherwise)
	}
}
