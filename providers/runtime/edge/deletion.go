package edge

import (
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpevent "github.com/crossplane/crossplane-runtime/v2/pkg/event"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// timeout limits how long an Edge's deletion may take, because the deletion of the rest of the environment waits for it.
const timeout = time.Minute

// observeDeletion returns Differs while objects remain and the deletion's timeout has not elapsed. After the timeout, it tries once more to
// delete the objects, in case the provider was down. It then creates an EdgeRemainder for any objects that still remain.
func (e *external) observeDeletion(ctx context.Context, mg *v1alpha1.Edge) (framework.State, error) {
	l := e.cleaner().find(ctx, remainderOf(mg))
	if len(l.words) > 0 && e.timeLeft(mg) > 0 {
		return framework.Differs, nil
	}
	if len(l.words) > 0 {
		_, err := e.reach(ctx, clusterOf(mg), mg.Spec.ForProvider.Namespace)
		if errors.Is(err, clusterclient.ErrNotYet) {
			return framework.Unknown, nil
		}
		if l, err = e.cleaner().sweep(ctx, remainderOf(mg)); err != nil {
			l.words = append(l.words, framework.CleanMessage(err.Error()))
		}
	}
	if len(l.words) > 0 {
		return framework.Missing, e.createRemainder(ctx, mg, l)
	}
	cleanups.WithLabelValues("clean").Inc()
	return framework.Missing, nil
}

func (e *external) timeLeft(mg *v1alpha1.Edge) time.Duration {
	return mg.DeletionTimestamp.Add(timeout).Sub(e.o.Clock.Now())
}

// Delete deletes the Edge's objects and requeues to check on them.
func (e *external) Delete(ctx context.Context, mg *v1alpha1.Edge) error {
	l, err := e.cleaner().sweep(ctx, remainderOf(mg))
	if err != nil {
		return err
	}
	if len(l.words) == 0 {
		e.RequeueNow()
	} else {
		e.RequeueAfter(max(time.Millisecond, min(recheckDelay, e.timeLeft(mg))))
	}
	return nil
}

func (e *external) cleaner() *cleaner {
	return &cleaner{control: e.control, system: e.system, reach: e.reach}
}

// createRemainder creates an EdgeRemainder for the leftovers.
func (e *external) createRemainder(ctx context.Context, mg *v1alpha1.Edge, l *leftovers) error {
	p := mg.Spec.ForProvider
	r := &v1alpha1.EdgeRemainder{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: names.SystemNamespace,
			Name:      names.EdgeRemainder(p.Identity.Tenant, p.Identity.Environment, string(p.Identity.UID)),
			// Omit the composite's label, so that no deletion waits for the EdgeRemainder.
			Labels: map[string]string{names.LabelTenant: p.Identity.Tenant, names.LabelEnvironment: p.Identity.Environment},
		},
		Spec: remainderOf(mg),
	}
	err := e.control.Create(ctx, r)
	if kerrors.IsAlreadyExists(err) {
		return nil
	}
	if err != nil {
		return errors.Wrapf(err, "cannot record the remaining objects in EdgeRemainder %s", r.Name)
	}
	cleanups.WithLabelValues("remainder").Inc()
	e.o.Claims.Event(ctx, framework.EnvironmentClaim(p.Claim), xpevent.Event{
		Type: xpevent.TypeWarning, Reason: v1alpha1.EdgeRemainderKind,
		Message: fmt.Sprintf("the resources that exposed the environment could not be cleaned up within %s; EdgeRemainder %s keeps trying: %s", timeout, r.Name, l),
	})
	return nil
}

func remainderOf(mg *v1alpha1.Edge) v1alpha1.EdgeRemainderSpec {
	p := mg.Spec.ForProvider
	return v1alpha1.EdgeRemainderSpec{Identity: p.Identity, Claim: p.Claim, Context: p.Context, Namespace: p.Namespace, Domain: domainOf(p)}
}
