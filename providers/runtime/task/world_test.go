package task

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/freeze"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/test/fakes/apiserver"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

const namespace = "acme-dev"

var (
	homeStore = v1alpha1.StoreReference{Component: names.RuntimeContainer, Name: "home", Kind: datastores.Volume}
	rowsStore = v1alpha1.StoreReference{Component: "db", Name: "rows", Kind: datastores.Postgres}
)

// A world is a test fixture: one environment with a Task, and provider-runtime behind a lossy connection. The test acts as provider-backup.
type world struct {
	*testing.T
	api  *apiserver.Server
	line *lostwrites.Line
	// provider is replaced after a lost write.
	provider reconcile.Reconciler
	// task is the Task as it was after the last reconcile, and nil once the Task is gone.
	task *v1alpha1.Task
	node node
	app  app

	boundary *v1alpha1.Boundary
	releases []*v1alpha1.Release
}

func inSystem(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: name}
}

func inEnvironment(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: namespace, Name: name}
}

// deployed returns a runtime, and a database with two replicas, a CronJob and a key that its chart has generated.
func deployed(t *testing.T) []client.Object {
	t.Helper()
	all := []client.Object{
		parse[*appsv1.Deployment](t, `{"metadata": {"name": "acme-devops"}, "spec": {"replicas": 1, "template": {"spec": {
			"containers": [{"name": "devops", "volumeMounts": [{"name": "agent", "mountPath": "`+path.Dir(agent.Path)+`"}]}],
			"volumes": [{"name": "home", "persistentVolumeClaim": {"claimName": "acme-devops-home"}}]}}}}`),
		parse[*appsv1.StatefulSet](t, `{"metadata": {"name": "acme-db", "labels": {"steading.dev/component": "db"}}, "spec": {"replicas": 2,
			"volumeClaimTemplates": [{"metadata": {"name": "data"}}],
			"template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db"}]}}}}`),
		&corev1.Service{ObjectMeta: inEnvironment("acme-db"), Spec: corev1.ServiceSpec{Selector: map[string]string{"app": "db"}}},
		&batchv1.CronJob{ObjectMeta: inEnvironment("vacuum")},
		&corev1.PersistentVolumeClaim{ObjectMeta: inEnvironment("acme-devops-home")},
		new(databaseSecret("today", "today")),
	}
	for _, obj := range all {
		obj.SetNamespace(namespace)
	}
	return all
}

// databaseSecret returns a Secret with a generated key, and a user that comes from the chart's values.
func databaseSecret(key, user string) corev1.Secret {
	return corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "acme-db", Labels: map[string]string{names.LabelComponent: "db"}},
		Immutable:  new(true), Data: map[string][]byte{"key": []byte(key), "user": []byte(user)},
	}
}

func newWorld(t *testing.T, line *lostwrites.Line) *world {
	t.Helper()
	w := &world{T: t, line: line, boundary: &v1alpha1.Boundary{ObjectMeta: inSystem(namespace)}, task: &v1alpha1.Task{ObjectMeta: inSystem(namespace)}}
	id := v1alpha1.Identity{Tenant: "acme", Environment: "dev", UID: "composite"}
	w.boundary.Spec.ForProvider = v1alpha1.BoundaryParameters{Identity: id, Namespace: namespace}
	given := append(deployed(t), w.boundary, w.task, &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}})
	for _, component := range []*v1alpha1.ReleaseComponent{nil, {Name: "db"}} {
		r := &v1alpha1.Release{ObjectMeta: inSystem(namespace)}
		r.Spec.ForProvider = v1alpha1.ReleaseParameters{Namespace: namespace, Component: component}
		if component != nil {
			r.Name, r.Spec.ForProvider.ReleaseName = namespace+"-db", "acme-db"
		}
		r.Labels = framework.Labels(id)
		r.Status.AtProvider = v1alpha1.ReleaseObservation{State: v1alpha1.ReleaseDeployed, Paused: "for the Task"}
		w.releases, given = append(w.releases, r), append(given, r)
	}
	w.task.Finalizers = []string{names.Finalizer}
	w.task.Spec.ForProvider = v1alpha1.TaskParameters{
		Identity: id, RenewedUntil: metav1.NewTime(apiserver.Start.Add(time.Hour)), StorePort: 9000, StoreNetworks: []string{"192.0.2.0/24"},
		Declared: map[string][]steading.Store{"db": {{Name: "rows", Recipe: datastores.Postgres}}},
	}
	w.api = apiserver.New(t, given...)
	w.actAsNode()
	w.restart()
	return w
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func (w *world) restart() {
	c := w.line.Client(w.api)
	running := newCommands()
	connect := func(_ context.Context, mg *v1alpha1.Task) (framework.External[*v1alpha1.Task], error) {
		e := &external{system: c, uncached: c, pull: pullNothing, render: renderKey, now: w.api.Clock.Now(), task: mg, want: mg.Spec.ForProvider, seen: &mg.Status.AtProvider}
		e.commands = running
		e.warn = func(_ context.Context, e event.Event) { w.app.warnings = append(w.app.warnings, e.Message) }
		e.connect = func(context.Context) (err error) {
			e.provider, e.deployer = c, inNamespace{c}
			e.exec = w.exec
			e.run = w.runHook
			e.logs, err = logs()
			return err
		}
		return e, nil
	}
	o := framework.Options{Log: logging.NewNopLogger(), Clock: w.api.Clock, Record: event.NewNopRecorder()}
	w.provider = framework.Managed[*v1alpha1.Task]{Connect: connect}.Reconciler(c, o)
}

// inNamespace lists in the environment's namespace only.
type inNamespace struct{ client.Client }

func (c inNamespace) List(ctx context.Context, l client.ObjectList, opts ...client.ListOption) error {
	if kind := l.GetObjectKind().GroupVersionKind(); kind.Kind == "HTTPRouteList" { // The cluster has no Gateway API.
		return &apimeta.NoKindMatchError{GroupKind: kind.GroupKind()}
	}
	return c.Client.List(ctx, l, append(opts, client.InNamespace(namespace))...)
}

func (c inNamespace) Create(ctx context.Context, obj client.Object, opts ...client.CreateOption) error {
	obj.SetNamespace(namespace)
	return c.Client.Create(ctx, obj, opts...)
}

func pullNothing(context.Context, v1alpha1.ProviderConfigSpec, v1alpha1.ReleaseParameters) ([]byte, error) {
	return nil, nil
}

func renderKey(context.Context, *clusterclient.Cluster, v1alpha1.ReleaseParameters, []byte) (map[string]map[string][]byte, error) {
	return map[string]map[string][]byte{"acme-db": databaseSecret(rand.Text(), "today").Data}, nil
}

// logs returns a client that serves the same last log line for every pod.
var logs = sync.OnceValues(func() (kubernetes.Interface, error) {
	return kubernetes.NewForConfigAndClient(&rest.Config{QPS: -1}, &http.Client{Transport: lastLine(`{"dataSize":1}`)})
})

type lastLine string

func (l lastLine) RoundTrip(*http.Request) (*http.Response, error) {
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader(string(l)))}, nil
}

// exec simulates the in-pod agent in the runtime's container.
func (w *world) exec(_ context.Context, _, _, _ string, command []string) ([]byte, error) {
	err := w.line.Write("exec "+command[1], func() error {
		w.node.frozen = !slices.Equal(command, freeze.ThawCommand(string(w.task.UID)))
		return nil
	})
	if err != nil {
		return nil, err
	}
	return json.Marshal(freeze.Report{Held: true})
}

// reconcile lets the provider and then the node take one step.
func (w *world) reconcile() {
	w.Helper()
	key := client.ObjectKeyFromObject(w.boundary)
	if _, err := w.provider.Reconcile(w.Context(), reconcile.Request{NamespacedName: key}); w.line.Restart() {
		w.restart()
	} else {
		w.must(err)
	}
	w.actAsNode()
	w.api.Clock.Step(time.Second)
	w.task = &v1alpha1.Task{}
	if err := w.api.Get(w.Context(), key, w.task); kerrors.IsNotFound(err) {
		w.task = nil
	} else {
		w.must(err)
	}
}

func (w *world) until(what string, done func() bool) {
	w.Helper()
	for range 30 {
		if w.reconcile(); done() {
			return
		}
	}
	w.Fatalf("not %s: %+v", what, w.task)
}

func (w *world) seen() *v1alpha1.TaskObservation { return &w.task.Status.AtProvider }

// ask changes the Task's spec.
func (w *world) ask(edit func(*v1alpha1.TaskParameters)) {
	w.Helper()
	edit(&w.task.Spec.ForProvider)
	w.task.Generation++
	w.must(w.api.Update(w.Context(), w.task))
}

// order writes the Secret with a step's instructions, and returns the step.
func (w *world) order(id string, store v1alpha1.StoreReference) *v1alpha1.Step {
	w.Helper()
	w.leave(names.Order(w.task.Name, id), id)
	return &v1alpha1.Step{ID: id, Store: &store}
}

// leave creates a Secret with a step's instructions. The Secret is deleted with the Task.
func (w *world) leave(name, order string) {
	w.Helper()
	secret := &corev1.Secret{ObjectMeta: inSystem(name), Data: map[string][]byte{names.OrderKey: []byte(order)}}
	secret.OwnerReferences = []metav1.OwnerReference{{UID: w.task.UID}}
	w.must(w.api.Create(w.Context(), secret))
}

func hold(up ...string) *v1alpha1.Hold {
	return &v1alpha1.Hold{Limit: metav1.Duration{Duration: 10 * time.Minute}, Up: up}
}

// start requests a step with a hold, and waits until it runs.
func (w *world) start(id string, store v1alpha1.StoreReference, under *v1alpha1.Hold) {
	w.Helper()
	w.ask(func(p *v1alpha1.TaskParameters) { p.Hold, p.Step = under, w.order(id, store) })
	w.awaitReport(id)
}

func (w *world) awaitReport(id string) {
	w.Helper()
	w.until(id+" running", func() bool { return w.seen().StepOf(id) != nil && w.seen().StepOf(id).Report != "" })
}

// finish ends a step's pod, and waits until the Task has its result.
func (w *world) finish(id string) {
	w.Helper()
	w.endPod(id, `{"done":true}`)
	w.until(id+" ended", func() bool { return w.seen().StepOf(id).Exited })
	if report := w.seen().StepOf(id).Report; report != `{"done":true}` {
		w.Errorf("the report of %s is %s", id, report)
	}
}

// deleteTask deletes the Task and waits until it is gone.
func (w *world) deleteTask() {
	w.Helper()
	w.must(w.api.Delete(w.Context(), w.task))
	w.until("gone", func() bool { return w.task == nil })
}
