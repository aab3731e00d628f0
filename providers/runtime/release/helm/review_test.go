package helm

import (
	"errors"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

const rbac = "{apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: a}, kind: "

func allReasonsAtOnce(t *testing.T, s site) {
	err := s.Deploy(t.Context(), of("1", server,
		rbac+"ClusterRole}", rbac+"ClusterRoleBinding}",
		rbac+"Role, rules: [{apiGroups: [''], resources: [pods], verbs: [get, create, delete]}]}",
		rbac+"RoleBinding, roleRef: {kind: ClusterRole, name: 'system:node'}}",
		"{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: a}}",
		"{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {type: LoadBalancer}}",
		jobWith("tune", "helm.sh/hook: pre-install", "initContainers: [{name: sysctl, securityContext: {privileged: true}}]"),
	))
	wantError(t, err,
		`rbac.namespaced or rbac.create, in subcharts too (also applies to ClusterRoleBinding "a")`, "may not grant (create, delete pods)", "for ClusterRole system:node",
		`DaemonSet "a", a kind that an environment's charts may not create`, `"service.type: ClusterIP", and list the component in spec.expose.services`, `container "sysctl"`)
	if !errors.As(err, new(*RefusedError)) || s.exists(t, server) {
		t.Errorf("got %v, want a refusal before anything is made", err)
	}
}

func typicalChartIsDeployed(t *testing.T, s site) {
	s.memory = new(resource.MustParse("2Gi"))
	must(t, s.Deploy(t.Context(), of("1", server,
		rbac+`Role, rules: [{apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update]},
{apiGroups: ['', events.k8s.io], resources: [events], verbs: [create, patch]},
{apiGroups: [''], resources: [pods, pods/log, endpoints, configmaps], verbs: [get, list, watch]}]}`,
		rbac+"RoleBinding, roleRef: {kind: Role, name: a}, subjects: [{kind: ServiceAccount, name: default}]}",
		fixture.Monitor,
	)))
	d, err := s.admin.AppsV1().Deployments(s.namespace).Get(t.Context(), "server", metav1.GetOptions{})
	must(t, err)
	if r := d.Spec.Template.Spec.Containers[0].Resources; r.Limits.Memory().String() != "2Gi" || r.Requests.Memory().String() != "128Mi" {
		t.Errorf("got %v, want the default as the limit and a small request", r)
	}
}
