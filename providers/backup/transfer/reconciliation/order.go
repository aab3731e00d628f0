package reconciliation

import (
	"context"
	"path"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// signerKey is the entry of an order's Secret that holds the access key ID that signed the order's URLs.
const signerKey = "signer"

// Order writes a job's order Secret, which is deleted with the Task, and adds the job to the Task's spec. It reuses an order that was
// written before a crash.
func (t *Task) Order(ctx context.Context, j Job) error {
	step := runtimev1.Step{ID: t.id(j)}
	if t.JobLimit > 0 {
		step.Limit = &metav1.Duration{Duration: t.JobLimit}
	}
	if j.Store != nil {
		step.Store = &j.Store.StoreReference
	}
	data, err := t.orderData(j)
	if err != nil {
		return err
	}
	if want := t.Want(); j.Beside {
		want.Beside = append(want.Beside, step)
	} else {
		want.Step = &step
	}
	return errors.Wrap(t.createOrder(ctx, step, data), "cannot write the mover's instructions")
}

// orderData returns the entries of an order's Secret.
func (t *Task) orderData(j Job) (map[string][]byte, error) {
	order := mover.Order{Action: j.Action, Needs: j.Needs}
	if s := j.Store; s != nil {
		order.Store = datastores.Store(s.Declaration)
		order.Host = s.Host
		order.Replicas = s.Replicas
		if s.VolumeClaim != "" {
			order.Dir = path.Join(names.StepVolume, j.Folder)
		}
	}
	data := map[string][]byte{}
	if j.Sign != nil {
		// Record the access key ID before signing. If the credential changes during signing, the URLs are then renewed unnecessarily. In
		// the opposite order, they would not be renewed at all.
		signers := map[*bucket.Bucket]string{}
		for _, b := range t.catalog.Buckets {
			signers[b], _ = b.Signer() // Ignore the error: signing with this bucket would fail too.
		}
		if err := j.Sign(&order, data); err != nil {
			return nil, err
		}
		store := t.catalog.Buckets.SignerOf(&order)
		data[signerKey] = []byte(signers[store])
		order.CA = store.CA()
	}
	text, err := order.Marshal()
	if err != nil {
		return nil, failure.New(mover.InvalidOrder, "%s: %v", j.Doing, err)
	}
	data[names.OrderKey] = text
	return data, nil
}

func (t *Task) createOrder(ctx context.Context, step runtimev1.Step, data map[string][]byte) error {
	secret := &corev1.Secret{Type: names.OrderType, Data: data, ObjectMeta: metav1.ObjectMeta{
		Namespace: t.Object.Namespace, Name: names.RevisedOrder(t.Object.Name, step.ID, step.Revision),
		OwnerReferences: []metav1.OwnerReference{t.Owner()},
	}}
	return client.IgnoreAlreadyExists(t.platform.Client.Create(ctx, secret))
}

// OrderSecret returns the entries of the Secret that holds the first revision of a job's order.
func (t *Task) OrderSecret(ctx context.Context, j Job) (map[string][]byte, error) {
	secret, err := t.platform.readOrder(ctx, t.Object, t.id(j), 0)
	return secret.Data, err
}

// AbortTrial frees the part with which a dump has tested the bucket, given the entries of its order's Secret. A failure leaves the part to
// the catalog's hourly sweep.
func (t *Task) AbortTrial(ctx context.Context, secret map[string][]byte) {
	order, err := mover.ParseOrder(secret[names.OrderKey])
	if err == nil {
		err = t.catalog.Bucket.AbortUploads(ctx, &mover.Order{Trial: order.Trial})
	}
	if err != nil {
		t.platform.Options.Log.Debug("Cannot abort an upload", "task", t.Object.Name, "error", err)
	}
}

// RefreshURLs gives a running step new presigned URLs once the bucket's credential has changed, since the old URLs expire with their
// credential. A failure is only logged, because the old URLs may stay valid long enough.
func (t *Task) RefreshURLs(ctx context.Context, step *runtimev1.Step) {
	if seen := t.Seen().StepOf(step.ID); seen == nil || seen.Exited {
		return
	}
	if err := t.reviseOrder(ctx, step); err != nil {
		t.platform.Options.Log.Debug("Cannot renew the mover's signed URLs", "task", t.Object.Name, "error", err)
	}
}

func (t *Task) reviseOrder(ctx context.Context, step *runtimev1.Step) error {
	old, err := t.platform.readOrder(ctx, t.Object, step.ID, step.Revision)
	if err != nil {
		return err
	}
	// Return before parsing the order if the credential is unchanged. Parsing an order with many parts takes time, and this function runs
	// often while the environment is frozen.
	if signer, err := t.catalog.Bucket.Signer(); err == nil && string(old.Data[signerKey]) == signer {
		return nil
	}
	order, err := mover.ParseOrder(old.Data[names.OrderKey])
	if err != nil {
		return err
	}
	store := t.catalog.Buckets.SignerOf(&order)
	signer, err := store.Signer()
	if err != nil || string(old.Data[signerKey]) == signer {
		return err
	}
	if err := store.Renew(ctx, &order, t.URLTTL()); err != nil {
		return err
	}
	text, err := order.Marshal()
	if err != nil {
		return err
	}
	step.Revision++
	return t.createOrder(ctx, *step, map[string][]byte{signerKey: []byte(signer), names.OrderKey: text})
}
