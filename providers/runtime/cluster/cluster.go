package cluster

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
	"github.com/steading-dev/steading/providers/internal/credential"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// external holds the state of one reconcile of a Cluster.
type external struct {
	framework.Requeue
	*connector
	policy addressfilter.Policy

	// Observe sets the following fields for Apply and Delete.
	stored *storedOffer
	seen   state  // state of the stored endpoint, read once per reconcile
	proof  *offer // verified offer to store
	guard  guard
	stale  []*unstructured.Unstructured
	faults faults
	unread error // error from reading the Context's credential during deletion
}

// Observe compares the stored endpoint with the endpoint that the Context specifies (the offer), using the probe results of their monitors.
// Until a first credential is verified, it only reports why the Cluster is not ready.
func (e *external) Observe(ctx context.Context, mg *v1alpha1.Cluster) (framework.State, error) {
	var err error
	if e.stored, err = e.readStored(ctx, mg); err != nil {
		return framework.Unknown, err
	}
	mg.Status.AtProvider.RejectedCredential = ""
	if meta.WasDeleted(mg) {
		return e.observeDeletion(ctx, mg)
	}
	if err := e.use(ctx, mg); err != nil {
		return framework.Unknown, err
	}
	of, err := e.offered(ctx, mg)
	wrong, err := split(err)
	if err != nil {
		return framework.Unknown, err
	}
	e.hold(ctx, mg, of)
	if e.stored == nil {
		return e.observeFirst(ctx, mg, of, wrong)
	}
	e.mark(mg)
	if !framework.Stamped(e.stored.secret, mg.Spec.ForProvider.Identity) || e.stored.cluster == "" && e.seen.cluster != "" {
		// Store the Secret again: either it was adopted and needs this Cluster's identity, or the cluster's UID is missing from it.
		e.stored.cluster = cmp.Or(e.stored.cluster, e.seen.cluster)
		e.proof = &e.stored.offer
		return framework.Differs, nil
	}
	wrong, err = e.evaluateOffer(ctx, mg, of, wrong)
	if err != nil {
		return framework.Unknown, err
	}
	if wrong != nil && of != nil {
		mg.Status.AtProvider.RejectedCredential = of.source
	}
	return e.outcome(ctx, mg, wrong)
}

// use monitors the stored endpoint and registers it for the other controllers.
func (e *external) use(ctx context.Context, mg *v1alpha1.Cluster) error {
	if e.stored == nil {
		return nil
	}
	e.monitors.add(ctx, mg.Name, e.stored.endpoint)
	e.seen = e.monitors.get(mg.Name, e.stored.endpoint).state()
	if e.seen.up() && e.stored.isOther(e.seen.cluster) {
		e.seen.problem = e.stored.replaced()
	}
	e.describe(mg)
	if err := e.registerCluster(mg); err != nil { //nolint:contextcheck // A cluster's watches outlive the reconcile.
		return err
	}
	e.explain(mg)
	if e.seen.up() {
		e.unclaimed.report(ctx, mg)
	}
	return nil
}

// explain records the cause of an outage in clusterSet, so that the other controllers report the same cause.
func (e *external) explain(mg *v1alpha1.Cluster) {
	var why clusterclient.Cause
	if p := e.seen.problem; p != nil {
		why = p
	}
	e.clusterSet.Explain(clusterOf(mg), why)
}

// offered sets up read access to the credential that the Context specifies, and returns the Context's endpoint as an offer.
func (e *external) offered(ctx context.Context, mg *v1alpha1.Cluster) (*offer, error) {
	if err := e.prepare(ctx, mg); err != nil {
		return nil, err
	}
	of, err := e.readOffer(ctx, mg)
	if err != nil {
		return nil, err
	}
	return &of, nil
}

// split returns err as its first result if err is an UnreachedError, and as its second result otherwise.
func split(err error) (*UnreachedError, error) {
	var p *UnreachedError
	if errors.As(err, &p) {
		return p, nil
	}
	return nil, err
}

// hold monitors the stored and the offered endpoint, and stops the Cluster's other monitors.
func (e *external) hold(ctx context.Context, mg *v1alpha1.Cluster, of *offer) {
	var endpoints []Endpoint
	if e.stored != nil {
		endpoints = append(endpoints, e.stored.endpoint)
	}
	if of != nil {
		endpoints = append(endpoints, of.endpoint)
	}
	e.monitors.hold(ctx, mg.Name, endpoints...)
}

// observeFirst is Observe for a Cluster that has no stored credential yet.
func (e *external) observeFirst(ctx context.Context, mg *v1alpha1.Cluster, of *offer, wrong *UnreachedError) (framework.State, error) {
	if of == nil {
		e.notReached(ctx, mg, wrong)
		return framework.Current, nil
	}
	s := e.try(mg, of)
	switch {
	case !s.tried:
		if mg.GetCondition(xpv2.TypeReady).Status == corev1.ConditionUnknown {
			mg.SetConditions(xpv2.Creating().WithMessage("checking the connection to the cluster"))
		}
		return framework.Current, nil
	case s.problem != nil:
		e.notReached(ctx, mg, s.problem)
		return framework.Current, nil //nolint:nilerr // The Cluster's status reports the problem.
	}
	e.proof = of
	return framework.Missing, nil
}

// try returns the monitor's result for an offer, and records the cluster's UID in the offer.
func (e *external) try(mg *v1alpha1.Cluster, of *offer) state {
	s := e.monitors.get(mg.Name, of.endpoint).state()
	of.cluster = s.cluster
	return s
}

// evaluateOffer sets e.proof if the offered endpoint should replace the stored endpoint. It returns the reason why the offered endpoint
// cannot be used, if any.
func (e *external) evaluateOffer(ctx context.Context, mg *v1alpha1.Cluster, of *offer, wrong *UnreachedError) (*UnreachedError, error) {
	if of == nil {
		return wrong, nil
	}
	s := e.try(mg, of)
	switch moves := e.stored.moves(of); {
	case !moves && of.endpoint.sameConnection(e.stored.endpoint):
		if e.stored.secret.DeletionTimestamp != nil {
			e.proof = of // The stored Secret is being deleted, so recreate it.
		}
		err := e.observeGuard(ctx, mg)
		e.retryGuard()
		return nil, err
	case !s.tried:
		return nil, e.awaitProbe(mg)
	case s.problem != nil:
		return s.problem, nil
	case moves:
		if p, err := e.refuseMove(ctx, mg, of); p != nil || err != nil {
			return p, err
		}
	}
	e.proof = of
	return nil, nil //nolint:nilnil // The offer can be used.
}

// awaitProbe keeps the status from reporting success for an offer that has not been probed yet. The monitor enqueues the Cluster when it
// has a result.
func (e *external) awaitProbe(mg *v1alpha1.Cluster) error {
	if mg.GetCondition(xpv2.TypeSynced).Status == corev1.ConditionFalse { // Even a silent reconcile would clear the failure.
		return errors.New("the Context's current settings have not been checked yet")
	}
	e.StaySilent()
	return nil
}

// refuseMove rejects a change to a different cluster while environments are on the current cluster.
func (e *external) refuseMove(ctx context.Context, mg *v1alpha1.Cluster, of *offer) (*UnreachedError, error) {
	standing, err := e.dependents(ctx, mg)
	if err != nil || len(standing.names) == 0 {
		return nil, err
	}
	on := slices.Concat(standing.staying, standing.leaving)
	slices.Sort(on)
	if !e.stored.isOther(of.cluster) {
		return problem(steading.ReasonContextImmutable, "cannot verify that the cluster at %s is the cluster that runs the context's environments: %s; "+
			"allow the credential to read the namespace kube-system at the previous URL %s, and then change spec.server",
			of.endpoint.Server, slices.Compact(on), e.stored.endpoint.Server), nil
	}
	return problem(steading.ReasonContextImmutable, "the cluster at %s is not the cluster that runs the context's environments: %s; "+
		"point spec.server at the original cluster, or register the new cluster under another name and run kubectl steading move. "+
		"If the original cluster is lost, have an operator abandon the environments, and clone them from their backups",
		of.endpoint.Server, slices.Compact(on)), nil
}

// outcome returns Observe's result for a Cluster that has a stored credential.
func (e *external) outcome(ctx context.Context, mg *v1alpha1.Cluster, wrong *UnreachedError) (framework.State, error) {
	if wrong == nil {
		return framework.CurrentIf(e.proof == nil && len(e.stale) == 0), nil
	}
	err := fmt.Errorf("the Context's current settings do not work, so the last good credential stays in use: %w", wrong)
	if mg.GetCondition(xpv2.TypeSynced).Status == corev1.ConditionTrue {
		e.o.Claims.Event(ctx, claimOf(mg), event.Warning(event.Reason(wrong.Reason), err))
	}
	return framework.Unknown, err
}

// describe copies the stored endpoint's last probe result, if any, into the status.
func (e *external) describe(mg *v1alpha1.Cluster) {
	o := &mg.Status.AtProvider
	o.Credential = e.stored.source
	o.CredentialWarning, o.CredentialExpiresAt = credential.ExpiryWarning(e.stored.secret.Data, time.Now())
	if s := e.seen; s.tried {
		o.Reachable = s.up()
		if s.version != "" {
			o.Version = s.version
		}
	}
}

// mark sets the Ready condition, which is true if the stored endpoint is reachable and the cluster's watches are within their memory
// limits.
func (e *external) mark(mg *v1alpha1.Cluster) {
	s, over := e.seen, e.excess(mg)
	mg.Status.AtProvider.Reachable = mg.Status.AtProvider.Reachable && over == nil
	switch {
	case !s.tried:
	case s.problem != nil:
		framework.MarkNotReady(mg, s.problem.Reason, s.problem.Message)
	case over != nil:
		framework.MarkNotReady(mg, over.ConditionReason(), over.Error())
	default:
		framework.MarkReady(mg)
	}
}

// excess returns the error for the memory limit that the cluster's watches exceed, or nil.
func (e *external) excess(mg *v1alpha1.Cluster) *clusterclient.ExcessError {
	return e.clusterSet.Excess(clusterOf(mg))
}

// notReached sets the Ready condition to the reason why no credential works yet. If the reason or its message changed, it also records an
// event on the Context.
func (e *external) notReached(ctx context.Context, mg *v1alpha1.Cluster, p *UnreachedError) {
	before := mg.GetCondition(xpv2.TypeReady)
	framework.MarkNotReady(mg, p.Reason, p.Message)
	mg.Status.AtProvider.Reachable = false
	if now := mg.GetCondition(xpv2.TypeReady); now.Reason != before.Reason || now.Message != before.Message {
		e.o.Claims.Event(ctx, claimOf(mg), event.Warning(event.Reason(p.Reason), p))
	}
}

// observeGuard compares the roles and admission policies on a reachable cluster with the desired ones.
func (e *external) observeGuard(ctx context.Context, mg *v1alpha1.Cluster) error {
	if !e.seen.up() {
		return nil
	}
	l := e.monitors.get(mg.Name, e.stored.endpoint)
	var err error
	if e.guard, err = guardOf(mg, l); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	e.stale, e.faults = e.guard.stale(ctx)
	if kerrors.IsUnauthorized(e.faults.roles) {
		l.reprobe()
	}
	if len(e.stale) > 0 {
		return nil // Apply installs the stale objects and sets the status.
	}
	return e.reportGuard(mg)
}

// reportGuard records in the status whether the admission policies are installed. Missing policies are not an error, because the cluster is
// the tenant's own. Missing roles are an error, because nothing can be deployed without them.
func (e *external) reportGuard(mg *v1alpha1.Cluster) error {
	o := &mg.Status.AtProvider
	o.Guarded, o.GuardMessage = true, ""
	if err := e.faults.policies; err != nil {
		o.Guarded, o.GuardMessage = false, framework.CleanMessage(err.Error())
	}
	return errors.Wrap(e.faults.roles, "nothing can be deployed on the cluster")
}

// Apply stores a verified credential, or repairs the roles and policies.
func (e *external) Apply(ctx context.Context, mg *v1alpha1.Cluster) error {
	if e.stored == nil {
		return e.storeVerified(ctx, mg)
	}
	if e.proof != nil {
		return e.renew(ctx, mg)
	}
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	if e.guard.install(ctx, e.stale, &e.faults) {
		// Another Context on the same cluster wrote the objects first. Requeue to retry on top of that change.
		e.RequeueNow()
		return nil
	}
	e.retryGuard()
	return e.reportGuard(mg)
}

// retryGuard requeues the Cluster after a failure to read or install the admission policies. It does not requeue if the request was
// forbidden or the API server does not serve the kind.
func (e *external) retryGuard() {
	if _, never := refused(e.faults.policies); e.faults.policies != nil && !never {
		e.RequeueAfter(retryInterval)
	}
}

// renew replaces the stored endpoint with the verified one.
func (e *external) renew(ctx context.Context, mg *v1alpha1.Cluster) error {
	e.RequeueNow()
	if !e.stored.moves(e.proof) {
		e.proof.cluster = cmp.Or(e.proof.cluster, e.stored.cluster) // Retain the stored UID if the new credential cannot read it.
	} else if err := e.removeGuard(ctx, mg); kerrors.IsConflict(err) {
		return err
	} else if err != nil {
		e.warnLeftovers(ctx, mg, err.Error())
	}
	return e.storeVerified(ctx, mg)
}
