// Package reconciliation contains the code that exports, restores and clones share: one reconcile of one transfer, its Task, and the jobs that the
// Task runs.
package reconciliation

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const (
	// Poll is the interval between two reconciles of a running transfer. The reconciles renew its Task.
	Poll = 20 * time.Second
	// AtOnce is the requeue delay after a step, which lets the cache catch up.
	AtOnce = 20 * time.Millisecond
)

// A Platform holds the state that the controllers of all transfers share.
type Platform struct {
	Options  framework.Options
	Client   client.Client
	Uncached client.Reader
	Catalogs *catalog.Catalogs
	Readings *Readings
	// admitting is held while Tasks are counted and a new Task is created.
	admitting sync.Mutex
	// written holds the resource version of each object's last write, by UID.
	written *utilcache.Expiring
}

// NewPlatform returns a platform that has no transfer under way.
func NewPlatform(o framework.Options, c client.Client, uncached client.Reader, catalogs *catalog.Catalogs) *Platform {
	return &Platform{Options: o, Client: c, Uncached: uncached, Catalogs: catalogs, Readings: newReadings(), written: utilcache.NewExpiring()}
}

// Holders returns a watch on Tasks that enqueues the object of the given kind that holds the Task. This ensures that a Task is deleted even
// if its holder no longer exists.
func Holders(mgr manager.Manager, kind string) source.Source {
	return framework.Watch(mgr, &runtimev1.Task{}, func(_ context.Context, obj client.Object) []reconcile.Request {
		task, ok := obj.(*runtimev1.Task)
		if !ok || task.Spec.ForProvider.HeldBy().Kind != kind {
			return nil
		}
		p := task.Spec.ForProvider
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: p.Claim.Namespace, Name: p.HeldBy().Name}}}
	})
}

// Drive reconciles a TenantExport or a TenantRestore: it reads obj, calls step, and writes the status. step returns the delay until the
// next step, or zero if there is none. obj is empty if the object no longer exists.
func (p *Platform) Drive(ctx context.Context, req reconcile.Request, obj client.Object, step func(context.Context) (time.Duration, error)) (reconcile.Result, error) {
	if err := p.Client.Get(ctx, req.NamespacedName, obj); client.IgnoreNotFound(err) != nil {
		return reconcile.Result{}, err
	}
	last, _ := p.written.Get(obj.GetUID())
	if order, err := resourceversion.CompareResourceVersion(obj.GetResourceVersion(), fmt.Sprint(last)); err == nil && order < 0 {
		return reconcile.Result{RequeueAfter: AtOnce}, nil
	}
	before := obj.DeepCopyObject()
	bounded, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	again, err := step(bounded)
	if err != nil || equality.Semantic.DeepEqual(before, obj) {
		return reconcile.Result{RequeueAfter: again}, err
	}
	if err := p.Client.Status().Update(ctx, obj); err != nil {
		return errors.SilentlyRequeueOnConflict(reconcile.Result{}, errors.Wrapf(client.IgnoreNotFound(err), "cannot write the status of %s", req))
	}
	p.written.Set(obj.GetUID(), obj.GetResourceVersion(), time.Hour)
	return reconcile.Result{RequeueAfter: again}, nil
}

// DeleteTasks deletes the Tasks of the object with this kind and key, except the one that the holder still needs for environment.
func (p *Platform) DeleteTasks(ctx context.Context, kind string, key client.ObjectKey, holder types.UID, environment string) error {
	tasks := &runtimev1.TaskList{}
	err := p.Client.List(ctx, tasks)
	for _, task := range tasks.Items {
		of := task.Spec.ForProvider
		ours := of.HeldBy() == steading.Holder{Kind: kind, Name: key.Name} && of.Claim.Namespace == key.Namespace
		needed := of.Holder == holder && of.Claim.Name == environment
		if ours && !needed && !meta.WasDeleted(&task) {
			err = errors.Join(err, p.deleteTask(ctx, &task))
		}
	}
	return err
}

// deleteTask deletes a Task, and aborts the uploads of its last jobs.
func (p *Platform) deleteTask(ctx context.Context, task *runtimev1.Task) error {
	if err := ensure.Delete(ctx, p.Client, task); err != nil {
		return err
	}
	for _, last := range task.Spec.ForProvider.Steps() {
		p.abortUploads(ctx, task, last.ID)
	}
	return nil
}

// abortUploads frees the parts of a job's unfinished uploads. If that fails, they are left to the catalog's hourly sweep.
func (p *Platform) abortUploads(ctx context.Context, task *runtimev1.Task, id string) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	secret, err := p.readOrder(ctx, task, id, 0)
	if err != nil {
		return
	}
	order, err := mover.ParseOrder(secret.Data[names.OrderKey])
	if uploads, _ := order.Links(); err != nil || len(uploads) == 0 {
		return
	}
	c, err := p.Catalogs.Open(ctx, task.Spec.ForProvider.Identity.Tenant)
	if err == nil {
		err = c.Bucket.AbortUploads(ctx, &order)
	}
	if err != nil {
		p.Options.Log.Debug("Cannot abort an upload", "task", task.Name, "error", err)
	}
}

func (p *Platform) readOrder(ctx context.Context, task *runtimev1.Task, id string, revision int32) (*corev1.Secret, error) {
	secret := &corev1.Secret{}
	err := p.Uncached.Get(ctx, client.ObjectKey{Namespace: task.Namespace, Name: names.RevisedOrder(task.Name, id, revision)}, secret)
	return secret, errors.Wrap(err, "cannot read the mover's instructions")
}
