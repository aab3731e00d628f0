package framework

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/google/go-cmp/cmp"
	"golang.org/x/time/rate"
	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/definitions"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/crdcheck"
)

// recorded holds events as "Reason message".
type recorded []string

func (r *recorded) Event(_ runtime.Object, e event.Event) {
	*r = append(*r, string(e.Reason)+" "+e.Message)
}

func (r *recorded) WithAnnotations(...string) event.Recorder { return r }

const boundaries = "boundaries.runtime.steading.dev"

// served is a reader for the CRDs of this build. The field "without" maps a CRD's name to the spec field that is omitted from it.
type served struct {
	client.Reader
	without map[string]string
}

func (s served) Get(_ context.Context, key client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
	crd, _ := obj.(*extv1.CustomResourceDefinition)
	for _, k := range definitions.All() {
		if k.Definition == key.Name {
			v := &extv1.CustomResourceValidation{OpenAPIV3Schema: k.Schema.DeepCopy()}
			delete(v.OpenAPIV3Schema.Properties["spec"].Properties, s.without[key.Name])
			crd.Spec.Versions = []extv1.CustomResourceDefinitionVersion{{Name: k.Version, Served: true, Storage: true, Schema: v}}
			crd.Status.Conditions = []extv1.CustomResourceDefinitionCondition{{Type: extv1.Established, Status: extv1.ConditionTrue}}
		}
	}
	return nil
}

// age makes a CRD outdated by removing a field of its spec, and returns a function that undoes this.
func (s served) age(name, field string) (mend func()) {
	s.without[name] = field
	return func() { clear(s.without) }
}

func serve() (served, Options) {
	s := served{without: map[string]string{}}
	return s, Options{Record: &recorded{}, limiter: rate.NewLimiter(rate.Inf, 0), definitions: crdcheck.NewMonitor(crdcheck.Options{
		Provider: names.ProviderRuntime, GroupVersion: v1alpha1.GroupVersion, Reader: s, Log: logging.NewNopLogger(),
	})}
}

// gated wraps a reconciler of Boundaries in the gate.
func gated(c client.Client, o Options, r reconcile.Reconciler) reconcile.Reconciler {
	claim := func(b *v1alpha1.Boundary) Claim { return EnvironmentClaim(b.Spec.ForProvider.Claim) }
	return gate[*v1alpha1.Boundary]{Controller[*v1alpha1.Boundary]{Claim: claim, Reconciler: r}, o, c, kindOf(c, &v1alpha1.Boundary{})}
}

// TestAnObjectWithAnOutdatedCRDIsNotReconciled checks that an object is not reconciled while its CRD is outdated, that this is reported
// once, and that reconciles resume automatically.
func TestAnObjectWithAnOutdatedCRDIsNotReconciled(t *testing.T) {
	w, o := serve()
	events := &recorded{}
	o.Record = events
	b := &v1alpha1.Boundary{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme-dev"}}
	c := kube(t, interceptor.Funcs{}, b)
	req := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(b)}
	reconciled := 0
	r := gated(c, o, reconcile.Func(func(context.Context, reconcile.Request) (reconcile.Result, error) {
		reconciled++
		return reconcile.Result{}, nil
	}))
	q := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
	defer q.ShutDown()
	if err := o.definitions.Changes(func(context.Context, client.Object) []reconcile.Request { return Requests(b.Name) }).Start(t.Context(), q); err != nil {
		t.Fatal(err)
	}

	o.definitions.Check(t.Context())
	must(r.Reconcile(t.Context(), req))(t)
	if reconciled != 1 || q.Len() != 0 {
		t.Fatalf("it is reconciled %d times, %d wait", reconciled, q.Len())
	}
	reconciled = 0
	mend := w.age(boundaries, "forProvider")
	o.definitions.Check(t.Context())
	awaitRequest(t, q)
	var version string
	for range 2 {
		if res := must(r.Reconcile(t.Context(), req))(t); res.RequeueAfter != 30*time.Second || reconciled != 0 {
			t.Errorf("it is reconciled %d times, and then after %s", reconciled, res.RequeueAfter)
		}
		now := boundaryNow(t, c, b)
		have := now.GetCondition(steading.ConditionDefinitionsCurrent)
		if have.Status != "False" || have.Reason != steading.ReasonDefinitionsOutdated || !strings.Contains(have.Message, "spec.forProvider") || have.LastTransitionTime.IsZero() {
			t.Errorf("condition %+v", have)
		}
		if version != "" && version != now.ResourceVersion {
			t.Error("it is written again though nothing has changed")
		}
		version = now.ResourceVersion
	}
	if want := (recorded{"DefinitionsOutdated " + boundaryNow(t, c, b).GetCondition(steading.ConditionDefinitionsCurrent).Message}); !cmp.Equal(want, *events) {
		t.Errorf("events %v, want %v", *events, want)
	}

	mend()
	o.definitions.Check(t.Context())
	awaitRequest(t, q)
	if res := must(r.Reconcile(t.Context(), req))(t); res.RequeueAfter == 0 || reconciled != 0 {
		t.Errorf("what has just been written is not in the cache yet: after %s, reconciled %d times", res.RequeueAfter, reconciled)
	}
	must(r.Reconcile(t.Context(), req))(t)
	if have := boundaryNow(t, c, b).GetCondition(steading.ConditionDefinitionsCurrent); have.Status != "True" || reconciled != 1 || len(*events) != 1 {
		t.Errorf("condition %+v, reconciled %d times, events %v", have, reconciled, *events)
	}
}

// TestNoConditionIsSetWhileTheCRDsAreCurrent checks that no condition is set if the CRDs have always been current.
func TestNoConditionIsSetWhileTheCRDsAreCurrent(t *testing.T) {
	_, o := serve()
	o.definitions.Check(t.Context())
	b := &v1alpha1.Boundary{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme-dev"}}
	c := kube(t, interceptor.Funcs{}, b)
	reconciled := false
	r := gated(c, o, reconcile.Func(func(context.Context, reconcile.Request) (reconcile.Result, error) {
		reconciled = true
		return reconcile.Result{}, nil
	}))
	must(r.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(b)}))(t)
	if now := boundaryNow(t, c, b); len(now.Status.Conditions) != 0 || !reconciled {
		t.Errorf("reconciled %t, conditions %+v", reconciled, now.Status.Conditions)
	}
}

// TestNothingIsReconciledBeforeTheFirstCheck checks that nothing is reconciled before the first check of the CRDs.
func TestNothingIsReconciledBeforeTheFirstCheck(t *testing.T) {
	_, o := serve()
	c := kube(t, interceptor.Funcs{})
	r := gated(c, o, reconcile.Func(func(context.Context, reconcile.Request) (reconcile.Result, error) {
		t.Error("it is reconciled")
		return reconcile.Result{}, nil
	}))
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := r.Reconcile(ctx, reconcile.Request{}); err == nil {
		t.Error("it did not wait")
	}
}

// TestADeletedClaimReportsThatItsDeletionIsPaused checks that a deleted claim reports that its deletion is paused, since no function runs
// for it.
func TestADeletedClaimReportsThatItsDeletionIsPaused(t *testing.T) {
	w, o := serve()
	mend := w.age(boundaries, "forProvider")
	o.definitions.Check(t.Context())
	b := &v1alpha1.Boundary{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme-dev", Finalizers: []string{"example.com/hold"}}}
	b.Spec.ForProvider.Claim = dev.ClaimReference
	claims, c, events := reporter(t, interceptor.Funcs{}, leaving(), b)
	req, reconciled := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(b)}, false
	o.Claims = claims
	r := gated(c, o, reconcile.Func(func(context.Context, reconcile.Request) (reconcile.Result, error) {
		reconciled = true
		return reconcile.Result{}, nil
	}))

	must(r.Reconcile(t.Context(), req))(t)
	if e := read(t, c); len(e.Status.Conditions) != 2 || len(events) != 0 {
		t.Errorf("what is not being deleted tells the claim, whose function does: %+v", e.Status.Conditions)
	}
	if err := c.Delete(t.Context(), b); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		must(r.Reconcile(t.Context(), req))(t)
		e := read(t, c)
		current, blocked := e.Status.GetCondition(steading.ConditionDefinitionsCurrent), e.Status.GetCondition(steading.ConditionDeletionBlocked)
		if current.Status != "False" || current.Reason != steading.ReasonDefinitionsOutdated || !strings.Contains(current.Message, "spec.forProvider") {
			t.Errorf("condition %+v", current)
		}
		if blocked.Status != "True" || blocked.Reason != current.Reason || blocked.Message != current.Message || e.Status.Phase != steading.EnvironmentDeletionBlocked {
			t.Errorf("phase %s, condition %+v", e.Status.Phase, blocked)
		}
	}
	if len(events) != 1 || !strings.HasPrefix(<-events, "Warning DefinitionsOutdated ") {
		t.Error("it is not said once in an event")
	}

	mend()
	o.definitions.Check(t.Context())
	for range 2 {
		must(r.Reconcile(t.Context(), req))(t)
	}
	e := read(t, c)
	if current := e.Status.GetCondition(steading.ConditionDefinitionsCurrent); current.Status != "True" || !reconciled {
		t.Errorf("condition %+v, reconciled %t", current, reconciled)
	}
	if e.Status.Phase != steading.EnvironmentDeleting || e.Status.GetCondition(steading.ConditionDeletionBlocked).Status == "True" {
		t.Errorf("it still is said to be held up: %+v", e.Status)
	}
}

// TestOutdatedCRDsDoNotOverwriteAnotherBlocker checks that outdated CRDs do not overwrite another blocker.
func TestOutdatedCRDsDoNotOverwriteAnotherBlocker(t *testing.T) {
	r, c, _ := reporter(t, interceptor.Funcs{}, leaving())
	if err := r.Blocked(t.Context(), dev, steading.ReasonNamespaceBlocked, "held"); err != nil {
		t.Fatal(err)
	}
	for _, v := range []definitions.Verdict{{Reason: steading.ReasonDefinitionsOutdated, Message: "old"}, {}} {
		if err := r.reportDefinitions(t.Context(), dev, v); err != nil {
			t.Fatal(err)
		}
		e := read(t, c)
		if b := e.Status.GetCondition(steading.ConditionDeletionBlocked); b.Message != "held" || e.Status.Phase != steading.EnvironmentDeletionBlocked {
			t.Errorf("phase %s, %+v", e.Status.Phase, b)
		}
		if want, have := v.Condition(), e.Status.GetCondition(steading.ConditionDefinitionsCurrent); !have.Equal(want) {
			t.Errorf("condition %+v, want %+v", have, want)
		}
	}
}

// TestOutdatedCRDsPauseProviderConfigs checks that reconciles of provider configs are paused like all others of their provider.
func TestOutdatedCRDsPauseProviderConfigs(t *testing.T) {
	w, o := serve()
	mend := w.age("clusterproviderconfigs.runtime.steading.dev", "allowedTargets")
	o.definitions.Check(t.Context())
	config := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "default"}}
	c := kube(t, interceptor.Funcs{}, config)
	kind := kindOf(c, config)
	r := gate[*v1alpha1.ClusterProviderConfig]{Controller[*v1alpha1.ClusterProviderConfig]{Reconciler: configs{kind, c, o.Record}}, o, c, kind}
	reconciled := func() *v1alpha1.ClusterProviderConfig {
		t.Helper()
		for range 3 {
			must(r.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(config)}))(t)
		}
		now := &v1alpha1.ClusterProviderConfig{}
		if err := c.Get(t.Context(), client.ObjectKeyFromObject(config), now); err != nil {
			t.Fatal(err)
		}
		return now
	}
	now := reconciled()
	if have := now.GetCondition(steading.ConditionDefinitionsCurrent); have.Reason != steading.ReasonDefinitionsOutdated || strings.Count(have.Message, "spec.allowedTargets") != 1 {
		t.Errorf("condition %+v, want one that names the field, once", have)
	}
	if len(now.Finalizers) != 0 {
		t.Errorf("it is reconciled: finalizers %v", now.Finalizers)
	}
	mend()
	o.definitions.Check(t.Context())
	now = reconciled()
	if have := now.GetCondition(steading.ConditionDefinitionsCurrent); have.Status != "True" || len(now.Finalizers) != 1 {
		t.Errorf("condition %+v, finalizers %v", have, now.Finalizers)
	}
}

func boundaryNow(t *testing.T, c client.Client, b *v1alpha1.Boundary) *v1alpha1.Boundary {
	t.Helper()
	now := &v1alpha1.Boundary{}
	if err := c.Get(t.Context(), client.ObjectKeyFromObject(b), now); err != nil {
		t.Fatal(err)
	}
	return now
}

func must(r reconcile.Result, err error) func(*testing.T) reconcile.Result {
	return func(t *testing.T) reconcile.Result {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
}

func awaitRequest(t *testing.T, q queue) {
	t.Helper()
	defer time.AfterFunc(time.Minute, q.ShutDown).Stop()
	r, late := q.Get()
	if late {
		t.Fatal("nothing was enqueued")
	}
	q.Done(r)
}
