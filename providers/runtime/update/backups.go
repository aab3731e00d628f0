package update

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/update/decide"
	"github.com/steading-dev/steading/providers/runtime/upgradebackup"
)

// readBackups reads into f the backup state that the current step of the update attempt depends on.
func (e *external) readBackups(ctx context.Context, mg *v1alpha1.Updater, f *decide.Facts) (err error) {
	p, a := mg.Spec.ForProvider, mg.Status.AtProvider.Attempt
	switch {
	case a == nil, p.OnMachine:
	case a.Step == v1alpha1.StepWaiting:
		f.Backups, err = upgradebackup.IsSetUp(ctx, e.uncached)
	case a.Step == v1alpha1.StepExporting:
		f.Transfer, err = e.export(ctx, p.Claim, a)
	case a.Step == v1alpha1.StepRestoring:
		f.Transfer, err = e.restore(ctx, p.Claim, a)
	}
	return err
}

func (e *external) export(ctx context.Context, claim v1alpha1.ClaimReference, a *v1alpha1.UpdateAttempt) (decide.Transfer, error) {
	progress, exists, err := upgradebackup.Progress(ctx, e.uncached, claim, a.Export)
	if exists || err != nil {
		return transferOf(progress), err
	}
	x := upgradebackup.Export(claim, a.Export)
	if a.StartBy != nil {
		x.Annotations = map[string]string{backupv1.AnnotationStartBy: a.StartBy.UTC().Format(time.RFC3339)}
	}
	e.missing = x
	return decide.Transfer{}, nil
}

func (e *external) restore(ctx context.Context, claim v1alpha1.ClaimReference, a *v1alpha1.UpdateAttempt) (decide.Transfer, error) {
	r := &backupv1.TenantRestore{ObjectMeta: metav1.ObjectMeta{Namespace: claim.Namespace, Name: a.Restore}}
	err := e.uncached.Get(ctx, client.ObjectKeyFromObject(r), r)
	if kerrors.IsNotFound(err) {
		environment := framework.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind))
		err := e.client.Get(ctx, client.ObjectKey(claim), environment)
		// Skip the version check: reverting an update must never be rejected, whichever version the Environment's spec or status has by
		// now.
		from := steading.BackupSource{Export: a.Export, SkipVersionCheck: true}
		r.Spec = backupv1.TenantRestoreSpec{Environment: claim.Name, EnvironmentUID: environment.UID, From: from}
		e.missing = r
		return decide.Transfer{}, errors.Wrapf(err, "cannot read Environment %s", claim.Name)
	}
	t := transferOf(r.Status.Progress)
	t.Safety = r.Status.SafetyExport
	return t, errors.Wrapf(err, "cannot read TenantRestore %s", a.Restore)
}

func transferOf(p backupv1.Progress) decide.Transfer {
	states := map[backupv1.Phase]decide.TransferState{backupv1.Complete: decide.Complete, backupv1.Failed: decide.Failed, backupv1.Skipped: decide.NoData}
	return decide.Transfer{State: states[p.Phase], Message: p.Message}
}

// Apply creates the export or the restore that the status names.
func (e *external) Apply(ctx context.Context, _ *v1alpha1.Updater) error {
	return errors.Wrapf(client.IgnoreAlreadyExists(e.client.Create(ctx, e.missing)), "cannot create the backup or restore %s", e.missing.GetName())
}
