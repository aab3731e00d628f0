package client

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"filippo.io/age"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/backup/answer"
	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// RequestBundle creates a BundleRequest, passes the response to the callback, and then deletes the request. The key that decrypts the
// response exists only in the CLI's memory, so other readers of the request see neither file names nor URLs.
func (c *Client) RequestBundle(ctx context.Context, e *steading.Environment, spec backupv1.BundleRequestSpec, progress io.Writer, use func(answer.Answer) error) error {
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		return err
	}
	spec.Recipient = identity.Recipient().String()
	q := &backupv1.BundleRequest{TypeMeta: backupTypeMeta(backupv1.BundleRequestKind), ObjectMeta: metav1.ObjectMeta{GenerateName: e.Name + "-"}, Spec: spec}
	ref := Ref{Resource: bundleRequests, Namespace: e.Namespace}
	if err := c.createBackupObject(ctx, ref, q, &q.Spec.From.Requester); err != nil {
		return err
	}
	ref.Name = q.Name
	defer c.Discard(ctx, ref) //nolint:errcheck // If Discard fails, the provider deletes the BundleRequest.
	q, err = follow(ctx, c, ref, NewSteps(progress), func(q *backupv1.BundleRequest) backupv1.Progress {
		return backupv1.Progress{Phase: q.Status.Phase, Message: q.Status.Message}
	})
	if err != nil {
		return err
	}
	if q.Status.Phase != backupv1.Complete {
		return bundleRequestError{reason: q.Status.Reason, message: q.Status.Message}
	}
	var a answer.Answer
	plain, err := age.Decrypt(bytes.NewReader(q.Status.Answer), identity)
	if err == nil {
		err = json.NewDecoder(plain).Decode(&a)
	}
	if err != nil {
		return fmt.Errorf("cannot read the platform's response: %w", err)
	}
	return use(a)
}

// A bundleRequestError is the failure that provider-backup reported for a BundleRequest.
type bundleRequestError struct {
	reason  xpv2.ConditionReason
	message string
}

func (e bundleRequestError) Error() string { return e.message }

// absentComponent names a component that backups do not have.
const absentComponent = "steading-access-check"

// CheckBackupAccess returns an error if the caller may not read a backup. Only provider-backup can decide that. The request lists a
// component that does not exist, so that the provider opens the backup but reads no volume, whichever volumes the backup has.
func (c *Client) CheckBackupAccess(ctx context.Context, e *steading.Environment, from steading.BackupSource) error {
	spec := backupv1.BundleRequestSpec{Type: backupv1.RequestList, From: from, Selection: backupv1.Selection{Component: absentComponent}}
	err := c.RequestBundle(ctx, e, spec, io.Discard, func(answer.Answer) error { return nil })
	if failed, ok := errors.AsType[bundleRequestError](err); ok && failed.reason == backupv1.ReasonNoPath {
		return nil
	}
	return err
}
