package transfer

import (
	"context"
	"crypto/sha256"
	"fmt"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/stores"
)

// These entries of an order's Secret have the IDs of its uploads.
const uploadKey, indexUploadKey = "upload", "index-upload"

// A step is one run of the unit.
type step struct {
	action mover.Action
	// store is nil for a step that needs none.
	store *runtimev1.FoundStore
	// doing describes the step, and identifies it within its Task.
	doing string
	// beside runs it at the same time as the Task's step.
	beside bool
	// prepare completes the order, and may add entries to its Secret. It may be nil.
	prepare func(*mover.Order, map[string][]byte) error
}

func (r *run) idOf(s step) string {
	return fmt.Sprintf("%.6x", sha256.Sum256([]byte(string(r.task.UID)+s.doing)))
}

// ordered reports whether the Task has this step now.
func (r *run) ordered(s step) bool {
	return r.asked(r.idOf(s)) != nil
}

// asked returns a step that the Task has now, or nil.
func (r *run) asked(id string) *runtimev1.Step {
	for _, s := range r.task.Spec.ForProvider.Steps() {
		if s.ID == id {
			return s
		}
	}
	return nil
}

// unit returns what was seen of a step, and its last report. Both are zero before the step has begun, and once another has replaced it.
func (r *run) unit(id string) (runtimev1.StepObservation, mover.Report) {
	unit := ptr.Deref(r.task.Status.AtProvider.StepOf(id), runtimev1.StepObservation{})
	report, _ := mover.ParseReport([]byte(unit.Report)) // Without a report, there is no stage.
	return unit, report
}

// take asks for a step, and returns its last report. A unit that has failed is an error.
func (r *run) take(ctx context.Context, s step) (mover.Report, error) {
	id := r.idOf(s)
	seen := ptr.Deref(r.task.Status.AtProvider.StepOf(id), runtimev1.StepObservation{})
	if r.taken = s.store; !r.ordered(s) {
		r.wait(s.doing)
		return mover.Report{}, r.order(ctx, s)
	}
	if u := r.task.Status.AtProvider.Unserved; u != nil && u.Step == id && seen.ID != id {
		return mover.Report{Damaged: u.Damaged}, fail(steading.ReasonServerBroken, "%s: %s", s.doing, u.Message)
	}
	if s.prepare != nil {
		r.keepValid(ctx, r.asked(id))
	}
	report, err := mover.ParseReport([]byte(seen.Report))
	switch {
	case !seen.Exited && report.DataSize > 0:
		r.wait(s.doing + ": " + catalog.Size(report.DataSize))
	case !seen.Exited:
		r.wait(strings.TrimSuffix(s.doing+": "+r.taskSays(), ": "))
	case report.Reason != "":
		return report, fail(xpv2.ConditionReason(report.Reason), "%s: %s", s.doing, report.Message)
	case err != nil || !report.Done:
		return report, fail(runtimev1.ReasonInterrupted, "%s: the unit has left no result", s.doing)
	}
	report.Done = seen.Exited
	return report, nil
}

// order writes the step's order, which is deleted with the Task. It keeps an order that was written before a crash.
func (r *run) order(ctx context.Context, s step) (err error) {
	id := r.idOf(s)
	order, next := mover.Order{Action: s.action, CA: []byte(r.catalog.Config.Destination.CABundle)}, &runtimev1.Step{ID: id}
	if r.stepLimit > 0 {
		next.Limit = &metav1.Duration{Duration: r.stepLimit}
	}
	if s.store != nil {
		order.Store, order.Host, next.Store = stores.Store(s.store.Declaration), s.store.Host, &s.store.StoreReference
		order.Replicas = s.store.Replicas
		if s.store.VolumeClaim != "" {
			order.Dir = names.StepVolume
		}
	}
	secret := &corev1.Secret{Type: names.OrderType, Data: map[string][]byte{}, ObjectMeta: metav1.ObjectMeta{
		Namespace: r.task.Namespace, Name: names.Order(r.task.Name, id),
		OwnerReferences: []metav1.OwnerReference{{APIVersion: runtimev1.GroupVersion.String(), Kind: runtimev1.TaskKind, Name: r.task.Name, UID: r.task.UID}},
	}}
	if s.prepare != nil {
		signer, err := r.catalog.Bucket.Signer()
		if err != nil {
			return err
		}
		secret.Data[signerKey] = []byte(signer)
		if err := s.prepare(&order, secret.Data); err != nil {
			return err
		}
	}
	if secret.Data[names.OrderKey], err = order.Marshal(); err != nil {
		return fail(mover.InvalidOrder, "%s: %v", s.doing, err)
	}
	if want := &r.task.Spec.ForProvider; s.beside {
		want.Beside = append(want.Beside, *next)
	} else {
		want.Step = next
	}
	return errors.Wrap(client.IgnoreAlreadyExists(r.client.Create(ctx, secret)), "cannot write the unit's order")
}

// urlLife is how long the URLs of a step work: as long as its Task can, with room for clocks that differ. S3 allows a week.
func (r *run) urlLife() time.Duration {
	return min(ptr.Deref(r.task.Spec.ForProvider.Hold, runtimev1.Hold{}).Limit.Duration+r.stepLimit+time.Hour, 7*24*time.Hour)
}
