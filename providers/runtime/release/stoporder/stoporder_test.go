package stoporder

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A node simulates one pod for each service. A pod that is scaled down terminates after a second, unless it is stuck.
type node struct {
	client.Client
	services []steading.Service
	stuck    string
	began    time.Time
	scaled   map[string]time.Time
	log      []string
}

func (n *node) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	pods, _ := list.(*corev1.PodList)
	for _, s := range n.services {
		pod := corev1.Pod{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{names.LabelService: s.Name}}}
		since, scaled := n.scaled[s.Name]
		if scaled {
			pod.DeletionTimestamp = new(metav1.NewTime(since.Add(10 * time.Second)))
		}
		if !scaled || time.Since(since) < time.Second || s.Name == n.stuck {
			pod.Status.ContainerStatuses = []corev1.ContainerStatus{{State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}}
		}
		pods.Items = append(pods.Items, pod)
	}
	return nil
}

func (n *node) Patch(_ context.Context, d client.Object, _ client.Patch, _ ...client.PatchOption) error {
	name := strings.TrimPrefix(d.GetName(), names.ServiceWorkload("acme", ""))
	n.scaled[name] = time.Now()
	n.note(name)
	return nil
}

func (n *node) note(what string) {
	n.log = append(n.log, what+" "+time.Since(n.began).Truncate(time.Second).String())
}

func service(name string, needs ...string) steading.Service {
	s := steading.Service{Name: name, Once: name == "migrate"}
	for _, other := range needs {
		s.DependsOn = append(s.DependsOn, steading.Dependency{Service: other})
	}
	return s
}

func TestAServiceStopsAfterThoseThatDependOnIt(t *testing.T) {
	for name, tc := range map[string]struct {
		services []steading.Service
		stuck    string
		want     []string
	}{
		"Independent": {services: []steading.Service{service("a"), service("b")}, want: []string{"the rest 0s"}},
		"Chain": {
			services: []steading.Service{service("db"), service("app", "db"), service("proxy", "app"), service("mail")},
			want:     []string{"proxy 0s", "mail 0s", "app 1s", "the rest 2s"},
		},
		"OneOffServiceInBetween": {
			services: []steading.Service{service("db"), service("migrate", "db"), service("web", "migrate")},
			want:     []string{"migrate 0s", "web 0s", "the rest 1s"},
		},
		"LostNode": {services: []steading.Service{service("db"), service("web", "db")}, stuck: "web", want: []string{"web 0s", "the rest 15s"}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				n := &node{services: tc.services, stuck: tc.stuck, began: time.Now(), scaled: map[string]time.Time{}}
				p := v1alpha1.ReleaseParameters{
					Identity: v1alpha1.Identity{Tenant: "acme"}, Power: steading.PowerStopped,
					Workspace: &v1alpha1.Workspace{Stack: &v1alpha1.Stack{Services: tc.services, Alone: true}},
				}
				if err := (Stack{Release: p, Cache: n, Deployer: n}).Stop(t.Context()); err != nil {
					t.Fatal(err)
				}
				n.note("the rest")
				if !slices.Equal(n.log, tc.want) || Required(p) != (len(tc.want) > 1) {
					t.Errorf("stopped %q, want %q; the order matters: %t", n.log, tc.want, Required(p))
				}
			})
		})
	}
}
