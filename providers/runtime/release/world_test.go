package release

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"helm.sh/helm/v3/pkg/action"
	kubefake "helm.sh/helm/v3/pkg/kube/fake"
	"helm.sh/helm/v3/pkg/storage"
	"helm.sh/helm/v3/pkg/storage/driver"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	typed "k8s.io/client-go/kubernetes/typed/core/v1"
	events "k8s.io/client-go/tools/record"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	clientfake "sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/activity"
	"github.com/steading-dev/steading/agent/termination"
	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/release/colocate"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
	"github.com/steading-dev/steading/providers/runtime/usage"
	"github.com/steading-dev/steading/test/harness/timeout"
)

// A world is one fake API server for the control plane and the environment's cluster. Helm keeps its records in memory and applies
// nothing; tests create the workloads.
type world struct {
	t *testing.T
	client.WithWatch
	e          *external
	clock      *clocktesting.FakeClock
	events     *events.FakeRecorder
	helmConfig *action.Configuration
	helm       *helm.Client
	releases   *storage.Storage
	kube       *kubefake.FailingKubeClient
	enqueued   chan types.NamespacedName
	mg         *v1alpha1.Release

	image    steading.ChosenImage
	imageErr error
	asked    int // number of image lookups
	chartErr error
	template string
	schema   []byte
	features string
	// said holds the events returned for any object, and published is the digest returned for any tag.
	said      []corev1.Event
	published string
	// made is the creation time of Helm's records.
	made time.Time
	// unread is the error returned when Helm's records are read.
	unread error
	// key signs Helm's records, and adoptions counts how often they were adopted.
	key       helm.RecordKey
	adoptions int

	// from and values are the versions and contents of a component's value sources.
	from       []string
	values     map[string]any
	redactor   redactor
	valuesErr  error
	unfollowed int

	// settings holds a workspace's settings from Secrets, and sample is the in-pod agent's activity sample.
	settings  settings
	sample    activity.Sample
	sampleErr error
	// commands lists the other commands that were run in containers, and output is what each prints.
	commands [][]string
	output   string
}

func newWorld(t *testing.T, objs ...client.Object) *world {
	t.Helper()
	s := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, steading.AddToScheme, v1alpha1.AddToScheme, backupv1.AddToScheme, metav1.AddMetaToScheme} {
		must(t, add(s))
	}
	w := &world{
		t: t, clock: clocktesting.NewFakeClock(now), events: events.NewFakeRecorder(16), enqueued: make(chan types.NamespacedName, 16), made: now,
		image: steading.ChosenImage{Choice: steading.ImageCanonical, Reason: imageNoRegistry}, template: fixture.ConfigMap, features: "single-copy",
		mg: &v1alpha1.Release{
			ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme-dev", Generation: 1},
			Spec:       v1alpha1.ReleaseSpec{ForProvider: fixture.Parameters("1")},
		},
	}
	if !slices.ContainsFunc(objs, func(o client.Object) bool { _, ok := o.(*v1alpha1.Boundary); return ok }) {
		objs = append(objs, readyBoundary())
	}
	w.WithWatch = clientfake.NewClientBuilder().WithScheme(s).WithStatusSubresource(&steading.Environment{}).
		WithObjects(append(objs, namespaceOf(id), &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "dev"}})...).Build()
	cfg, kube := fixture.HelmInMemory()
	w.helmConfig = cfg
	w.helm, w.releases, w.kube = helm.New(fixture.Parameters("1"), fixture.Renderer(), fixture.Mapper(), cfg), cfg.Releases, kube
	w.restart()
	return w
}

// restart simulates a restart of the provider, which loses its record of Helm operations.
func (w *world) restart() {
	w.e = &external{
		o: framework.Options{
			Log:   logging.NewNopLogger(),
			Clock: w.clock, Poll: framework.Poll{Ready: time.Hour, NotReady: time.Hour},
			Claims: framework.NewClaimReporter(w, w, w.events), Record: event.NewNopRecorder(),
		},
		operations:    newOperations(w.clock, func(n types.NamespacedName) { w.enqueued <- n }),
		usage:         usage.Log{Client: w, Reader: w},
		rollbackAfter: time.Minute,
		meters:        &meters{},
		inspections:   &inspections{},
		listeners:     &listenerChecks{},
		gatherer:      &colocate.Colocator{},
		system:        w, control: w, boundaries: w, client: w, cache: w, cluster: fakeCluster{w}, source: fakeSource{w}, values: fakeValues{w},
	}
}

func namespaceOf(i v1alpha1.Identity) *corev1.Namespace {
	ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "acme-dev"}}
	framework.Stamp(ns, i)
	return ns
}

func readyBoundary() *v1alpha1.Boundary {
	b := &v1alpha1.Boundary{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme-dev", Finalizers: []string{"x"}}}
	framework.MarkReady(b)
	b.Status.Conditions[0].LastTransitionTime = metav1.NewTime(now.Add(-time.Hour)) // An hour ago on the fake clock.
	return b
}

type fakeCluster struct{ w *world }

func (f fakeCluster) helm(context.Context, v1alpha1.ReleaseParameters) (*helm.Client, error) {
	return f.w.helm, nil
}

func (f fakeCluster) recordKey(context.Context) (helm.RecordKey, error) { return f.w.key, nil }

func (f fakeCluster) adoptRecords(context.Context, v1alpha1.ReleaseParameters) error {
	f.w.adoptions++
	return nil
}

func (f fakeCluster) history(context.Context, v1alpha1.ReleaseParameters) (helm.History, error) {
	if f.w.unread != nil {
		return nil, f.w.unread
	}
	rs, err := f.w.releases.History("acme-devops")
	if errors.Is(err, driver.ErrReleaseNotFound) {
		return nil, nil
	}
	var h helm.History
	for _, r := range rs {
		rec := helm.RecordOf(r.Labels, f.w.made)
		rec.Revision, rec.Status = int64(r.Version), r.Info.Status
		h = append(h, rec)
	}
	slices.SortFunc(h, func(a, b helm.Record) int { return int(a.Revision - b.Revision) })
	return h, err
}

func (f fakeCluster) deployer(context.Context, v1alpha1.ReleaseParameters) (client.Client, error) {
	return f.w, nil
}

func (f fakeCluster) events(context.Context, v1alpha1.ReleaseParameters, types.UID) ([]corev1.Event, error) {
	return f.w.said, nil
}

func (f fakeCluster) sample(context.Context, *corev1.Pod, string, activity.InternalTraffic) (activity.Sample, error) {
	return f.w.sample, f.w.sampleErr
}

func (f fakeCluster) Exec(_ context.Context, _, _, _ string, command []string) ([]byte, error) {
	f.w.commands = append(f.w.commands, command)
	return []byte(f.w.output), nil
}

func (fakeCluster) keepLog(context.Context, v1alpha1.ReleaseParameters) error { return nil }

// streamingClient fails, which must not affect a stop or a start.
func (fakeCluster) streamingClient(context.Context, v1alpha1.ReleaseParameters) (typed.CoreV1Interface, error) {
	return nil, errors.New("the fake cluster has no logs")
}

type fakeSource struct{ w *world }

func (f fakeSource) chart(context.Context, v1alpha1.ReleaseParameters) func() ([]byte, error) {
	return func() ([]byte, error) {
		if f.w.chartErr != nil {
			return nil, f.w.chartErr
		}
		c := fixture.Chart(f.w.template)
		c.Schema = f.w.schema
		c.Metadata.Annotations = map[string]string{v1alpha1.AnnotationSupports: f.w.features}
		return fixture.Archive(c)
	}
}

func (f fakeSource) image(_ context.Context, p v1alpha1.ReleaseParameters) (*steading.ChosenImage, error) {
	f.w.asked++
	i := f.w.image
	i.Ref = "r/devops:" + p.Version
	return &i, f.w.imageErr
}

func (fakeSource) facts(_ context.Context, _ v1alpha1.ReleaseParameters, known imageconfig.Facts) imageconfig.Facts {
	return known
}

func (fakeCluster) repeatResult(context.Context, *corev1.Pod) (*termination.Result, error) {
	return nil, errors.ErrUnsupported
}

func (fakeCluster) inspect(context.Context, *corev1.Pod) (agent.Inspection, error) {
	return agent.Inspection{}, nil
}

func (f fakeSource) published(context.Context, v1alpha1.ReleaseParameters, string, bool) string {
	return f.w.published
}

type fakeValues struct{ w *world }

func (f fakeValues) versions(_ context.Context, mg *v1alpha1.Release) ([]string, error) {
	if mg.Spec.ForProvider.Component == nil {
		return nil, nil
	}
	return f.w.from, nil
}

func (f fakeValues) read(context.Context, v1alpha1.ReleaseParameters) (map[string]any, redactor, error) {
	return f.w.values, f.w.redactor, f.w.valuesErr
}

func (f fakeValues) settings(context.Context, *v1alpha1.Release) (settings, error) {
	return f.w.settings, nil
}

func (f fakeValues) unfollow(context.Context, *v1alpha1.Release) error {
	f.w.unfollowed++
	return nil
}

// pass runs one reconcile, without waiting for the operation that it starts.
func (w *world) pass() {
	w.t.Helper()
	ctx := context.Background()
	obs, err := w.e.Observe(ctx, w.mg)
	if err != nil {
		w.t.Fatalf("Observe: %v", err)
	}
	if obs == framework.Missing {
		w.t.Fatal("a Release that is not deleted exists")
	}
	if obs != framework.Current {
		if err := w.e.Apply(ctx, w.mg); err != nil {
			w.t.Fatal(err)
		}
	}
	w.e.verdict = decision{}
}

// settle reconciles and waits for operations until no new one starts.
func (w *world) settle() {
	w.t.Helper()
	for range 8 {
		w.pass()
		op := w.e.operations.of(keyOf(w.mg))
		if op == nil || len(w.enqueued) == 0 && !op.running {
			return
		}
		select {
		case <-w.enqueued:
		case <-time.After(timeout.Call):
			w.t.Fatal("an operation does not end")
		}
	}
	w.t.Fatalf("it does not come to rest: %+v", w.mg.Status.AtProvider)
}

// runs creates the release's workload as the cluster would, with the given pod status. Nil means a ready pod.
func (w *world) runs(pod *corev1.PodStatus) {
	w.t.Helper()
	l, a := helm.IdentityLabels(id), map[string]string{rollout.ReleaseNameAnnotation: "acme-devops"}
	d, rs := fixture.Deployment(), fixture.ReplicaSet("new", "1")
	if pod == nil {
		fixture.Available(&d)
		pod = &corev1.PodStatus{Phase: corev1.PodRunning}
	}
	if w.mg.Spec.ForProvider.Power == steading.PowerStopped {
		fixture.ScaledToZero(&d)
	}
	d.Labels, d.Annotations, rs.Labels, rs.Namespace = l, a, l, "acme-dev"
	p := fixture.Pod("new", *pod)
	p.Labels, p.Namespace = l, "acme-dev"
	objs := []client.Object{&d, &rs, &p}
	for _, obj := range objs {
		_ = w.Delete(context.Background(), obj)
	}
	if w.mg.Spec.ForProvider.Power == steading.PowerStopped {
		objs = objs[:2]
	}
	for _, obj := range objs {
		obj.SetResourceVersion("")
		must(w.t, w.Create(context.Background(), obj))
	}
}

func (w *world) want(p v1alpha1.ReleaseParameters) { w.mg.Spec.ForProvider = p; w.mg.Generation++ }

func (w *world) transitions() []string {
	w.t.Helper()
	l := &v1alpha1.UsageEventList{}
	must(w.t, w.List(context.Background(), l))
	var out []string
	for _, e := range l.Items {
		out = append(out, string(e.Spec.Transition)+" "+e.Spec.Version)
	}
	slices.Sort(out)
	return out
}

func (w *world) records() []string {
	w.t.Helper()
	return fixture.Records(w.t, w.releases, "acme-devops")
}
