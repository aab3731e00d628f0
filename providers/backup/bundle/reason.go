package bundle

import (
	"errors"
	"fmt"
)

// A Reason says why a bundle is refused.
type Reason string

// These reasons are permanent: a retry with the same bundle and keys fails the same way.
const (
	BundleNotFound   Reason = "BundleNotFound"
	BundleIncomplete Reason = "BundleIncomplete"
	BundleTooNew     Reason = "BundleTooNew"
	BundleDamaged    Reason = "BundleDamaged"
	BundleInvalid    Reason = "BundleInvalid"
	WrongKey         Reason = "WrongKey"
	BadSignature     Reason = "BadSignature"
	UnknownSigner    Reason = "UnknownSigner"
	AnotherTenant    Reason = "AnotherTenant"
)

// BundleNeeded refuses to remove a bundle that another refers to.
const BundleNeeded Reason = "BundleNeeded"

type refusedError struct {
	reason  Reason
	message string
}

func (e *refusedError) Error() string { return e.message }

func refuse(reason Reason, format string, args ...any) error {
	return &refusedError{reason, fmt.Sprintf(format, args...)}
}

// ReasonOf returns why a bundle was refused. It is empty for other errors, such as those of the network.
func ReasonOf(err error) Reason {
	if refused, ok := errors.AsType[*refusedError](err); ok {
		return refused.reason
	}
	return ""
}

// Lost reports whether a bundle was refused because the bucket does not have its files as they were written.
func Lost(err error) bool {
	reason := ReasonOf(err)
	return reason == BundleNotFound || reason == BundleIncomplete || reason == BundleDamaged
}
