package release

import (
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/upgradebackup"
)

// A TenantExport is polled instead of watched, because provider-backup may not be installed.
const (
	backupPoll       = 2 * time.Second
	failedBackupPoll = 15 * time.Second
	// backupRetry is how long after a failure the backup is tried again. It is long, because each attempt pauses the environment.
	backupRetry = time.Hour
)

// reasonNoData is the reason of an export that found nothing to copy.
const reasonNoData = "NoData"

// errNeedsBackup ends a deployment that would change a database's image before the data is backed up.
var errNeedsBackup = errors.New("the change replaces the image of a database, which needs a backup first")

// A backupState is the state of the backup that precedes a change of a database's image.
type backupState int

const (
	// backupMissing: the TenantExport does not exist.
	backupMissing backupState = iota
	// backupPlanned: the TenantExport has a name, which is not recorded in the status yet.
	backupPlanned
	backupRunning
	backupFailed
	backupComplete
	// backupSkipped: the change may be deployed without a backup.
	backupSkipped
)

// An upgradeBackup is the observed state of a [v1alpha1.UpgradeBackup].
type upgradeBackup struct {
	v1alpha1.UpgradeBackup
	state    backupState
	progress backupv1.Progress
}

func (b upgradeBackup) allowsDeployment() bool {
	return b.state == backupComplete || b.state == backupSkipped
}

// needsBackup reports whether the last deployment of the current request ended because it needs a backup.
func (s observation) needsBackup() bool {
	return s.operation.failed(deploying, s.want()) && errors.Is(s.operation.err, errNeedsBackup)
}

// databaseGuard returns the guard that holds back a deployment until the backup is complete.
func (e *external) databaseGuard(s observation) helm.DatabaseGuard {
	working, last := s.status.Deployed, s.history.Last()
	// Nothing can be backed up while a volume is lost or a refresh is unfinished. Once Helm has applied the request, it is too late.
	if working == nil || last == nil || last.Request == s.want() || s.volumes.GetLoss() != "" || s.keptStopped() {
		return helm.DatabaseGuard{}
	}
	if s.status.UpgradeBackup.Export != "" && s.status.Ran != nil { // The stop may have deployed the new image after a failed backup.
		working = s.status.Ran
	}
	return helm.DatabaseGuard{Revision: working.Revision, Allow: func(ctx context.Context) error {
		b, err := e.readBackup(ctx, s)
		if err == nil && !b.allowsDeployment() {
			return &helm.RefusedError{Err: errNeedsBackup}
		}
		return err
	}}
}

// observeBackup reads the Release's backup into the observation, and plans a new backup if the request needs one.
func (e *external) observeBackup(ctx context.Context, s *observation) (err error) {
	if s.status.UpgradeBackup.Export == "" && !s.needsBackup() {
		return nil
	}
	s.backup, err = e.readBackup(ctx, *s)
	if err != nil || !s.needsBackup() {
		return err
	}
	b := s.backup
	overdue := b.progress.CompletedAt != nil && s.now.Sub(b.progress.CompletedAt.Time) >= backupRetry
	if b.state == backupMissing && b.Export == "" || b.state == backupFailed && (overdue || b.Request != s.want()) {
		planned := v1alpha1.UpgradeBackup{Export: names.UpdateExport(s.parameters.Claim.Name, s.now), Request: s.want()}
		s.backup = upgradeBackup{UpgradeBackup: planned, state: backupPlanned}
	}
	return nil
}

// readBackup returns the state of the backup that the status names, if any.
func (e *external) readBackup(ctx context.Context, s observation) (b upgradeBackup, err error) {
	b.UpgradeBackup = s.status.UpgradeBackup
	exists := false
	if b.Export != "" {
		b.progress, exists, err = upgradebackup.Progress(ctx, e.system, s.parameters.Claim, b.Export)
	}
	stops := s.parameters.Power == steading.PowerStopped && s.status.Deployed != nil && s.status.Deployed.Power != steading.PowerStopped
	switch phase := b.progress.Phase; {
	case !exists:
	case phase == backupv1.Complete:
		b.state = backupComplete
	case phase == backupv1.Skipped, b.progress.Reason == reasonNoData, phase == backupv1.Failed && stops: // A stop starts no database, and must not fail.
		b.state = backupSkipped
	case phase == backupv1.Failed:
		b.state = backupFailed
	default:
		b.state = backupRunning
	}
	if err != nil || b.allowsDeployment() {
		return b, err
	}
	skipped, err := e.skipsBackup(ctx, s.parameters)
	if skipped {
		b.state = backupSkipped
	}
	return b, err
}

// skipsBackup reports whether the environment gets no backup from its Releases: the user has declined it, the platform's default backups
// skip the environment, an update is in progress that has its own backup, or there is no storage.
func (e *external) skipsBackup(ctx context.Context, p v1alpha1.ReleaseParameters) (bool, error) {
	claim := framework.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind))
	placement, updater := &v1alpha1.Placement{}, &v1alpha1.Updater{}
	child := client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Environment(p.Identity.Tenant, p.Identity.Environment)}
	for obj, key := range map[client.Object]client.ObjectKey{claim: client.ObjectKey(p.Claim), placement: child, updater: child} {
		if err := e.boundaries.Get(ctx, key, obj); client.IgnoreNotFound(err) != nil {
			return false, errors.Wrap(err, "cannot determine whether the change needs a backup")
		}
	}
	tenant, attempt := placement.Status.AtProvider.Tenant, updater.Status.AtProvider.Attempt
	switch {
	case claim.Annotations[names.AnnotationSkipFinalExport] == "true", tenant != nil && tenant.DefaultBackupsSkipped != "":
		return true, nil
	case attempt.GoesBack(), attempt != nil && attempt.Step == v1alpha1.StepTrying:
		return true, nil
	}
	setUp, err := upgradebackup.IsSetUp(ctx, e.system)
	return !setUp, err
}

// awaitBackup returns the decision for a request that needs a backup. Its reason is not RollingOut, for which the backup itself would wait.
func (s observation) awaitBackup() decision {
	b := s.backup
	v := decision{
		state: v1alpha1.ReleaseDeploying, reason: steading.ReasonUpdating, again: backupPoll,
		message: fmt.Sprintf("waiting for backup %s, because the image of a database changes", b.Export),
	}
	switch b.state {
	case backupComplete, backupSkipped:
		return s.deployNow()
	case backupPlanned:
		v.again = time.Millisecond
	case backupMissing:
		v.act = backUp
	case backupFailed:
		v.state, v.reason, v.again = v1alpha1.ReleaseRolledBack, steading.ReasonDeployFailed, failedBackupPoll
		if d := s.status.Deployed; d == nil || d.Power == steading.PowerStopped { // No previous version is running.
			v.state = v1alpha1.ReleaseFailed
		}
		v.message = fmt.Sprintf("the image of a database was not changed, because backup %s failed: %.600s. The backup is retried after an hour, or after another change. "+
			"To continue without a backup, annotate the Environment with %s=true", b.Export, b.progress.Message, names.AnnotationSkipFinalExport)
	case backupRunning:
	}
	return v
}

// createBackup creates the TenantExport that the status names.
func (e *external) createBackup(ctx context.Context, mg *v1alpha1.Release) error {
	export := upgradebackup.Export(mg.Spec.ForProvider.Claim, mg.Status.AtProvider.UpgradeBackup.Export)
	return errors.Wrapf(client.IgnoreAlreadyExists(e.control.Create(ctx, export)), "cannot create TenantExport %s", export.Name)
}

// withBackupAdvice adds the command that restores the backup to the cause of a rollback, if there is a backup. It shortens the cause, so
// that the command fits into a condition's message.
func (s observation) withBackupAdvice(why string) string {
	if s.backup.state != backupComplete {
		return why
	}
	p := s.parameters
	command := fmt.Sprintf("kubectl steading restore %s/%s --from %s", p.Identity.Tenant, p.Identity.Environment, s.backup.Export)
	if p.Component != nil {
		command += " --component " + p.Component.Name
	}
	return fmt.Sprintf("%.560s. The new image may have migrated the data; to restore the backup from before the change, run %q", why, command)
}
