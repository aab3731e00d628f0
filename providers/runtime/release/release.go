package release

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	crossplane "github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	helm "helm.sh/helm/v3/pkg/release"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/agent/activity"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/kit"
	"github.com/steading-dev/steading/providers/runtime/render"
	"github.com/steading-dev/steading/providers/runtime/usage"
)

// external holds the state of one reconcile of a Release.
type external struct {
	kit.Requeue
	o             kit.Options
	operations    *operations
	usage         usage.Log
	meters        *meters
	rollbackAfter time.Duration
	// patience and hookTimeout come from the provider config. Zero means the default.
	patience, hookTimeout time.Duration
	// system reads the control plane, uncached.
	system client.Reader
	// boundaries is the control plane's cache, for watched objects: Boundaries, Tasks and the metadata of claims.
	boundaries client.Reader

	// Clients of the environment's cluster.
	client client.Reader // uncached
	cache  client.Reader
	helm   helmOf
	source source
	// values reads the Secrets and ConfigMaps that the claim refers to.
	values valuesSource

	// Observe sets these for Apply and Delete.
	verdict       verdict
	history       history
	want          string
	parameters    v1alpha1.ReleaseParameters
	circumstances circumstances
	// settings of a workspace, and the size that its home has.
	settings settings
	home     *resource.Quantity
}

// helmOf accesses the release's cluster as the namespace's deployer.
type helmOf interface {
	history(ctx context.Context, p v1alpha1.ReleaseParameters) (history, error)
	engine(ctx context.Context, p v1alpha1.ReleaseParameters) (*helmEngine, error)
	events(ctx context.Context, p v1alpha1.ReleaseParameters, of types.UID) ([]corev1.Event, error)
	sample(ctx context.Context, pod *corev1.Pod) (activity.Sample, error)
}

func keyOf(mg *v1alpha1.Release) types.NamespacedName {
	return types.NamespacedName{Namespace: mg.Namespace, Name: mg.Name}
}

// Observe decides what to do and updates the status. A release that is not installed counts as Differs, because Missing would cost
// every environment two more writes.
func (e *external) Observe(ctx context.Context, mg *v1alpha1.Release) (kit.State, error) {
	if crossplane.WasDeleted(mg) {
		ns, err := e.namespace(ctx, mg.Spec.ForProvider.Namespace)
		return e.observeDeletion(ctx, mg, ns, err)
	}
	if paused, err := e.paused(ctx, mg); paused || err != nil {
		return kit.Current, err
	}
	s, err := e.inspect(ctx, mg)
	if err != nil {
		return kit.Unknown, err
	}
	if s.starting > 0 {
		e.RequeueAfter(s.starting)
		return kit.Current, nil
	}
	sample, err := e.observeWorkspace(ctx, mg, &s)
	if err != nil {
		return kit.Unknown, err
	}
	v := s.judge()
	e.verdict, e.history, e.want, e.parameters = v, s.history, s.want(), s.parameters
	if v.act == deploy {
		e.circumstances = e.circumstancesOf(keyOf(mg), s)
	}
	if s.last != nil && s.last.request != e.want && s.status.Deployed == nil {
		// A corrected claim does not wait for the hook of a first install. A migration of real data is left to finish.
		e.operations.interrupt(keyOf(mg))
	}
	if sample > 0 {
		v.again = min(cmp.Or(v.again, sample), sample)
	}
	if !v.quiet {
		if err := e.report(ctx, mg, s, v); err != nil {
			return kit.Unknown, err
		}
	}
	if v.again > 0 {
		e.RequeueAfter(v.again)
	}
	return kit.CurrentIf(v.act == nothing), nil
}

func (e *external) circumstancesOf(release types.NamespacedName, s observation) circumstances {
	return circumstances{content: contentOf(s.parameters, s.from), served: s.status.Deployed != nil, wait: hookWait{
		timeout: e.hookTimeout, patience: e.patience, stuck: e.rollbackAfter,
		progress: func(hook rollout) bool { return e.operations.progress(release, hook) },
	}}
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

// inspect gathers the inputs of a verdict.
func (e *external) inspect(ctx context.Context, mg *v1alpha1.Release) (observation, error) {
	p, err := exact(ctx, e.system, mg.Spec.ForProvider)
	if err != nil {
		return observation{}, err
	}
	s := observation{
		parameters:    p,
		status:        mg.Status.AtProvider,
		last:          e.operations.of(keyOf(mg)),
		rollbackAfter: e.rollbackAfter,
		now:           e.o.Clock.Now(),
		made:          e.begun(ctx, mg),
	}
	if s.from, err = e.values.versions(ctx, mg); err != nil {
		return s, err
	}
	s.starting = e.starting(ctx, s)
	if s.starting > 0 || s.last != nil && s.last.running {
		// Operations start only in a usable namespace, and Helm's records are unreliable while one runs.
		s.usable = true
		return s, nil
	}
	if s.usable, err = e.usable(ctx, mg); err != nil || !s.usable {
		return s, err
	}
	if s.history, err = e.helm.history(ctx, p); err != nil {
		return s, err
	}
	if last := s.history.last(); last != nil {
		if err := e.ours(ctx, p, *last); err != nil {
			if !errors.As(err, new(*kit.NotOursError)) {
				return s, err
			}
			s.foreign = err
			return s, nil
		}
		if last.status == helm.StatusDeployed {
			s.rollout, err = e.rollout(ctx, mg, *last, s.now)
		}
	}
	return s, err
}

// usable reports whether the namespace can be deployed into. A first install also waits for the Boundary, because an uncounted quota
// rejects everything that it limits.
func (e *external) usable(ctx context.Context, mg *v1alpha1.Release) (bool, error) {
	id := mg.Spec.ForProvider.Identity
	if mg.Status.AtProvider.Deployed == nil {
		b := &v1alpha1.Boundary{}
		err := e.boundaries.Get(ctx, client.ObjectKey{Namespace: mg.Namespace, Name: names.Environment(id.Tenant, id.Environment)}, b)
		if err != nil || !kit.IsReady(b) {
			return false, errors.Wrap(client.IgnoreNotFound(err), "cannot read the environment's Boundary")
		}
	}
	ns, err := e.namespace(ctx, mg.Spec.ForProvider.Namespace)
	return err == nil && ns != nil && ns.DeletionTimestamp == nil && kit.Stamped(ns, id), err
}

// ours returns a [kit.NotOursError] for a Helm release that has our name and not our identity.
func (e *external) ours(ctx context.Context, p v1alpha1.ReleaseParameters, last record) error {
	found := &metav1.PartialObjectMetadata{
		TypeMeta:   metav1.TypeMeta{Kind: "Helm release"},
		ObjectMeta: metav1.ObjectMeta{Namespace: p.Namespace, Name: p.ReleaseName, Labels: labels(last.identity)},
	}
	return e.o.Claims.Ours(ctx, found, p.Identity, kit.EnvironmentClaim(p.Claim))
}

// rollout returns the last revision's progress. It reads uncached until that revision has been ready once, because the cache may still
// show the previous revision's ready workloads.
func (e *external) rollout(ctx context.Context, mg *v1alpha1.Release, last record, now time.Time) (*rollout, error) {
	power, from := mg.Spec.ForProvider.Power, []client.Reader{e.client}
	if d := mg.Status.AtProvider.Deployed; d != nil {
		if last.failed != "" {
			power = cmp.Or(last.power, d.Power)
		}
		if last.serves(d) {
			from = []client.Reader{e.cache, e.client}
		}
	}
	var (
		w   workloads
		r   rollout
		err error
	)
	for _, reader := range from {
		if w, err = readWorkloads(ctx, reader, mg.Spec.ForProvider, power); err != nil {
			return nil, err
		}
		w.patience = e.patience
		if r, err = w.rolledOut(last.workloads, power, now); err != nil {
			return nil, err
		}
		if !r.missing {
			break
		}
		// Confirm with the API server that the workloads are missing.
	}
	if !r.done && r.reason == steading.ReasonRollingOut {
		r, err = e.starved(ctx, mg.Spec.ForProvider, w, last.created, r)
	}
	if r.reason == steading.ReasonUnschedulable && !r.failing {
		r, err = e.askAutoscaler(ctx, mg.Spec.ForProvider, w.unscheduled(), r)
	}
	r.scheduled = w.scheduled()
	return &r, err
}

// report writes the verdict to the Release's status.
func (e *external) report(ctx context.Context, mg *v1alpha1.Release, s observation, v verdict) error {
	st := &mg.Status.AtProvider
	if last := s.history.last(); last != nil {
		st.Revision = last.revision
	}
	if v.served {
		if err := e.served(ctx, mg, *s.history.last(), v); err != nil {
			return err
		}
	}
	if err := e.reportImage(ctx, mg, s); err != nil {
		return err
	}
	if !s.usable && s.status.Deployed == nil {
		st.Revision = 0
	}
	st.State, st.Reason, st.Message, st.FailedRequest = v.state, string(v.reason), v.message, v.failed
	if v.state == v1alpha1.ReleaseDeployed {
		st.Message = e.notes(ctx, mg, s)
		kit.MarkReady(mg)
		return nil
	}
	kit.MarkNotReady(mg, v.reason, v.message)
	return nil
}

// served records a completed rollout in the status and in usage events.
func (e *external) served(ctx context.Context, mg *v1alpha1.Release, last record, v verdict) error {
	p, st := mg.Spec.ForProvider, &mg.Status.AtProvider
	now := v1alpha1.Deployed{Version: versionOf(p), Power: p.Power, Caps: p.Caps}
	if v.state != v1alpha1.ReleaseDeployed {
		before := rolledBackTo(*st, last)
		if before == nil {
			return nil
		}
		now = *before
	}
	now.Revision, now.Made = last.revision, last.made()
	if equality.Semantic.DeepEqual(st.Deployed, &now) {
		return nil
	}
	for _, t := range e.transitions(p, st.Deployed, now) {
		err := e.usage.Record(ctx, usage.Entry{
			Identity: p.Identity, Transition: t, Revision: last.revision, Made: last.created, Time: e.o.Clock.Now(),
			Version: now.Version, Context: p.Context, Caps: now.Caps.DeepCopy(),
		})
		if err != nil {
			return err
		}
	}
	if st.Deployed == nil {
		st.FirstDeployedAt = kit.Now(e.o.Clock)
	}
	if st.Deployed == nil && p.Component == nil {
		e.readyAtLast(ctx, p)
	}
	switch {
	case now.Power != steading.PowerStopped:
		st.Ran = nil
	case st.Deployed != nil && st.Deployed.Power != steading.PowerStopped:
		st.Ran = st.Deployed
	}
	st.Deployed = &now
	return nil
}

// rolledBackTo returns the deployment that a rollback restored: the previous one or, after a failed start, the last one that ran.
func rolledBackTo(st v1alpha1.ReleaseObservation, last record) *v1alpha1.Deployed {
	if st.Ran != nil && last.power == st.Ran.Power {
		return st.Ran
	}
	return st.Deployed
}

// readyAtLast records the time from the claim's creation to its first readiness, if the claim is readable.
func (e *external) readyAtLast(ctx context.Context, p v1alpha1.ReleaseParameters) {
	claim := kit.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind))
	if e.boundaries.Get(ctx, client.ObjectKey{Namespace: p.Claim.Namespace, Name: p.Claim.Name}, claim) == nil {
		readySeconds.Observe(e.o.Clock.Since(claim.CreationTimestamp.Time).Seconds())
	}
}

// transitions returns the usage transitions. Components have none.
func (e *external) transitions(p v1alpha1.ReleaseParameters, before *v1alpha1.Deployed, now v1alpha1.Deployed) []v1alpha1.Transition {
	if p.Component != nil {
		return nil
	}
	return usage.Transitions(before, now)
}

// reportImage sets the status's image from the last operation, or else from Helm's record.
func (e *external) reportImage(ctx context.Context, mg *v1alpha1.Release, s observation) error {
	p, st := mg.Spec.ForProvider, &mg.Status.AtProvider
	if p.Component != nil {
		return nil
	}
	if s.last != nil && imageMatches(s.last.image, p) {
		st.Image = s.last.image
	}
	if imageMatches(st.Image, p) {
		return nil
	}
	last := s.history.last()
	if last == nil || last.request != s.want() || last.choice == "" || (s.last != nil && s.last.running) {
		st.Image = nil
		return nil
	}
	h, err := e.helm.engine(ctx, p)
	if err != nil {
		return err
	}
	ref, err := h.imageOf(last.revision)
	if err != nil {
		return err
	}
	st.Image = &steading.ChosenImage{Ref: ref, Choice: last.choice, Reason: last.reason}
	return nil
}

// Apply starts the verdict's operation in the background. Only supersede, which just updates records, runs synchronously.
func (e *external) Apply(ctx context.Context, mg *v1alpha1.Release) error {
	p, want := *e.parameters.DeepCopy(), e.want
	switch e.verdict.act {
	case nothing:
	case supersede:
		h, err := e.helm.engine(ctx, p)
		if err != nil {
			return err
		}
		return h.supersede(e.history.stale())
	case deploy:
		image := mg.Status.AtProvider.Image.DeepCopy()
		e.operations.begin(keyOf(mg), deploying, want, func(ctx context.Context) (*steading.ChosenImage, error) { //nolint:contextcheck // It outlives the reconcile.
			if p.Component != nil {
				return nil, e.deployComponent(ctx, p, want)
			}
			return e.deploy(ctx, p, image)
		})
	case rollback:
		to, why := *e.history.get(e.verdict.to), e.verdict.message
		e.operations.begin(keyOf(mg), rollingBack, want, func(ctx context.Context) (*steading.ChosenImage, error) { //nolint:contextcheck // It outlives the reconcile.
			return nil, e.rollback(ctx, p, want, to, why)
		})
	}
	return nil
}

// deploy deploys the runtime. It reuses the previously chosen image if that still matches.
func (e *external) deploy(ctx context.Context, p v1alpha1.ReleaseParameters, image *steading.ChosenImage) (*steading.ChosenImage, error) {
	if e.settings.problem != nil {
		return image, e.settings.problem
	}
	if image = cmp.Or(claimedImage(p), image); !imageMatches(image, p) {
		var err error
		if image, err = e.source.image(ctx, p); err != nil {
			return nil, err
		}
	}
	vs, err := values(p, image.Ref)
	if err != nil {
		return image, err
	}
	h, err := e.helm.engine(ctx, p)
	if err != nil {
		return image, err
	}
	l := labels(p.Identity)
	l[labelRequest], l[labelFailed], l[labelPower] = digest(p, e.settings.version.from()...), unset, string(p.Power)
	e.forWorkspace(h, p, l, e.settings.version)
	l[labelChoice], l[labelReason] = string(image.Choice), image.Reason
	return image, e.settings.redact(h.deploy(ctx, deployment{
		chart: e.source.chart(ctx, p), values: render.Merge(vs, workspaceValues(p.Workspace, e.settings)), labels: l, circumstances: e.circumstances,
		description: fmt.Sprintf("version %s, %s", p.Version, p.Power),
	}))
}

func (e *external) rollback(ctx context.Context, p v1alpha1.ReleaseParameters, want string, to record, why string) error {
	if p.Component != nil {
		p.Power = to.power
	}
	h, err := e.helm.engine(ctx, p)
	if err != nil {
		return err
	}
	l := labels(p.Identity)
	l[labelRequest], l[labelFailed] = to.request, want
	l[labelChoice], l[labelReason], l[labelWorkloads] = string(to.choice), to.reason, strconv.Itoa(to.workloads)
	l[labelPower] = cmp.Or(string(to.power), unset)
	if p.Component == nil {
		e.forWorkspace(h, p, l, to.settings)
		return h.rollback(to.revision, l, why)
	}
	delete(l, labelChoice)
	delete(l, labelReason)
	if err := h.rollback(to.revision, l, why); err != nil {
		// That revision's secret values are unknown here, so they cannot be redacted.
		return &redactedError{msg: fmt.Sprintf("cannot go back to revision %d; Helm's error is withheld, since it may quote values", to.revision), err: err}
	}
	return nil
}

// Delete begins to uninstall the release. It does not wait for it.
func (e *external) Delete(_ context.Context, mg *v1alpha1.Release) error {
	if !e.verdict.uninstall {
		return nil
	}
	p := *mg.Spec.ForProvider.DeepCopy()
	e.operations.begin(keyOf(mg), uninstalling, "", func(ctx context.Context) (*steading.ChosenImage, error) { //nolint:contextcheck // It outlives the reconcile.
		h, err := e.helm.engine(ctx, p)
		if err != nil {
			return nil, err
		}
		return nil, h.uninstall()
	})
	return nil
}
