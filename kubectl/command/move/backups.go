package move

import (
	"context"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/move"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// keepFor is how long a move's backup is kept if provider-backup does not hold it for longer.
const keepFor steading.Period = "7d"

// A moveBackup is a backup of the environment. Its record is nil unless a move has requested it.
type moveBackup struct {
	client.Backup
	record    *move.Record
	requested time.Time
}

// moveBackups holds the backups of the environment's name, newest first.
type moveBackups []moveBackup

func (r *run) listBackups(ctx context.Context) (all moveBackups, _ error) {
	exports, err := client.List[backupv1.TenantExport](ctx, r.Caller, client.Ref{Resource: client.TenantExports, Namespace: r.subject.Namespace})
	if err != nil {
		return nil, fmt.Errorf("cannot move %s: a move needs backups: %w", r.name(), err)
	}
	for i, x := range exports {
		found := client.BackupsOf(exports[i:i+1], r.subject.Name)
		if len(x.Status.Environments) == 0 && slices.Equal(x.Spec.Environments, []string{r.subject.Name}) { // It has only just been requested.
			found = []client.Backup{{Export: x.Name}}
		}
		for _, b := range found {
			all = append(all, moveBackup{Backup: b, record: move.RecordOf(&x), requested: x.CreationTimestamp.Time})
		}
	}
	slices.SortStableFunc(all, func(a, b moveBackup) int { return b.requested.Compare(a.requested) })
	return all, nil
}

func (all moveBackups) find(matches func(moveBackup) bool) *moveBackup {
	if i := slices.IndexFunc(all, matches); i >= 0 {
		return &all[i]
	}
	return nil
}

// startOf returns the backup of the move that has created a claim, or nil.
func (all moveBackups) startOf(e *steading.Environment) *moveBackup {
	return all.find(func(b moveBackup) bool { return b.record != nil && move.IsTarget(e, b.Export) })
}

// unfinished returns the newest backup from which no environment has run yet, or nil.
func (all moveBackups) unfinished() *moveBackup {
	if b := all.find(func(b moveBackup) bool { return b.record != nil && b.Status.Sealed() }); b != nil && b.Status.MoveEndedAt == nil {
		return b
	}
	return nil
}

// backUp returns a complete backup of the stopped environment. It continues with the backup of an earlier run, if that is still current.
func (r *run) backUp(ctx context.Context, e *steading.Environment, all moveBackups) (moveBackup, error) {
	b := all.find(func(b moveBackup) bool { return b.record != nil && b.record.Matches(e) })
	ref := client.Ref{Resource: client.TenantExports, Namespace: e.Namespace}
	if b != nil && (!b.Phase.Final() || r.verify(*b) == nil) && r.checkRestores(ctx, *b) == nil {
		ref.Name = b.Export
	} else {
		at := time.Now()
		for all.find(func(b moveBackup) bool { return b.Export == names.MoveExport(e.Name, at) }) != nil {
			at = at.Add(time.Second)
		}
		meta := metav1.ObjectMeta{Name: names.MoveExport(e.Name, at), Annotations: map[string]string{
			names.AnnotationMove: recordOf(e).String(), backupv1.AnnotationForClone: "true",
		}}
		var err error
		ref, err = r.Caller.CreateExport(ctx, e, meta, backupv1.TenantExportSpec{KeepFor: keepFor})
		if err != nil {
			return moveBackup{}, err
		}
	}
	terminal.Sayf(r.Err, "Backing up %s as %s", r.name(), ref.Name)
	if _, err := r.Caller.AwaitBackup(ctx, ref, r.Err); err != nil {
		return moveBackup{}, err
	}
	all, err := r.listBackups(ctx)
	if err != nil {
		return moveBackup{}, err
	}
	b = all.find(func(b moveBackup) bool { return b.Export == ref.Name && b.record != nil })
	if b == nil {
		return moveBackup{}, fmt.Errorf("backup %s was deleted", ref.Name)
	}
	return *b, r.verify(*b)
}

// verify returns an error unless a backup has all data of the original, and can recreate it.
func (r *run) verify(b moveBackup) error {
	switch lost := move.Losses(b.NotIncluded, true); {
	case len(lost) > 0:
		return r.omits(lost)
	case b.Defect != nil:
		return fmt.Errorf("backup %s", b.DescribeDefect())
	case !b.Good(), b.Status.VerifiedAt == nil, b.Status.UID != b.record.UID:
		return fmt.Errorf("backup %s is not a verified backup of this environment", b.Export)
	case b.NeedsKey && r.key.Secret == nil:
		return fmt.Errorf("the platform cannot decrypt backup %s: pass --identity", b.Export)
	}
	_, err := b.Claim()
	return err
}
