// Package failure defines the errors that abort an attempt of a transfer. All other errors are retried within the attempt.
package failure

import (
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/httptransport"
	"github.com/steading-dev/steading/providers/backup/mover"
)

// Reasons of exports and restores, in addition to those of bundles, movers and Tasks.
const (
	NoEnvironment xpv2.ConditionReason = "NoEnvironment"
	NoData        xpv2.ConditionReason = "NoData"
	// NotOnKubernetes is the reason for skipping an environment that runs on a machine.
	NotOnKubernetes xpv2.ConditionReason = "NotOnKubernetes"
	ClaimDiffers    xpv2.ConditionReason = "ClaimDiffers"
	// SharedBucket is the reason for rejecting a copy of an environment that would use the same S3 objects as its source.
	SharedBucket xpv2.ConditionReason = "SharedBucket"
	// AnotherPerson is the reason for denying a member access to an environment or a backup.
	AnotherPerson xpv2.ConditionReason = "AnotherPerson"
)

type attemptError struct {
	reason  xpv2.ConditionReason
	message string
}

func (e *attemptError) Error() string { return e.message }

// New returns an error that aborts the attempt.
func New(reason xpv2.ConditionReason, format string, args ...any) error {
	return &attemptError{reason, fmt.Sprintf(format, args...)}
}

// Retry converts an error into one that triggers another attempt.
func Retry(err error) error { return New(runtimev1.ReasonInterrupted, "%v", err) }

// Reason returns the reason of an error that aborts an attempt, or "" for other errors.
func Reason(err error) xpv2.ConditionReason {
	var failed *attemptError
	switch {
	case errors.As(err, &failed):
		return failed.reason
	case errors.Is(err, catalog.ErrNoBundle):
		return xpv2.ConditionReason(bundle.BundleNotFound)
	case errors.Is(err, catalog.ErrNoKey):
		return xpv2.ConditionReason(bundle.WrongKey)
	case errors.Is(err, catalog.ErrAnotherPerson):
		return AnotherPerson
	case errors.Is(err, catalog.ErrNoPath):
		return v1alpha1.ReasonNoPath
	case errors.Is(err, httptransport.ErrFull):
		return mover.StoreRefused
	case errors.Is(err, bucket.ErrUploadLost):
		return runtimev1.ReasonInterrupted
	default:
		return xpv2.ConditionReason(bundle.ReasonOf(err))
	}
}

// OfServer reports whether a job has failed because of its store's server, and not because of the bucket or the cluster.
func OfServer(err error) bool {
	reason := Reason(err)
	return reason == steading.ReasonServerBroken || reason == mover.LoginFailed || reason == mover.CommandFailed
}

// NothingToExport reports whether an export finished without a bundle because backups cover none of the environment's data.
func NothingToExport(p v1alpha1.Progress) bool {
	return p.Phase == v1alpha1.Skipped || p.Phase == v1alpha1.Failed && p.Reason == NoData
}
