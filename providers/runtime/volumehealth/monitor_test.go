package volumehealth

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/agent/volumeusage"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/diskspace"
)

const mebi = 1 << 20

// A world has one tenant, whose environments each run a pod with a volume of 100Mi at /data.
type world struct {
	t *testing.T
	*Monitor
	releases []v1alpha1.Release
	pod      corev1.Pod
	home     client.Client

	mu sync.Mutex
	// usage is what each container measures. If output is set, each container prints that instead.
	usage                diskspace.Usage
	output               string
	execs, reads, writes int
	enqueued             []string
}

func newWorld(t *testing.T, environments int) *world {
	t.Helper()
	w := &world{t: t, usage: used(100*mebi, 10)}
	for i := range environments {
		r := v1alpha1.Release{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprint("acme-", i)}}
		r.Spec.ForProvider = v1alpha1.ReleaseParameters{Identity: v1alpha1.Identity{Tenant: "acme"}, Namespace: r.Name, Context: "platform"}
		r.Status.AtProvider.Volumes = &v1alpha1.VolumeRecord{Claims: []v1alpha1.RecordedVolume{{Name: "data", UID: "claim"}}}
		w.releases = append(w.releases, r)
	}
	w.pod = corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "db", UID: "pod"}, Spec: corev1.PodSpec{
		NodeName: "node-0",
		Volumes:  []corev1.Volume{{Name: "v", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "data"}}}},
		Containers: []corev1.Container{
			{Name: "service", VolumeMounts: []corev1.VolumeMount{{Name: "v", MountPath: "/data"}, {Name: "agent", MountPath: "/.steading/bin"}}},
		},
	}}
	w.pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "service", ContainerID: "1", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}}
	scheme, home := runtime.NewScheme(), &v1alpha1.Home{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme"}}
	w.must(v1alpha1.AddToScheme(scheme))
	home.Spec.ForProvider.Identity.Tenant = "acme"
	api := fake.NewClientBuilder().WithScheme(scheme).WithObjects(home).WithStatusSubresource(home).
		WithInterceptorFuncs(interceptor.Funcs{List: w.list, SubResourcePatch: w.patch}).Build()
	w.home = api
	uncached := interceptor.NewClient(api, interceptor.Funcs{List: w.listUncached})
	w.Monitor = &Monitor{
		Client: api, ClusterOf: func(*v1alpha1.Release) string { return "platform" }, Log: logging.NewNopLogger(),
		Connect: func(context.Context, string) (Cluster, error) {
			return Cluster{Cache: api, Reader: uncached, Exec: w.exec}, nil
		},
		Enqueue: func(name string) {
			w.mu.Lock()
			defer w.mu.Unlock()
			w.enqueued = append(w.enqueued, name)
		},
	}
	return w
}

func used(bytes, percent int64) diskspace.Usage {
	return diskspace.Usage{Bytes: bytes, FreeBytes: bytes / 100 * (100 - percent), Inodes: 1000, FreeInodes: 900}
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) list(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
	switch l := list.(type) {
	case *v1alpha1.ReleaseList:
		l.Items = slices.Clone(w.releases)
	case *corev1.PodList:
		if cached := w.pod; cached.Name != "" {
			cached.Spec = corev1.PodSpec{NodeName: cached.Spec.NodeName}
			l.Items = []corev1.Pod{cached}
		}
	case *corev1.PersistentVolumeClaimList:
		l.Items = []corev1.PersistentVolumeClaim{{ObjectMeta: metav1.ObjectMeta{Name: "data", UID: "claim"}}}
		l.Items[0].Status.Capacity = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("100Mi")}
	default:
		return c.List(ctx, list, opts...)
	}
	return nil
}

// listUncached returns the pod with its spec.
func (w *world) listUncached(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.reads++
	if pods, ok := list.(*corev1.PodList); ok {
		pods.Items = []corev1.Pod{w.pod}
	}
	return nil
}

func (w *world) patch(ctx context.Context, c client.Client, sub string, obj client.Object, p client.Patch, _ ...client.SubResourcePatchOption) error {
	w.writes++
	return c.SubResource(sub).Patch(ctx, obj, p)
}

func (w *world) exec(_ context.Context, _, _, _ string, command []string) ([]byte, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.execs++
	switch {
	case w.output != "":
		return []byte(w.output), nil
	case command[0] == "stat":
		return nil, errors.New("the image has no stat")
	default:
		return json.Marshal(volumeusage.Report{"/data": w.usage})
	}
}

// run runs rounds, and writes the faults of the enqueued Releases as their controller would. It returns the number of those writes.
func (w *world) run(rounds int) (statusWrites int) {
	w.t.Helper()
	for range rounds {
		w.must(w.tick(w.t.Context()))
		w.rounds.Wait()
		for i, r := range w.releases {
			if slices.Contains(w.enqueued, r.Name) {
				w.releases[i].Status.AtProvider.Volumes.Claims[0].Fault = w.Faults(r.Name)["claim"]
			}
		}
		statusWrites += len(w.enqueued)
		w.enqueued = nil
	}
	return statusWrites
}

func (w *world) fault() xpv2.ConditionReason {
	if f := w.releases[0].Status.AtProvider.Volumes.Claims[0].Fault; f != nil {
		return xpv2.ConditionReason(f.Reason)
	}
	return ""
}

func (w *world) disks() xpv2.Condition {
	w.t.Helper()
	home := &v1alpha1.Home{}
	w.must(w.home.Get(w.t.Context(), types.NamespacedName{Namespace: names.SystemNamespace, Name: "acme"}, home))
	return home.GetCondition(steading.ConditionVolumesHealthy)
}

func TestTheStatusIsWrittenOnlyAtThresholds(t *testing.T) {
	w := newWorld(t, 1)
	fewInodes, readOnly := used(100*mebi, 10), used(100*mebi, 10)
	fewInodes.FreeInodes = 100
	readOnly.ReadOnly = true
	for i, step := range []struct {
		usage  diskspace.Usage
		want   xpv2.ConditionReason
		writes int
	}{
		{used(100*mebi, 89), "", 0},
		{used(100*mebi, 90), steading.ReasonVolumeNearlyFull, 1},
		{used(100*mebi, 97), steading.ReasonVolumeNearlyFull, 0},
		{used(100*mebi, 100), steading.ReasonVolumeFull, 1},
		{used(100*mebi, 97), steading.ReasonVolumeFull, 0},
		{used(100*mebi, 86), steading.ReasonVolumeNearlyFull, 1},
		{used(100*mebi, 84), "", 1},
		{fewInodes, steading.ReasonVolumeOutOfInodes, 1},
		{readOnly, steading.ReasonVolumeReadOnly, 1},
	} {
		w.usage = step.usage
		if writes := w.run(3); w.fault() != step.want || writes != step.writes {
			t.Errorf("step %d: got %q after %d writes, want %q after %d", i, w.fault(), writes, step.want, step.writes)
		}
	}
}

func TestAThousandIdleEnvironmentsCauseNoWrite(t *testing.T) {
	w := newWorld(t, 1000)
	for percent := range int64(3) {
		w.usage = used(100*mebi, 10+percent)
		w.writes += w.run(1)
	}
	if w.writes != 0 || w.reads != 1000 || w.execs != 3000 {
		t.Errorf("three rounds caused %d writes, %d uncached reads and %d execs", w.writes, w.reads, w.execs)
	}
}

func TestASharedDiskIsReportedOnce(t *testing.T) {
	w := newWorld(t, 50)
	w.usage = used(1000*mebi, 92)
	releases := w.run(3)
	if c := w.disks(); releases != 0 || w.writes != 1 || c.Reason != steading.ReasonSharedDiskFailing || strings.Count(c.Message, "node-0") != 1 {
		t.Fatalf("got %+v after %d writes of the Home and %d of Releases", c, w.writes, releases)
	}
	w.surveys = nil // The provider restarts.
	if w.run(3); w.writes != 1 {
		t.Errorf("a restart caused %d writes", w.writes-1)
	}
	w.usage = used(1000*mebi, 50)
	if w.run(3); w.disks().Status != corev1.ConditionTrue || w.writes != 2 {
		t.Errorf("got %+v after %d writes", w.disks(), w.writes)
	}
}

func TestACrashedContainerReportsItsVolume(t *testing.T) {
	w := newWorld(t, 1)
	status := &w.pod.Status.ContainerStatuses[0]
	status.State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{}}
	status.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{Message: termination.FailedVolume{Path: "/data", State: termination.Full, Mebibytes: 90}.String()}
	if w.run(1); w.fault() != steading.ReasonVolumeFull || w.execs != 0 {
		t.Errorf("got %q after %d execs", w.fault(), w.execs)
	}
}

func TestAStopEndsOnlyTheReadOnlyState(t *testing.T) {
	for usage, want := range map[diskspace.Usage]xpv2.ConditionReason{used(100*mebi, 100): steading.ReasonVolumeFull, {ReadOnly: true}: ""} {
		w := newWorld(t, 1)
		w.usage = usage
		w.run(1)
		w.pod = corev1.Pod{}
		if w.run(1); w.fault() != want {
			t.Errorf("%+v: got %q, want %q", usage, w.fault(), want)
		}
	}
}

func TestAContainerWithoutTheAgentIsMeasuredWithStat(t *testing.T) {
	w := newWorld(t, 1)
	w.pod.Spec.Containers[0].VolumeMounts = w.pod.Spec.Containers[0].VolumeMounts[:1]
	if w.run(retryEvery - 1); w.execs != maxFailures {
		t.Errorf("an image without stat caused %d execs", w.execs)
	}
	w.output = "4096 25000 1000 1000 6400 6000\n"
	if w.run(1); w.fault() != steading.ReasonVolumeNearlyFull {
		t.Errorf("got %q", w.fault())
	}
}
