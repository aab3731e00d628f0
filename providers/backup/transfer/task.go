package transfer

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/equality"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/kit"
)

// lease is how long a Task outlives this process.
const lease = 2 * time.Minute

func (r *run) taskKey() client.ObjectKey {
	tenant, _ := names.TenantOf(r.environment.Namespace)
	return client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Environment(tenant, r.environment.Name)}
}

// queued reports whether the run has to wait, because its environment has another Task or the limit of concurrent exports is
// reached. A tenant leaves one slot free for the others, since its own clusters may be unreachable.
func (r *run) queued(ctx context.Context, from client.Reader) (bool, error) {
	tasks := &runtimev1.TaskList{}
	if err := from.List(ctx, tasks, client.InNamespace(names.SystemNamespace)); err != nil {
		return true, errors.Wrap(err, "cannot list Tasks")
	}
	var exports, own int32
	for _, t := range tasks.Items {
		switch p := t.Spec.ForProvider; {
		case t.Name == r.taskKey().Name && meta.WasDeleted(&t):
			r.wait("waiting for the environment to resume after " + p.Purpose)
			return true, nil
		case t.Name == r.taskKey().Name && p.Holder == r.owner.GetUID():
			return false, nil
		case t.Name == r.taskKey().Name:
			r.wait("waiting for " + p.Purpose)
			return true, nil
		case !meta.WasDeleted(&t) && strings.HasPrefix(p.Purpose, v1alpha1.TenantExportKind):
			exports++
			if p.Claim.Namespace == r.environment.Namespace {
				own++
			}
		}
	}
	config, err := kit.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, r.client, r.owner)
	if err == nil && r.kind == v1alpha1.TenantExportKind && (exports >= config.MaxConcurrent || own >= max(1, config.MaxConcurrent-1)) {
		r.wait(fmt.Sprintf("%s: the platform runs %d exports at a time", waitingForTurn, config.MaxConcurrent))
		return true, nil
	}
	return false, client.IgnoreNotFound(err)
}

// beginAttempt creates the Task, or takes the unused one that a crash has left.
func (r *run) beginAttempt(ctx context.Context, expected []runtimev1.StoreReference) error {
	r.admitting.Lock()
	defer r.admitting.Unlock()
	if queued, err := r.queued(ctx, r.uncached); queued || err != nil {
		return err
	}
	key, of := r.taskKey(), r.runtime.Spec.ForProvider
	task := &runtimev1.Task{
		ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name, Labels: kit.Labels(of.Identity), Finalizers: []string{names.Finalizer}},
		Spec: runtimev1.TaskSpec{ForProvider: runtimev1.TaskParameters{
			Identity: of.Identity, Claim: of.Claim, Context: of.Context, Holder: r.owner.GetUID(), Purpose: r.purpose(),
			RenewedUntil: metav1.NewTime(r.now.Add(lease)), UnitImage: r.catalog.Config.UnitImage, StorePort: r.catalog.Port(),
			StoreNetworks: r.catalog.Config.Destination.UnitNetworks, Declared: map[string][]steading.Store{}, Expected: expected,
		}},
	}
	for _, c := range r.claim.Spec.Components {
		if len(c.Stores) > 0 {
			task.Spec.ForProvider.Declared[c.Name] = c.Stores
		}
	}
	if declared := storesOfServices(of.Identity.Tenant, of.Workspace.GetStack().Services); len(declared) > 0 {
		task.Spec.ForProvider.Declared[names.RuntimeContainer] = declared
	}
	err := r.client.Create(ctx, task)
	if kerrors.IsAlreadyExists(err) {
		err = r.uncached.Get(ctx, key, task)
	}
	if err != nil {
		return errors.Wrap(err, "cannot create the Task")
	}
	if task.Spec.ForProvider.Step != nil || task.Status.AtProvider.Ended != nil {
		return r.deleteTask(ctx, task)
	}
	r.Phase, r.Task, r.Attempts, r.PausedSeconds = v1alpha1.Running, task.UID, r.Attempts+1, 0
	r.StartedAt, r.Message = cmp.Or(r.StartedAt, new(metav1.NewTime(r.now))), "listing volumes and databases"
	return nil
}

// readTask reads and renews the Task of this attempt, and reports whether it has an inventory.
func (r *run) readTask(ctx context.Context) (bool, error) {
	task := &runtimev1.Task{}
	if err := r.uncached.Get(ctx, r.taskKey(), task); client.IgnoreNotFound(err) != nil {
		return false, errors.Wrap(err, "cannot read the Task")
	}
	r.task, r.taskBefore = task, task.DeepCopy()
	want, seen := &task.Spec.ForProvider, task.Status.AtProvider
	var limit time.Duration
	if want.Hold != nil {
		limit = want.Hold.Limit.Duration
	}
	allowed := limit + startLimit
	if want.Step != nil && want.Step.Limit != nil {
		allowed += want.Step.Limit.Duration
	}
	switch {
	case task.UID != r.Task || meta.WasDeleted(task):
		return false, fail(runtimev1.ReasonInterrupted, "the Task was deleted")
	case seen.Ended != nil && seen.Ended.Reason == runtimev1.ReasonPauseTooLong:
		return false, fail(seen.Ended.Reason, "the pause reached its limit of %s (%s); an operator can raise maxPause, or maxRestore for restores", limit, r.Message)
	case seen.Ended != nil:
		return false, fail(seen.Ended.Reason, "%s", seen.Ended.Message)
	case r.now.Sub(task.CreationTimestamp.Time) > allowed:
		return false, fail(runtimev1.ReasonCannotRun, "gave up after %s: %s", allowed, r.Message)
	}
	if want.RenewedUntil.Sub(r.now) < lease*3/4 {
		want.RenewedUntil = metav1.NewTime(r.now.Add(lease))
	}
	if seen.PausedAt != nil && want.Hold != nil {
		r.PausedSeconds = int64(r.now.Sub(seen.PausedAt.Time).Seconds())
	}
	if seen.Inventory == nil {
		r.wait(cmp.Or(r.taskSays(), "listing volumes and databases"))
	}
	return seen.Inventory != nil, nil
}

// startLimit is how long a Task may take to begin its hold. One on a dead cluster then makes room for others.
const startLimit = 10 * time.Minute

// taskSays returns what the Task waits for, or why it fails.
func (r *run) taskSays() string {
	return cmp.Or(strings.TrimPrefix(r.task.GetCondition(xpv2.TypeSynced).Message, "update failed: "), r.task.GetCondition(xpv2.TypeReady).Message)
}

// found returns a store of the inventory, or nil.
func (r *run) found(ref runtimev1.StoreReference) *runtimev1.FoundStore {
	all := r.task.Status.AtProvider.Inventory.Stores
	if i := slices.IndexFunc(all, func(s runtimev1.FoundStore) bool { return s.StoreReference == ref }); i >= 0 {
		return &all[i]
	}
	return nil
}

func (r *run) writeTask(ctx context.Context) error {
	if r.task == nil || equality.Semantic.DeepEqual(r.task.Spec, r.taskBefore.Spec) {
		return nil
	}
	return errors.Wrap(r.client.Patch(ctx, r.task, client.MergeFrom(r.taskBefore)), "cannot change the Task")
}

// deleteTasks deletes the Tasks of the object with this kind and key, except the one that the holder still needs for environment.
func (t *transfers) deleteTasks(ctx context.Context, kind string, key client.ObjectKey, holder types.UID, environment string) error {
	tasks := &runtimev1.TaskList{}
	err := t.client.List(ctx, tasks)
	for _, task := range tasks.Items {
		p := task.Spec.ForProvider
		needed := p.Holder == holder && p.Claim.Name == environment
		if p.Purpose == kind+" "+key.Name && p.Claim.Namespace == key.Namespace && !needed && !meta.WasDeleted(&task) {
			err = errors.Join(err, t.deleteTask(ctx, &task))
		}
	}
	return err
}
