package pool

import (
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func (w *world) setTenantNetwork(text string) {
	w.t.Helper()
	w.must(w.kube.Create(w.t.Context(), &corev1.Namespace{
		ObjectMeta: metav1.ObjectMeta{Name: "tenant-acme", Annotations: map[string]string{names.AnnotationNetwork: text}},
	}))
}

func (w *world) networkPolicies() []networkingv1.NetworkPolicy {
	w.t.Helper()
	l := &networkingv1.NetworkPolicyList{}
	w.must(w.kube.List(w.t.Context(), l))
	return l.Items
}

// restrictionObjects returns the number of network policies and Deployments.
func (w *world) restrictionObjects() int {
	w.t.Helper()
	deployments := &appsv1.DeploymentList{}
	w.must(w.kube.List(w.t.Context(), deployments))
	return len(w.networkPolicies()) + len(deployments.Items)
}

func TestAPoolWithoutNetworkSettingsIsNotRestricted(t *testing.T) {
	w := newWorld(t)
	w.queue(1)
	w.poll()
	if r := w.have(1)[0].Spec.ForProvider.Config.Restriction; r != nil || w.restrictionObjects() != 0 {
		t.Errorf("the restriction is %+v, with %d objects", r, w.restrictionObjects())
	}
}

func TestATenantsDefaultIsolatesItsPools(t *testing.T) {
	w := newWorld(t)
	w.setTenantNetwork(`{"default": {"isolated": true}}`)
	w.queue(1)
	w.poll()
	if r := w.have(1)[0].Spec.ForProvider.Config.Restriction; r == nil || w.restrictionObjects() != 1 {
		t.Errorf("the restriction is %+v, with %d objects", r, w.restrictionObjects())
	}
	if rules := fmt.Sprint(w.networkPolicies()[0].Spec.Egress); !strings.Contains(rules, "127.0.0.1/32") {
		t.Errorf("the runners cannot reach their server: %s", rules)
	}
}

func TestARestrictedCacheServerAlwaysHasANetworkPolicy(t *testing.T) {
	w := newWorld(t, func(s *steading.RunnerPoolSpec) {
		s.Pod.Cache = &steading.RunnerCache{Size: resource.MustParse("1Gi")}
		s.Pod.Docker = &steading.RunnerDocker{}
		s.Pod.Template.Raw = []byte(`{"spec": {"containers": [{"name": "job", "image": "node"}]}}`)
	})
	want := func(when string, policies int) {
		t.Helper()
		w.reconcile()
		if got := len(w.networkPolicies()); got != policies {
			t.Fatalf("%s: got %d network policies, want %d", when, got, policies)
		}
	}
	w.setTenantNetwork(`{"default": {"isolated": true}, "required": true}`)
	w.poll()
	want("while the pool creates no runners", 1)

	w.edit(func(s *steading.RunnerPoolSpec) { s.Suspend = true })
	w.must(w.kube.Delete(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "tenant-acme"}}))
	want("after the restriction of a suspended pool is lifted", 1)

	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Namespace: "acme-ci", Name: "cache", Labels: map[string]string{names.LabelRunnerCache: "acme-linux", names.LabelRestricted: "acme-linux"},
	}}
	w.must(w.kube.Create(t.Context(), pod))
	w.must(w.kube.Delete(t.Context(), w.get()))
	want("while the server of a deleted pool terminates", 1)
	w.must(w.kube.Delete(t.Context(), pod))
	want("after the server has exited", 0)
	if !w.isGone() {
		t.Error("the pool still exists")
	}
}

func TestAPoolThatCannotBeRestrictedCreatesNoRunners(t *testing.T) {
	for want, tc := range map[string]struct {
		tenant string
		edit   func(*steading.RunnerPoolSpec)
	}{
		"use spec.pod without docker": {
			`{"default": {"isolated": true}, "required": true}`, func(s *steading.RunnerPoolSpec) { s.Pod.Docker = &steading.RunnerDocker{} },
		},
		"10.0.8.0/24": {`{"default": {"isolated": true}, "required": true, "limit": {}}`, func(s *steading.RunnerPoolSpec) {
			s.Network = &steading.Network{Isolated: true, Allow: []steading.Destination{{CIDR: "10.0.8.0/24"}}}
		}},
		"names the egress proxy's image": {`{"default": {"isolated": true, "egress": {}}}`, func(*steading.RunnerPoolSpec) {}},
	} {
		t.Run(want, func(t *testing.T) {
			w := newWorld(t, tc.edit)
			w.setTenantNetwork(tc.tenant)
			w.queue(1)
			w.poll()
			w.have(0)
			if status := fmt.Sprint(w.written().Status); !strings.Contains(status, want) {
				t.Errorf("the status is %s", status)
			}
		})
	}
}
