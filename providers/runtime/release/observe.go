package release

import (
	"cmp"
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	crossplane "github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	helmrelease "helm.sh/helm/v3/pkg/release"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/podsecurity"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

// Observe decides on the next action and updates the status. It returns Differs for a release that is not installed, because returning
// Missing would cause two more API writes for every environment.
func (e *external) Observe(ctx context.Context, mg *v1alpha1.Release) (framework.State, error) {
	if crossplane.WasDeleted(mg) {
		ns, err := e.namespace(ctx, mg.Spec.ForProvider.Namespace)
		return e.observeDeletion(ctx, mg, ns, err)
	}
	silence := quietPeriodOf(mg) // Compute this first, because e.paused clears fields of the status.
	if paused, err := e.paused(ctx, mg); paused || err != nil {
		return framework.Current, err
	}
	s, err := e.inspect(ctx, mg, silence)
	if err != nil {
		return framework.Unknown, err
	}
	if s.starting > 0 {
		e.StaySilent()
		e.RequeueAfter(s.starting)
		return framework.Current, nil
	}
	e.asked = s.want()
	v, err := e.decide(ctx, mg, &s)
	if err != nil {
		return framework.Unknown, err
	}
	e.verdict, e.history, e.want, e.parameters = v, s.history, s.want(), s.parameters
	if v.act != noAction {
		e.retained = rollbackRevisions(s.status)
	}
	if v.act == deploy {
		e.circumstances = e.circumstancesOf(keyOf(mg), s)
		e.addsSignIn = s.onlyAddsSignIn()
	}
	if s.operation != nil && s.operation.request != e.want && s.status.Deployed == nil {
		// Interrupt the hook of a first install if the Environment has changed since. The hook of a later upgrade may be migrating real
		// data, and is allowed to finish.
		e.operations.interrupt(keyOf(mg))
	}
	if err := e.publish(ctx, mg, s, v); err != nil {
		return framework.Unknown, err
	}
	needsCleanup := len(e.unlabelled) > 0 || len(e.obsoletePods) > 0 || restoreAccepted(s.parameters, s.unfinished)
	return framework.CurrentIf(v.act == noAction && !needsCleanup), nil
}

// decide completes the observation, and returns the resulting decision.
func (e *external) decide(ctx context.Context, mg *v1alpha1.Release, s *observation) (decision, error) {
	if err := e.observeRefresh(ctx, s); err != nil {
		return decision{}, err
	}
	cached := e.volumesLookIntact(ctx, s)
	if !cached {
		if err := e.observeVolumes(ctx, s); err != nil {
			return decision{}, err
		}
	}
	sample, err := e.observeWorkspace(ctx, mg, s)
	if err != nil {
		return decision{}, err
	}
	if err := e.observeBackup(ctx, s); err != nil {
		return decision{}, err
	}
	v := s.evaluate()
	if cached && (v.act != noAction || e.gathering.Changes()) { // Read the volumes without the cache: a pod must never be replaced based on cached data.
		if err := e.observeVolumes(ctx, s); err != nil {
			return decision{}, err
		}
		v = s.evaluate()
	}
	if v.act == noAction && e.gathering.Changes() && s.volumes.GetLoss() == "" {
		v.act = move
	}
	for _, due := range []time.Duration{sample, s.inspectAfter, s.listenAfter, e.resultAgain, e.gathering.Again} {
		if due > 0 {
			v.again = min(cmp.Or(v.again, due), due)
		}
	}
	return v, nil
}

// publish writes the decision to the status, unless status updates are suppressed, and schedules the next reconcile.
func (e *external) publish(ctx context.Context, mg *v1alpha1.Release, s observation, v decision) error {
	if left := s.silentFor(v); left > 0 {
		e.StaySilent()
		e.RequeueAfter(min(cmp.Or(v.again, left), left))
		return nil
	}
	if v.again > 0 {
		e.RequeueAfter(v.again)
	}
	mg.Status.AtProvider.UnfinishedRestore = s.unfinished
	e.reportLostKeys(mg, s)
	if s.status.Volumes != nil || v.reason != steading.ReasonRollingOut { // To save a status write, the volumes are first recorded when the rollout finishes.
		mg.Status.AtProvider.Volumes = s.volumes
	}
	if err := e.reportRepositories(ctx, mg, s); err != nil || v.quiet {
		return err
	}
	return e.report(ctx, mg, s, v)
}

func (e *external) circumstancesOf(release types.NamespacedName, s observation) helm.Circumstances {
	return helm.Circumstances{Content: contentOf(s.parameters, s.from), Served: s.status.Deployed != nil, Wait: helm.HookWait{
		Timeout: e.hookTimeout, Patience: e.patience, Stuck: e.rollbackAfter,
		Progress: func(hook rollout.Progress) bool { return e.operations.progress(release, hook) },
	}, Databases: e.databaseGuard(s)}
}

// namespace returns the namespace, or nil if it does not exist.
func (e *external) namespace(ctx context.Context, name string) (*corev1.Namespace, error) {
	ns := &corev1.Namespace{}
	err := e.client.Get(ctx, client.ObjectKey{Name: name}, ns)
	if kerrors.IsNotFound(err) {
		return nil, nil //nolint:nilnil // Nil means not found.
	}
	return ns, errors.Wrapf(err, "cannot read namespace %s", name)
}

// inspect collects the inputs of a decision.
func (e *external) inspect(ctx context.Context, mg *v1alpha1.Release, silence time.Duration) (observation, error) {
	p, err := restoreLargeIntegers(ctx, e.system, mg.Spec.ForProvider)
	if err != nil {
		return observation{}, err
	}
	s := observation{
		parameters:    p,
		status:        mg.Status.AtProvider,
		operation:     e.operations.of(keyOf(mg)),
		rollbackAfter: e.rollbackAfter,
		now:           e.o.Clock.Now(),
		silence:       silence,
		made:          e.begun(ctx, mg),
	}
	if s.from, err = e.values.versions(ctx, mg); err != nil {
		return s, err
	}
	s.starting = e.starting(ctx, mg, s)
	if s.starting > 0 || s.operation != nil && s.operation.running {
		// Skip the remaining reads. An operation starts only in a usable namespace, and Helm's records are unreliable while an operation
		// runs.
		s.usable = true
		return s, nil
	}
	if s.usable, err = e.usable(ctx, mg); err != nil || !s.usable {
		return s, err
	}
	s.history, err = e.readHistory(ctx, mg)
	last := s.history.Last()
	if last != nil {
		err = e.ours(ctx, p, *last)
	}
	if errors.As(err, new(*framework.NotOursError)) {
		s.foreign = err
		return s, nil
	}
	if err == nil && last != nil && last.Status == helmrelease.StatusDeployed {
		s.rollout, err = e.rollout(ctx, mg, s.history, s.now)
	}
	return s, err
}

// usable reports whether the namespace is ready for a deployment. A first install also waits for the Boundary to be ready, because a
// ResourceQuota without a status rejects every object that it limits. After a class change, the namespace is not usable until it is marked
// with the new class.
func (e *external) usable(ctx context.Context, mg *v1alpha1.Release) (bool, error) {
	id := mg.Spec.ForProvider.Identity
	if mg.Status.AtProvider.Deployed == nil {
		b := &v1alpha1.Boundary{}
		err := e.boundaries.Get(ctx, client.ObjectKey{Namespace: mg.Namespace, Name: names.Environment(id.Tenant, id.Environment)}, b)
		if err != nil || !framework.IsReady(b) {
			return false, errors.Wrap(client.IgnoreNotFound(err), "cannot read the environment's Boundary")
		}
	}
	ns, err := e.namespace(ctx, mg.Spec.ForProvider.Namespace)
	if err != nil || ns == nil {
		return false, err
	}
	e.site.Level = podsecurity.Level(ns, id.UID)
	// After sign-in is turned off, the admission policy rejects open ports until the Boundary has changed the label.
	closed := ns.Labels[names.LabelBehindLogin] == "true" && !mg.Spec.ForProvider.BehindLogin
	return ns.DeletionTimestamp == nil && framework.Stamped(ns, id) && !closed && class.Marked(ns, mg.Spec.ForProvider.Class), nil
}

// ours returns a [framework.NotOursError] for a Helm release that has the expected name but another identity.
func (e *external) ours(ctx context.Context, p v1alpha1.ReleaseParameters, last helm.Record) error {
	found := &metav1.PartialObjectMetadata{
		TypeMeta:   metav1.TypeMeta{Kind: "Helm release"},
		ObjectMeta: metav1.ObjectMeta{Namespace: p.Namespace, Name: p.ReleaseName, Labels: helm.IdentityLabels(last.Identity)},
	}
	return e.o.Claims.Ours(ctx, found, p.Identity, framework.EnvironmentClaim(p.Claim))
}

// rollout returns the last revision's progress. It bypasses the cache until that revision has been ready once, because the cache may still
// show the previous revision's ready workloads.
func (e *external) rollout(ctx context.Context, mg *v1alpha1.Release, history helm.History, now time.Time) (*rollout.Progress, error) {
	last := *history.Last()
	power, from := mg.Spec.ForProvider.Power, []client.Reader{e.client}
	if d := mg.Status.AtProvider.Deployed; d != nil {
		if last.Failed != "" {
			power = cmp.Or(last.Power, d.Power)
		}
		if last.Serves(d) {
			from = []client.Reader{e.cache, e.client}
		}
	}
	var (
		w   rollout.Workloads
		r   rollout.Progress
		err error
	)
	for _, reader := range from {
		w, err = rollout.Read(ctx, reader, mg.Spec.ForProvider, power, last.Workloads)
		if err != nil {
			return nil, err
		}
		w.RecoverResults(e.resultReader(ctx, mg.Name))
		w.Patience = e.patience
		w.ChangeBegan = history.ChangeBegan()
		w.FollowsStop = history.FollowsStop()
		if err := e.observeCrashes(ctx, mg, &w); err != nil {
			return nil, err
		}
		r, err = w.Evaluate(last.Workloads, power, now)
		if err != nil {
			return nil, err
		}
		if !r.Missing {
			break
		}
		// Confirm with the API server that the workloads are missing.
	}
	e.obsoletePods = append(w.ObsoletePods(), w.RetriedPods()...)
	if e.gathering, err = e.observeNodes(ctx, mg, r, power, now); err != nil {
		return nil, err
	}
	if e.gathering.Problem != "" {
		w.NoNode = e.gathering.Problem
		r, err = w.Evaluate(last.Workloads, power, now)
		if err != nil {
			return nil, err
		}
	}
	r, err = e.explain(ctx, mg.Spec.ForProvider, w, r, last.Created)
	return new(e.explainStall(ctx, w, r)), err
}

// explain adds information from events to an unfinished rollout's progress.
func (e *external) explain(ctx context.Context, p v1alpha1.ReleaseParameters, w rollout.Workloads, r rollout.Progress, since time.Time) (rollout.Progress, error) {
	events := func(of types.UID) ([]corev1.Event, error) { return e.cluster.events(ctx, p, of) }
	r, err := w.Explain(r, since, events)
	if err != nil || r.Done {
		return r, err
	}
	claims := &corev1.PersistentVolumeClaimList{}
	if err := rollout.List(ctx, e.cache, p, claims); err != nil {
		return r, err
	}
	return w.ExplainVolumes(r, claims.Items, e.o.Clock.Now(), events)
}
