package placement

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/disposable"
	"github.com/steading-dev/steading/internal/move"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/manifests"
	"github.com/steading-dev/steading/providers/runtime/admission"
)

// unclaimedLastBackup returns the last backup of a deleted environment whose claim has been applied again, or "" if the applicant may
// start empty. A claim that a command such as up has created always may, because its user has asked for a new environment.
func (p *reconciliation) unclaimedLastBackup(ctx context.Context, a admission.Applicant, want v1alpha1.PlacementParameters) (string, error) {
	if p.backupStorage == nil || a.Placed() || a.Leaving || a.Request.Builder || admission.IsRecord(a.Request) || want.FromBackup {
		return "", nil
	}
	claim := framework.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind))
	if err := p.reader.Get(ctx, client.ObjectKey(want.Claim), claim); err != nil {
		return "", errors.Wrapf(client.IgnoreNotFound(err), "cannot read Environment %s", want.Claim.Name)
	}
	adoptsData := claim.Annotations[names.AnnotationAdoptFrom] != ""
	if !manifests.IsApplied(claim) || disposable.ByMetadata(claim, false) || adoptsData {
		return "", nil
	}
	exports := &backupv1.TenantExportList{}
	if err := p.reader.List(ctx, exports, client.InNamespace(claim.Namespace)); err != nil {
		return "", errors.Wrapf(err, "cannot list the backups of tenant %s", p.tenant)
	}
	backups := retention.BackupsOf(exports.Items)
	i := slices.IndexFunc(backups, func(b retention.Backup) bool {
		// The bundle has the original name of a backup whose TenantExport was lost and recreated.
		export, _, _ := names.BundleOf(b.Bundle)
		isLast := isFinalExport(export, b.Name) || move.RecordOf(b.Export) != nil && b.MoveEndedAt == nil // A move takes no other backup.
		return b.Name == claim.Name && b.UID != claim.UID && b.Phase == backupv1.Complete && isLast
	})
	if i < 0 || backups[i].Export.Name == want.StartEmpty {
		return "", nil
	}
	return backups[i].Export.Name, nil
}

// isFinalExport reports whether an export has the name of an environment's last backup.
func isFinalExport(export, environment string) bool {
	at, err := time.Parse("-final-20060102-150405", strings.TrimPrefix(export, environment))
	return err == nil && export == names.FinalExport(environment, at)
}
