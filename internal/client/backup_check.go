package client

import (
	"context"
	"errors"
	"io"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/move"
)

// CheckBackup tests that an environment's pods reach the bucket, without pausing the environment. The result has the omissions and the
// encryption that a backup of the stopped environment would have.
func (c *Client) CheckBackup(ctx context.Context, e *steading.Environment) (Backup, error) {
	ref := Ref{Resource: TenantExports, Namespace: e.Namespace, Name: e.Name + "-move-check"}
	if left, err := Get[backupv1.TenantExport](ctx, c, ref); err == nil && left.Annotations[names.AnnotationCheckOnly] != "" { // A command was killed.
		if err := c.Delete(ctx, ref); err != nil {
			return Backup{}, err
		}
	}
	meta := metav1.ObjectMeta{Name: ref.Name, Annotations: map[string]string{names.AnnotationCheckOnly: "true"}}
	if _, err := c.CreateExport(ctx, e, meta, backupv1.TenantExportSpec{}); err != nil {
		return Backup{}, err
	}
	defer c.Discard(ctx, ref) //nolint:errcheck // The next check deletes the export.
	x, err := follow(ctx, c, ref, NewSteps(io.Discard), progressOfExport)
	if err != nil {
		return Backup{}, err
	}
	b := BackupsOf([]backupv1.TenantExport{*x}, "")[0]
	if b.Status.Reason != move.ReasonChecked {
		return Backup{}, errors.New(b.Message)
	}
	return b, nil
}
