package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/display"
)

// StartBackup creates a TenantExport of one environment. If name is empty, it is generated from the environment's name and the time.
func (c *Client) StartBackup(ctx context.Context, e *steading.Environment, name string, spec backupv1.TenantExportSpec) (Ref, error) {
	return c.CreateExport(ctx, e, metav1.ObjectMeta{Name: name}, spec)
}

// CreateExport is like [Client.StartBackup], with metadata.
func (c *Client) CreateExport(ctx context.Context, e *steading.Environment, meta metav1.ObjectMeta, spec backupv1.TenantExportSpec) (Ref, error) {
	spec.Environments = []string{e.Name}
	ref := Ref{Resource: TenantExports, Namespace: e.Namespace}
	x := &backupv1.TenantExport{TypeMeta: backupTypeMeta(backupv1.TenantExportKind), ObjectMeta: meta, Spec: spec}
	x.Name = cmp.Or(meta.Name, names.RequestedExport(e.Name, time.Now()))
	err := c.createBackupObject(ctx, ref, x, &x.Spec.Requester)
	if kerrors.IsAlreadyExists(err) && meta.Name != "" {
		return ref, fmt.Errorf("backup %s already exists: choose another --name", meta.Name)
	}
	if kerrors.IsAlreadyExists(err) { // Two backups were requested in the same second.
		x.Name, x.GenerateName = "", x.Name+"-"
		err = c.createBackupObject(ctx, ref, x, &x.Spec.Requester)
	}
	ref.Name = x.Name
	return ref, err
}

// AwaitBackup waits until a TenantExport of one environment has produced a backup, with or without a defect.
func (c *Client) AwaitBackup(ctx context.Context, ref Ref, out io.Writer) (Backup, error) {
	x, err := follow(ctx, c, ref, NewSteps(out), progressOfExport)
	if errors.Is(err, errNotBegun) { // Delete the export, so that it cannot pause the environment later.
		err = errors.Join(err, c.Discard(ctx, ref))
	}
	if ctx.Err() != nil {
		display.Sayf(out, "The backup continues in the background. To stop it: kubectl delete tenantexport %s -n %s", ref.Name, ref.Namespace)
	}
	if err != nil {
		return Backup{}, fmt.Errorf("backup %s: %w", ref.Name, err)
	}
	b := BackupsOf([]backupv1.TenantExport{*x}, "")[0]
	if !b.Status.Sealed() {
		return Backup{}, fmt.Errorf("cannot back up %s: %s", b.Environment, b.Message)
	}
	PrintOmissions(out, b.NotIncluded)
	PrintNotes(out, b.Status.Progress)
	if why := b.Status.Restarted; why != "" {
		display.Sayf(out, "Restarted instead of frozen: %s", why)
	}
	return b, nil
}

func progressOfExport(x *backupv1.TenantExport) backupv1.Progress {
	if len(x.Status.Environments) == 0 {
		return backupv1.Progress{}
	}
	return x.Status.Environments[0].Progress
}

// RequestBackup starts a backup with the default settings, and returns once the platform has accepted or rejected it.
func (c *Client) RequestBackup(ctx context.Context, e *steading.Environment) error {
	ref, err := c.StartBackup(ctx, e, "", backupv1.TenantExportSpec{})
	if err != nil {
		return err
	}
	return c.awaitAcceptance(ctx, ref)
}

// awaitAcceptance waits until the platform has accepted or rejected a TenantExport of one environment.
func (c *Client) awaitAcceptance(ctx context.Context, ref Ref) error {
	var last backupv1.Progress
	_, err := follow(ctx, c, ref, NewSteps(io.Discard), func(x *backupv1.TenantExport) backupv1.Progress {
		if len(x.Status.Environments) > 0 {
			last = x.Status.Environments[0].Progress
		}
		if last.Phase == "" || last.Phase == backupv1.Pending && (last.Message == "" || last.Reason == steading.ReasonNoDestination) {
			return last
		}
		return backupv1.Progress{Phase: backupv1.Complete} // Report a final phase so that follow returns.
	})
	switch {
	case err != nil: // Delete the export, so that it cannot pause the environment later.
		return errors.Join(err, c.Discard(ctx, ref))
	case last.Phase == backupv1.Failed, last.Phase == backupv1.Skipped:
		return errors.New(last.Message)
	default:
		return nil
	}
}
