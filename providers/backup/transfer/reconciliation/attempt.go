package reconciliation

import (
	"cmp"
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const listing = "listing volumes and databases"

// BeginAttempt creates the Task, or reuses an unused Task that a crash has left behind. expected lists the stores that a restore will fill,
// and retained lists the volumes that the Task creates for it.
func (r *Run) BeginAttempt(ctx context.Context, expected []runtimev1.StoreReference, retained ...runtimev1.RetainedVolume) error {
	if err := r.Catalog.CheckPublic(); err != nil && r.Runtime.Spec.ForProvider.Context != steading.PlatformContext {
		return failure.New(steading.ReasonNoDestination, "the environment runs on another cluster, but %v", err)
	}
	r.admitting.Lock()
	defer r.admitting.Unlock()
	if queued, err := r.Queued(ctx, r.Uncached); queued || err != nil {
		return err
	}
	task := r.newTask(expected)
	task.Spec.ForProvider.Retained = retained
	err := r.Client.Create(ctx, task)
	if kerrors.IsAlreadyExists(err) {
		err = r.Uncached.Get(ctx, r.Key(), task)
	}
	if err != nil {
		return errors.Wrap(err, "cannot create the Task")
	}
	if task.Spec.ForProvider.Step != nil || task.Status.AtProvider.Ended != nil || !r.declares(task.Spec.ForProvider) {
		return r.deleteTask(ctx, task)
	}
	status := r.Status
	status.Phase = v1alpha1.Running
	status.Message = listing
	status.Task = task.UID
	status.Attempts++
	status.PausedSeconds = 0
	status.StartedAt = cmp.Or(status.StartedAt, status.Time())
	return nil
}

func (r *Run) newTask(expected []runtimev1.StoreReference) *runtimev1.Task {
	key, of, config := r.Key(), r.Runtime.Spec.ForProvider, r.Catalog.Config
	var earlier []runtimev1.StoreAddress
	if r.Kind != v1alpha1.TenantExportKind {
		earlier = r.Catalog.EarlierStores()
	}
	return &runtimev1.Task{
		ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name, Labels: framework.Labels(of.Identity), Finalizers: []string{names.Finalizer}},
		Spec: runtimev1.TaskSpec{ForProvider: runtimev1.TaskParameters{
			Identity: of.Identity, Claim: of.Claim, Context: of.Context,
			Holder: r.Owner.GetUID(), Purpose: r.holder().String(), RenewedUntil: metav1.NewTime(r.Status.Now.Add(lease)),
			UnitImage: config.UnitImage, StoreHost: r.Catalog.Host(), StorePort: r.Catalog.Port(), StoreNetworks: config.Destination.UnitNetworks,
			EarlierStores: earlier, Declared: declaredStores(r.Claim, of), DeclaredHooks: declaredHooks(r.Claim, of), Expected: expected,
		}},
	}
}

// ReadTask reads and renews the Task of this attempt. It fails if the Task has ended.
func (r *Run) ReadTask(ctx context.Context) error {
	object := &runtimev1.Task{}
	if err := r.Uncached.Get(ctx, r.Key(), object); client.IgnoreNotFound(err) != nil {
		return errors.Wrap(err, "cannot read the Task")
	}
	r.UseTask(object)
	return cmp.Or(r.Task.renew(r.Preparation), r.checkDeclarations())
}

// UseTask sets the run's Task. Changes to its spec are written after the step.
func (r *Run) UseTask(object *runtimev1.Task) {
	r.Task = &Task{Object: object, before: object.DeepCopy(), platform: r.Platform, catalog: r.Catalog, status: r.Status}
}

// TaskObject returns the Task, or nil if none was read.
func (r *Run) TaskObject() *runtimev1.Task {
	if r.Task == nil {
		return nil
	}
	return r.Task.Object
}
