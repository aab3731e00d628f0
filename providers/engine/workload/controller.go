// Package workload reconciles Workloads. A Workload's status records its node, on which the container is found by its name and labels.
package workload

import (
	"cmp"
	"context"
	"fmt"
	"net/netip"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"golang.org/x/sync/singleflight"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/ledger"
	"github.com/steading-dev/steading/providers/engine/node"
	"github.com/steading-dev/steading/providers/engine/pull"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// Setup adds the controller to the manager.
func Setup(mgr manager.Manager, o framework.Options, engines *node.Engines) error {
	c, pulls := mgr.GetClient(), pull.New(engines.Workloads.EnqueueKey)
	pulls.Pulled = engines.RecordPull
	steps, stops, visits := newStepBackoff(), &singleflight.Group{}, cache.NewExpiring()
	return framework.Managed[*v1alpha1.Workload]{
		Connect: func(ctx context.Context, w *v1alpha1.Workload) (framework.External[*v1alpha1.Workload], error) {
			e := &external{
				client: c, uncached: mgr.GetAPIReader(), claims: o.Claims, engines: engines, pulls: pulls, pace: steps, stops: stops, now: o.Clock.Now,
			}
			if w.Spec.ForProvider.Environment != nil {
				return ofEnvironment{e, visits}, engines.Ledger.Load(ctx, c)
			}
			return e, engines.Ledger.Load(ctx, c)
		},
		Watches: watches(mgr, engines),
		Share:   shareOf,
		Claim:   claimOf,
	}.Setup(mgr, o)
}

type external struct {
	framework.Requeue
	client   client.Client
	uncached client.Reader
	claims   *framework.ClaimReporter
	engines  *node.Engines
	pulls    *pull.Pulls
	pace     stepBackoff
	stops    *singleflight.Group // by UID
	now      func() time.Time

	node   v1alpha1.EngineNode
	config v1alpha1.ProviderConfigSpec // the node's provider config
	engine engine.Engine               // nil while the node is unreachable
	want   wanted
	have   engine.Workload
}

// A waitError describes something that a workload must wait for. It is reported in the Ready condition, whereas other errors are reported
// in Synced.
type waitError struct {
	reason  xpv2.ConditionReason
	message string
}

func (e *waitError) Error() string { return e.message }

func waiting(reason xpv2.ConditionReason, format string, args ...any) error {
	return &waitError{reason, framework.CleanMessage(fmt.Sprintf(format, args...))}
}

func (e *external) Observe(ctx context.Context, w *v1alpha1.Workload) (framework.State, error) {
	state, err := e.observe(ctx, w)
	var held *waitError
	switch {
	case !errors.As(err, &held):
		return state, err
	case meta.WasDeleted(w):
		framework.MarkDeletionBlocked(w, held.reason, "repair the node, or have an operator set its availability to Gone: "+held.message)
	default:
		framework.MarkNotReady(w, held.reason, held.message)
	}
	return framework.Current, nil
}

func (e *external) observe(ctx context.Context, w *v1alpha1.Workload) (framework.State, error) {
	seen := &w.Status.AtProvider
	seen.Node = node.NameOf(w)
	e.recordReservation(w, ledger.AmountOf(seen.Granted)) // Resync the ledger: the last status write may have failed.
	switch {
	case meta.WasDeleted(w):
		return e.observeDeleted(ctx, w)
	case seen.State == v1alpha1.WorkloadExited:
		return framework.Current, nil
	case runCanceled(w) && seen.ID == "":
		e.recordReservation(w, ledger.Amount{})
		seen.State = v1alpha1.WorkloadStopped
		framework.MarkReady(w)
		return framework.Current, nil
	case seen.Node == "":
		return framework.Current, e.place(ctx, w)
	}
	if err := e.connect(ctx, w); e.node.Spec.ForProvider.Availability == v1alpha1.NodeGone {
		return framework.Current, e.leaveGone(ctx, w)
	} else if err != nil {
		return framework.Unknown, err
	}
	return e.inspect(ctx, w)
}

func (e *external) observeDeleted(ctx context.Context, w *v1alpha1.Workload) (framework.State, error) {
	err := e.connect(ctx, w)
	waits := errors.As(err, new(*waitError))
	switch {
	case waits && (e.node.Name == "" || e.node.Spec.ForProvider.Availability == v1alpha1.NodeGone):
		return framework.Missing, nil // An EngineNode outlives its workloads, so no container is left.
	case err != nil:
		return framework.Unknown, err
	}
	framework.MarkDeletionUnblocked(w)
	return e.inspectDeleted(ctx, w)
}

// inspectDeleted inspects the container of a deleted Workload. Unlike find, it never adopts a container, because the deletion would then
// destroy the home of an earlier environment.
func (e *external) inspectDeleted(ctx context.Context, w *v1alpha1.Workload) (_ framework.State, err error) {
	if e.have, err = e.engine.Inspect(ctx, refOf(w)); errors.Is(err, engine.ErrNotFound) || errors.Is(err, engine.ErrNotOurs) {
		return framework.Missing, nil
	}
	return framework.Current, err
}

// connect finds the workload's node and its engine.
func (e *external) connect(ctx context.Context, w *v1alpha1.Workload) error {
	name := w.Status.AtProvider.Node
	err := e.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: name}, &e.node)
	w.Status.AtProvider.StaleSince = e.node.Status.AtProvider.StaleSince
	switch {
	case kerrors.IsNotFound(err):
		return waiting(v1alpha1.ReasonNodeNotReady, "EngineNode %s does not exist: create it", name)
	case err != nil:
		return errors.Wrap(err, "cannot read the EngineNode")
	case !node.Reachable(&e.node):
		why := cmp.Or(e.node.GetCondition(steading.ConditionReachable).Message, "see its conditions")
		return waiting(v1alpha1.ReasonNodeNotReady, "%s is not ready: %s", e.nodeName(), why)
	}
	if e.config, err = node.ConfigOf(ctx, e.client, &e.node); err != nil {
		return err
	}
	e.engine, err = e.engines.Of(ctx, &e.node)
	return err
}

// nodeName returns the node's name for messages. For a tenant's machine it names the Context, because that is the object that the tenant
// created.
func (e *external) nodeName() string {
	if of := e.node.Spec.ForProvider.Context; of != nil {
		return "Context " + of.Claim.Name
	}
	return "EngineNode " + e.node.Name
}

// inspect compares the container with the spec, and gathers what the next step needs.
func (e *external) inspect(ctx context.Context, w *v1alpha1.Workload) (_ framework.State, err error) {
	before := refOf(w)
	e.have, err = e.find(ctx, w)
	missing, recorded := errors.Is(err, engine.ErrNotFound), w.Status.AtProvider.ID
	if errors.Is(err, engine.ErrNotOurs) {
		return framework.Unknown, waiting(steading.ReasonNotOurs, "%s", err)
	} else if err != nil && !missing {
		return framework.Unknown, err
	}
	if refOf(w) != before { // Store the adoption first: a step may remove the container that identified it.
		e.RequeueNow()
		return framework.Unknown, waiting(v1alpha1.ReasonUpdating, "adopting the container")
	}
	e.want = wantedBy(w)
	e.want.address, _ = netip.ParseAddr(e.node.Spec.ForProvider.Address) // The step that creates the container reports an invalid address.
	record(w, e.want, e.have)
	e.want.finished = applyRestartPolicy(w, e.have)
	w.Status.AtProvider.Lost = e.loss(w)
	if e.want.once && e.observeOnce(ctx, w, recorded) {
		return framework.Current, nil
	}
	if e.want.moveTo = e.reserveElsewhere(ctx, w); e.want.moveTo != "" {
		return framework.Differs, nil
	}
	// If the node has no capacity for a resize, continue to reconcile the workload at its old size. Return the error only if the workload
	// has no grant yet, or if there is no other step to take.
	if err := e.grant(ctx, w); err != nil && (w.Status.AtProvider.Granted == nil || e.want.next(e.have) == nothing) {
		return framework.Unknown, err
	}
	if err := e.prepare(ctx, w); err != nil {
		return e.unprepared(w, err)
	}
	if missing {
		return framework.Missing, nil
	}
	e.RequeueAfter(report(w, e.want, e.have, e.now()))
	if e.draining(w) {
		e.RequeueAfter(retry)
	}
	if e.want.next(e.have) == nothing {
		e.pace.reset(w)
	}
	return framework.CurrentIf(e.want.next(e.have) == nothing), nil
}

// unprepared handles an error from prepare. If the workload should be stopped and only has to wait for its next container, unprepared
// reports it as Stopped and ready, because only its next start is affected.
func (e *external) unprepared(w *v1alpha1.Workload, why error) (framework.State, error) {
	if w.Spec.ForProvider.State != v1alpha1.WorkloadStopped || !errors.As(why, new(*waitError)) {
		return framework.Unknown, why
	}
	w.Status.AtProvider.State = v1alpha1.WorkloadStopped
	w.SetConditions(xpv2.Available().WithObservedGeneration(w.Generation).WithMessage("the workload's next start is blocked: " + why.Error()))
	return framework.Current, nil
}

// Apply performs one step. The next reconcile observes the result.
func (e *external) Apply(ctx context.Context, w *v1alpha1.Workload) error {
	switch err := e.takeStep(ctx, w); {
	case errors.Is(err, errStopping):
		e.RequeueAfter(retry)
	case err != nil:
		return explain(w, err)
	default:
		e.RequeueAfter(e.pace.next(w))
	}
	return nil
}

func (e *external) takeStep(ctx context.Context, w *v1alpha1.Workload) error {
	switch e.want.next(e.have) {
	case move:
		return e.move(ctx, w)
	case create:
		return e.create(ctx, w)
	case stop:
		return e.stop(ctx, w)
	case resume:
		return e.engine.Resume(ctx, e.have.ID)
	case resize:
		return e.engine.SetLimits(ctx, e.have.ID, e.want.limits)
	case rewire:
		return e.rewire(ctx)
	case start:
		return e.start(ctx, w)
	case suspend:
		return e.engine.Suspend(ctx, e.have.ID)
	default:
		return nil
	}
}

func (e *external) Delete(ctx context.Context, w *v1alpha1.Workload) error {
	if e.engine == nil {
		return nil
	}
	e.RequeueNow()
	if err := e.remove(ctx, w, engine.RemoveOptions{}); errors.Is(err, errStopping) {
		return nil
	} else if err != nil {
		return err
	}
	if e.pace.next(w) > atOnce {
		return errors.New("the container still exists, although the node reported that it was removed")
	}
	return nil
}
