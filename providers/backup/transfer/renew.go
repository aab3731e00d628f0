package transfer

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/keep"
)

// signerKey is the entry of an order's Secret that names the credential of its URLs.
const signerKey = "signer"

func (t *transfers) readOrder(ctx context.Context, task *runtimev1.Task, id string, revision int32) (*corev1.Secret, error) {
	secret := &corev1.Secret{}
	err := t.uncached.Get(ctx, client.ObjectKey{Namespace: task.Namespace, Name: names.RevisedOrder(task.Name, id, revision)}, secret)
	return secret, errors.Wrap(err, "cannot read the unit's order")
}

// keepValid renews the order of a step that has not ended. If that fails, the old URLs may work long enough.
func (r *run) keepValid(ctx context.Context, s *runtimev1.Step) {
	if unit, _ := r.unit(s.ID); unit.ID == "" || unit.Exited {
		return
	}
	if err := r.renewOrder(ctx, s); err != nil {
		r.o.Log.Debug("Cannot renew an order", "task", r.task.Name, "error", err)
	}
}

// renewOrder gives a running step new URLs once the bucket's credential has changed, since the old ones end with theirs.
func (r *run) renewOrder(ctx context.Context, current *runtimev1.Step) error {
	signer, err := r.catalog.Bucket.Signer()
	if err != nil {
		return err
	}
	old, err := r.readOrder(ctx, r.task, current.ID, current.Revision)
	if err != nil || string(old.Data[signerKey]) == signer {
		return err
	}
	order, err := mover.ParseOrder(old.Data[names.OrderKey])
	if err != nil {
		return err
	}
	if err := r.catalog.Bucket.Renew(ctx, &order, r.urlLife()); err != nil {
		return err
	}
	next := &corev1.Secret{Type: old.Type, Data: map[string][]byte{signerKey: []byte(signer)}, ObjectMeta: metav1.ObjectMeta{
		Namespace: old.Namespace, Name: names.RevisedOrder(r.task.Name, current.ID, current.Revision+1), OwnerReferences: old.OwnerReferences,
	}}
	if next.Data[names.OrderKey], err = order.Marshal(); err != nil {
		return err
	}
	current.Revision++
	return errors.Wrap(client.IgnoreAlreadyExists(r.client.Create(ctx, next)), "cannot renew the unit's order")
}

// abortUploads frees the parts of a step's unfinished uploads. If that fails, they are left to the catalog's hourly sweep.
func (t *transfers) abortUploads(ctx context.Context, task *runtimev1.Task, id string) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	secret, err := t.readOrder(ctx, task, id, 0)
	if err != nil {
		return
	}
	order, err := mover.ParseOrder(secret.Data[names.OrderKey])
	if uploads, _ := order.Links(); err != nil || len(uploads) == 0 {
		return
	}
	c, err := t.catalogs.Open(ctx, task.Spec.ForProvider.Identity.Tenant)
	if err == nil {
		err = c.Bucket.AbortUploads(ctx, &order)
	}
	if err != nil {
		t.o.Log.Debug("Cannot abort an upload", "task", task.Name, "error", err)
	}
}

// deleteTask ends a Task, and the uploads of its last steps.
func (t *transfers) deleteTask(ctx context.Context, task *runtimev1.Task) error {
	if err := keep.Delete(ctx, t.client, task); err != nil {
		return err
	}
	for _, last := range task.Spec.ForProvider.Steps() {
		t.abortUploads(ctx, task, last.ID)
	}
	return nil
}
