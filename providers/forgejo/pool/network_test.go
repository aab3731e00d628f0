package pool

import (
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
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

// restrictionObjects returns the number of network policies and Deployments.
func (w *world) restrictionObjects() int {
	w.t.Helper()
	policies, deployments := &networkingv1.NetworkPolicyList{}, &appsv1.DeploymentList{}
	w.must(w.kube.List(w.t.Context(), policies))
	w.must(w.kube.List(w.t.Context(), deployments))
	return len(policies.Items) + len(deployments.Items)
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
