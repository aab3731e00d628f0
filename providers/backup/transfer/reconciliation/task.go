package reconciliation

import (
	"cmp"
	"context"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/internal/precedence"
)

const (
	// lease is how long a Task remains valid without renewal, such as after the provider has stopped.
	lease = 2 * time.Minute
	// startLimit is how long a Task may take to begin its hold. After that time, a Task on an unreachable cluster fails and frees its slot
	// among the concurrent exports.
	startLimit = 10 * time.Minute
)

// A Task wraps the Task object of an attempt, during one reconcile.
type Task struct {
	// Object is the Task with the desired spec. before is the Task as it was read.
	Object *runtimev1.Task
	before *runtimev1.Task
	// JobLimit is the time limit for a job that starts before the hold.
	JobLimit time.Duration
	// Extent limits the hold that Close requests.
	Extent decide.Extent
	// Taken is the store of the last job passed to Take, if that job has one.
	Taken *runtimev1.FoundStore

	platform *Platform
	catalog  *catalog.Catalog
	status   *Status
}

// Want returns the Task's desired parameters.
func (t *Task) Want() *runtimev1.TaskParameters { return &t.Object.Spec.ForProvider }

// Seen returns the Task's observed status.
func (t *Task) Seen() *runtimev1.TaskObservation { return &t.Object.Status.AtProvider }

// Message returns the Task's error, or else the message that describes what it waits for.
func (t *Task) Message() string {
	return cmp.Or(t.Failure(), t.Object.GetCondition(xpv2.TypeReady).Message)
}

// Failure returns why the Task's last reconcile has failed, or "".
func (t *Task) Failure() string {
	return strings.TrimPrefix(t.Object.GetCondition(xpv2.TypeSynced).Message, "update failed: ")
}

// AwaitInventory implements the List step.
func (t *Task) AwaitInventory() { t.status.Wait(cmp.Or(t.Message(), listing)) }

// Close stops the workloads in the Task's extent except the given ones, and closes the environment's URLs, as a restore requires.
func (t *Task) Close(up []string) {
	t.Want().Hold = &runtimev1.Hold{
		Limit: metav1.Duration{Duration: t.catalog.Config.MaxRestore.Duration()}, Up: up, Closed: true, Scope: t.Extent.Scope, Freeze: t.Extent.Freeze,
	}
}

// Owner returns an owner reference that causes an object to be deleted with the Task.
func (t *Task) Owner() metav1.OwnerReference {
	return metav1.OwnerReference{APIVersion: runtimev1.GroupVersion.String(), Kind: runtimev1.TaskKind, Name: t.Object.Name, UID: t.Object.UID}
}

// URLTTL returns the TTL of a job's URLs: the Task's maximum lifetime, plus a margin for clock skew. S3 allows at most a week.
func (t *Task) URLTTL() time.Duration {
	return min(t.holdLimit()+t.JobLimit+time.Hour, 7*24*time.Hour)
}

func (t *Task) holdLimit() time.Duration {
	return ptr.Deref(t.Want().Hold, runtimev1.Hold{}).Limit.Duration
}

// renew extends the lease of a Task that has not ended, and records the length of its pause.
func (t *Task) renew(preparation time.Duration) error {
	want, seen, status := t.Want(), t.Seen(), t.status
	allowed := t.holdLimit() + startLimit + preparation
	if seen.Precedence.WaitingSince != nil {
		allowed += precedence.OneOffTimeout
	}
	if want.Step != nil && want.Step.Limit != nil {
		allowed += want.Step.Limit.Duration
	}
	if want.Hold == nil && len(want.Hooks) > 0 { // After the pause, allow more time: hooks have their own limits.
		allowed += t.catalog.Config.MaxRestore.Duration()
	}
	switch {
	case t.Object.UID != status.Task || meta.WasDeleted(t.Object):
		return failure.New(runtimev1.ReasonInterrupted, "the Task was deleted")
	case seen.Ended != nil && seen.Ended.Reason == runtimev1.ReasonPauseTooLong:
		return failure.New(seen.Ended.Reason, "the pause reached its limit of %s (%s); an operator can raise maxPause (for backups) or maxRestore (for restores)",
			t.holdLimit(), status.Message)
	case seen.Ended != nil:
		return failure.New(seen.Ended.Reason, "%s", seen.Ended.Message)
	case status.Now.Sub(t.Object.CreationTimestamp.Time) > allowed:
		return failure.New(runtimev1.ReasonCannotRun, "gave up after %s: %s", allowed, status.Message)
	}
	if want.RenewedUntil.Sub(status.Now) < lease*3/4 {
		want.RenewedUntil = metav1.NewTime(status.Now.Add(lease))
	}
	if seen.PausedAt != nil && want.Hold != nil {
		status.PausedSeconds = int64(status.Now.Sub(seen.PausedAt.Time).Seconds())
	}
	return nil
}

// WriteOverwrites writes only the field Overwrites. It is for a step that has failed, whose other changes to the Task are discarded.
func (t *Task) WriteOverwrites(ctx context.Context) error {
	only := Task{Object: t.before.DeepCopy(), before: t.before, platform: t.platform}
	only.Want().Overwrites = t.Want().Overwrites
	return only.write(ctx)
}

func (t *Task) write(ctx context.Context) error {
	if equality.Semantic.DeepEqual(t.Object.Spec, t.before.Spec) {
		return nil
	}
	return errors.Wrap(t.platform.Client.Patch(ctx, t.Object, client.MergeFrom(t.before)), "cannot change the Task")
}
