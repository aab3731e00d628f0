package storespace

import (
	"fmt"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/test/fakes/apiserver"
	"github.com/steading-dev/steading/test/fakes/backupdestination"
	"github.com/steading-dev/steading/test/fakes/s3memory"
)

// A world has a store of 1000 bytes. The tenants acme and globex use it, and initech has its own bucket.
type world struct {
	*testing.T
	store   *s3memory.Bucket
	monitor *Monitor
	queue   workqueue.TypedRateLimitingInterface[reconcile.Request]
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{T: t, store: s3memory.Start(t, nil)}
	objects := backupdestination.Objects(t, w.store)
	for _, o := range objects {
		if config, ok := o.(*v1alpha1.ClusterProviderConfig); ok {
			config.Spec.ObjectStore = new(config.Spec.Destination)
			config.Spec.Destination = v1alpha1.Destination{}
			config.Spec.Tenants = []v1alpha1.TenantDestinations{{Name: "initech", Destinations: []v1alpha1.Destination{{Bucket: "own"}}}}
		}
	}
	globex := &steading.Tenant{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "globex"}}
	api := apiserver.New(t, append(objects, globex)...)
	o := framework.Options{Log: logging.NewNopLogger()}
	w.monitor = NewMonitor(o, &catalog.Catalogs{Client: api})
	w.queue = workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
	t.Cleanup(w.queue.ShutDown)
	t.Cleanup(func() { exported.space.Store(nil) })
	if err := w.monitor.Changes.Start(t.Context(), w.queue); err != nil {
		t.Fatal(err)
	}
	return w
}

func (w *world) setFree(free int) {
	const report = `{"capacity": 1000, "free": %d, "folders": {"acme": 300, "globex": 200, "owners_downloads": 50, ".sgwtmp": 10}}`
	w.store.Put(map[string][]byte{"_space.json": fmt.Appendf(nil, report, free)})
}

// reconcile measures once, and returns the number of tenants that were enqueued.
func (w *world) reconcile() int {
	w.Helper()
	result, err := w.monitor.Reconcile(w.Context(), reconcile.Request{NamespacedName: client.ObjectKey{Name: names.DefaultProviderConfig}})
	if err != nil || result.RequeueAfter != interval {
		w.Fatalf("got %+v and the error %v, want another measurement", result, err)
	}
	enqueued := w.queue.Len()
	for range enqueued {
		request, _ := w.queue.Get()
		w.queue.Done(request)
	}
	return enqueued
}

func (w *world) metrics() (all []string) {
	w.Helper()
	families, err := metrics.Registry.Gather()
	if err != nil {
		w.Fatal(err)
	}
	for _, f := range families {
		name, ours := strings.CutPrefix(f.GetName(), "steading_backup_store_")
		if !ours {
			continue
		}
		for _, m := range f.GetMetric() {
			words := []string{name}
			for _, label := range m.GetLabel() {
				words = append(words, label.GetValue())
			}
			all = append(all, fmt.Sprint(strings.Join(words, " "), " ", m.GetGauge().GetValue()))
		}
	}
	return all
}

func TestTenantsOfTheStoreAreWarnedFromEightyPercent(t *testing.T) {
	w := newWorld(t)
	for _, step := range []struct {
		free, enqueued int
		warned         bool
	}{{201, 0, false}, {200, 2, true}, {0, 0, true}, {500, 2, false}} {
		w.setFree(step.free)
		if got := w.reconcile(); got != step.enqueued {
			t.Errorf("with %d bytes free: enqueued %d tenants, want %d", step.free, got, step.enqueued)
		}
		if got := w.monitor.Warning(t.Context(), "globex"); (got != "") != step.warned {
			t.Errorf("with %d bytes free: got the warning %q", step.free, got)
		}
		if got := w.monitor.Warning(t.Context(), "initech"); got != "" {
			t.Errorf("a tenant with its own bucket got the warning %q", got)
		}
	}
}

func TestWarningSurvivesARestartAndAFailedMeasurement(t *testing.T) {
	w := newWorld(t)
	w.setFree(0)
	if w.monitor.Warning(t.Context(), "globex") == "" {
		t.Error("there is no warning before the first reconcile")
	}
	w.store.Remove(func(string) bool { return true })
	w.reconcile()
	if w.monitor.Warning(t.Context(), "globex") == "" {
		t.Error("a failed measurement has removed the warning")
	}
}

func TestMetricsShowFreeSpaceAndEachTenantWhileTheyAreKnown(t *testing.T) {
	w := newWorld(t)
	w.setFree(440)
	w.reconcile()
	if diff := cmp.Diff([]string{"capacity_bytes 1000", "free_bytes 440", "tenant_bytes acme 300", "tenant_bytes globex 200"}, w.metrics()); diff != "" {
		t.Error(diff)
	}
	w.store.Remove(func(string) bool { return true })
	w.reconcile()
	if got := w.metrics(); got != nil {
		t.Errorf("got %q after a failed measurement, want no metrics", got)
	}
}

func TestTheConfigsStatusReportsANearlyFullStore(t *testing.T) {
	w := newWorld(t)
	for _, free := range []int{500, 100, 500} {
		w.setFree(free)
		w.reconcile()
		config := &v1alpha1.ClusterProviderConfig{}
		err := w.monitor.catalogs.Client.Get(t.Context(), client.ObjectKey{Name: names.DefaultProviderConfig}, config)
		if err != nil || config.Status.StoreNearlyFull != (free == 100) {
			t.Errorf("%d bytes are free: got the status %+v and the error %v", free, config.Status, err)
		}
	}
}
