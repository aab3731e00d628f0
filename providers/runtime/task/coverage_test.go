package task

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
)

// dataPaths are the directories in which the generated servers keep their data.
var dataPaths = map[string]string{datastores.Postgres: "/var/lib/postgresql/data", datastores.MariaDB: "/var/lib/mysql", datastores.Redis: "/data"}

// randomStack returns up to four services that mount three volumes in random ways. Some of them are databases.
func randomStack(random *rand.Rand) v1alpha1.Stack {
	pick := func(from ...string) string { return from[random.IntN(len(from))] }
	mount := func(at string) steading.Mount {
		return steading.Mount{Path: at, Volume: pick("a", "b", "c"), SubPath: pick("", "", "x", "y")}
	}
	stack := v1alpha1.Stack{Volumes: []steading.Volume{{Name: "a"}, {Name: "b"}, {Name: "c"}}}
	for i := range 1 + random.IntN(4) {
		s := steading.Service{Name: fmt.Sprint("s", i), Image: "image:1", Command: []string{"run"}}
		if recipe := pick("", "", datastores.Postgres, datastores.MariaDB, datastores.Redis); recipe != "" {
			data := mount(dataPaths[recipe])
			if recipe != datastores.Redis && random.IntN(8) == 0 {
				data.Path = "/var/lib"
			}
			s.Mounts = []steading.Mount{data}
			s.Stores = []steading.Store{{Name: s.Name, Recipe: recipe, Volumes: []string{data.Volume}}}
		} else {
			s.Once = random.IntN(4) == 0
		}
		for j := range random.IntN(3) {
			other := mount(fmt.Sprint("/files", j))
			other.ReadOnly = random.IntN(3) == 0
			if len(s.Stores) > 0 && random.IntN(4) == 0 { // The plugin adds a volume below the database's directory to the store.
				other.Path = fmt.Sprint(datastores.TraitsOf(s.Stores[0].Recipe).Data, "/exports", j)
				s.Stores[0].Volumes = append(s.Stores[0].Volumes, other.Volume)
			}
			s.Mounts = append(s.Mounts, other)
		}
		stack.Services = append(stack.Services, s)
	}
	return stack
}

// namespaceOf returns the contents of the namespace in which a stack runs.
func namespaceOf(t *testing.T, stack v1alpha1.Stack) contents {
	t.Helper()
	values, err := stackpods.Build(stackpods.Input{Tenant: "acme", Environment: "dev", Workspace: &v1alpha1.Workspace{Stack: &stack}})
	if err != nil {
		t.Fatal(err)
	}
	in := contents{tenant: "acme", components: []component{{name: names.RuntimeContainer}}}
	for _, w := range values.Workloads {
		d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Name: w.Name, Labels: map[string]string{names.LabelService: w.Service}}}
		in.workloads = append(in.workloads, workload{Object: d, kind: "Deployment", replicas: 1, ready: 1, template: w.Spec.Template})
	}
	for _, v := range values.Stack.Volumes {
		claim := corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: v.Claim}}
		claim.Status.Capacity = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}
		in.claims = append(in.claims, claim)
	}
	for _, s := range stack.Services {
		for _, store := range s.Stores {
			store.Volumes = slices.Clone(store.Volumes)
			for i, v := range store.Volumes {
				store.Volumes[i] = names.PodVolume(v)
			}
			store.Service, store.Workload, store.Container = names.ServiceHost(s.Name), names.ServiceWorkload("acme", s.Name), names.ServiceContainer
			in.components[0].declared = append(in.components[0].declared, datastores.Store(store))
		}
	}
	return in
}

// fateOf reports how a backup saves the files that a service writes to a mount. It returns "" if the files are lost.
func fateOf(found v1alpha1.Inventory, s steading.Service, m steading.Mount) string {
	claim := names.VolumeClaim("acme", m.Volume)
	dumped := slices.ContainsFunc(found.Stores, func(store v1alpha1.FoundStore) bool { return store.Name == s.Name })
	switch {
	case slices.ContainsFunc(found.Stores, func(v v1alpha1.FoundStore) bool { return v.VolumeClaim == claim && !v.Covered }):
		return "copied"
	case dumped && m.Path == dataPaths[s.Stores[0].Recipe]:
		return "dumped"
	case slices.ContainsFunc(found.NotIncluded, func(o v1alpha1.Omission) bool { return o.Name == "volume "+claim }):
		return "listed"
	default:
		return ""
	}
}

func TestEveryWritablePathOfAStackIsSaved(t *testing.T) {
	random, fates := rand.New(rand.NewPCG(1, 2)), map[string]int{}
	for range 300 {
		stack := randomStack(random)
		found := namespaceOf(t, stack).inventory()
		for _, s := range stack.Services {
			for _, m := range slices.DeleteFunc(slices.Clone(s.Mounts), func(m steading.Mount) bool { return m.ReadOnly }) {
				fate := fateOf(found, s, m)
				if fate == "" {
					t.Fatalf("the files of %s in %s are lost\nstack: %+v\ninventory: %+v", s.Name, m.Path, stack.Services, found)
				}
				fates[fate]++
			}
			// A database that keeps running for its dump must not be copied too, and Redis must not lose the keys in its memory.
			dumped := slices.ContainsFunc(found.Stores, func(store v1alpha1.FoundStore) bool { return store.Name == s.Name })
			if len(s.Stores) > 0 && dumped != (s.Stores[0].Recipe == datastores.Redis || fateOf(found, s, s.Mounts[0]) == "dumped") {
				t.Fatalf("%s is dumped: %t\nstack: %+v\ninventory: %+v", s.Name, dumped, stack.Services, found)
			}
		}
	}
	if fates["copied"] < 100 || fates["dumped"] < 50 {
		t.Errorf("the stacks are not varied enough: %v", fates)
	}
}

func TestWhichVolumesOfAChartADumpCovers(t *testing.T) {
	pod := func(in *contents) *corev1.PodSpec { return &in.workloads[0].template.Spec }
	sidecar := func(volume string, readOnly bool) func(*contents) {
		return func(in *contents) {
			pod(in).Containers = append(pod(in).Containers, corev1.Container{Name: "side", VolumeMounts: []corev1.VolumeMount{{Name: volume, ReadOnly: readOnly}}})
		}
	}
	const dumped, files = "home a", "db home data-0 SharedVolume"
	for name, tc := range map[string]struct {
		edit func(*contents)
		want string
	}{
		"a sidecar that reads":          {sidecar("data", true), dumped},
		"a sidecar that writes":         {sidecar("data", false), files},
		"a sidecar with its own volume": {sidecar("files", false), "db home a"},
		"an init container": {func(in *contents) {
			pod(in).InitContainers = []corev1.Container{{Name: "chown", VolumeMounts: []corev1.VolumeMount{{Name: "data"}}}}
		}, dumped},
		"a client container": {func(in *contents) {
			pod(in).Containers = slices.Insert(pod(in).Containers, 0, corev1.Container{Name: "tools"})
		}, dumped},
		"a second volume outside the data directory": {func(in *contents) {
			pod(in).Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "data", MountPath: "/var/lib/postgresql"}, {Name: "files", MountPath: "/exports"}}
		}, files},
		"a CronJob": {func(in *contents) {
			in.cronJobs = make([]batchv1.CronJob, 1)
			in.cronJobs[0].Spec.JobTemplate.Spec.Template.Spec = corev1.PodSpec{
				Containers: []corev1.Container{{VolumeMounts: []corev1.VolumeMount{{Name: "v"}}}}, Volumes: []corev1.Volume{claimed("v", "data-acme-db-0")},
			}
		}, files},
		"a restore of an earlier dump": {func(in *contents) { sidecar("data", false)(in); in.restores = true }, "db home data-0 a"},
	} {
		in := environment(t, "[{name: a, recipe: postgres}]")
		in.claims = slices.Delete(in.claims, 1, 2) // Remove docker's volume.
		tc.edit(&in)
		var have []string
		found := in.inventory()
		for _, s := range found.Stores {
			if !s.Covered {
				have = append(have, s.Name)
			}
		}
		for _, o := range found.NotIncluded {
			have = append(have, o.Reason)
		}
		if strings.Join(have, " ") != tc.want {
			t.Errorf("%s: %q, want %s", name, have, tc.want)
		}
	}
}
