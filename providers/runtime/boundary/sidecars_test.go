package boundary

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

func limited(name, cpu, memory string) corev1.Container {
	return corev1.Container{Name: name, Resources: corev1.ResourceRequirements{Limits: corev1.ResourceList{
		corev1.ResourceCPU: resource.MustParse(cpu), corev1.ResourceMemory: resource.MustParse(memory),
	}}}
}

func quotaRefusal(requested string) string {
	return `pods "p" is forbidden: exceeded quota: steading-quota, requested: ` + requested + ", used: limits.cpu=0, limited: limits.cpu=8"
}

// runtimeSet returns the ReplicaSet of a runtime that uses the environment's whole size.
func runtimeSet(refusal string) *appsv1.ReplicaSet {
	rs := &appsv1.ReplicaSet{ObjectMeta: at("acme-devops-1")}
	rs.UID, rs.Labels = "set", map[string]string{labelInstance: names.Release("acme")}
	rs.Spec.Template.Spec.Containers = []corev1.Container{limited(names.RuntimeContainer, "8", "20Gi")}
	if refusal != "" {
		rs.Status.Conditions = []appsv1.ReplicaSetCondition{{Type: appsv1.ReplicaSetReplicaFailure, Status: corev1.ConditionTrue, Message: refusal}}
	}
	return rs
}

func podOf(rs *appsv1.ReplicaSet, injected ...corev1.Container) *corev1.Pod {
	pod := &corev1.Pod{ObjectMeta: at(rs.Name + "-a"), Status: corev1.PodStatus{Phase: corev1.PodRunning}}
	pod.Labels, pod.OwnerReferences = rs.Labels, []metav1.OwnerReference{{UID: rs.UID, Controller: new(true)}}
	pod.Spec.Containers = append(pod.Spec.Containers, injected...)
	pod.Spec.Containers = append(pod.Spec.Containers, rs.Spec.Template.Spec.Containers...)
	for _, c := range pod.Spec.Containers {
		pod.Status.ContainerStatuses = append(pod.Status.ContainerStatuses, corev1.ContainerStatus{Name: c.Name})
	}
	return pod
}

// The quota must leave room for sidecars that the cluster injects. See CrunchyData/postgres-operator#2945.
func TestTheQuotaHasRoomForInjectedSidecars(t *testing.T) {
	plain, ofChart := runtimeSet(""), runtimeSet("")
	ofChart.Spec.Template.Spec.Containers = append(ofChart.Spec.Template.Spec.Containers, limited("proxy", "2", "1Gi"))
	for name, tc := range map[string]struct {
		objs        []client.Object
		known       *v1alpha1.Sidecars
		task        string
		quota, says string
	}{
		"none":               {objs: []client.Object{plain, podOf(plain)}, quota: "8 20Gi"},
		"the quota is full":  {objs: []client.Object{runtimeSet(quotaRefusal("limits.cpu=8"))}, quota: "8 20Gi"},
		"a chart's own":      {objs: []client.Object{ofChart, podOf(ofChart)}, quota: "8 20Gi"},
		"a refused runtime":  {objs: []client.Object{runtimeSet(quotaRefusal("limits.cpu=8050m,limits.memory=21Gi"))}, quota: "8100m 22Gi", says: "adds a container to each pod, with 50m CPU and 1Gi"},
		"a running pod":      {objs: []client.Object{plain, podOf(plain, limited("proxy", "2", "1Gi"))}, quota: "12 22Gi", says: "adds container proxy to each pod"},
		"too large":          {objs: []client.Object{plain, podOf(plain, limited("proxy", "100", "1Gi"))}, quota: "16 22Gi", says: "allows only 4 CPU and 4Gi memory for sidecars, so ask the operator"},
		"a refused step":     {objs: []client.Object{plain, podOf(plain)}, task: quotaRefusal("limits.cpu=1050m"), quota: "9150m 21Gi", says: "50m CPU"},
		"while it's stopped": {objs: []client.Object{plain}, known: &v1alpha1.Sidecars{CPU: resource.MustParse("1")}, quota: "10 20Gi"},
		"the mesh is gone":   {objs: []client.Object{plain, podOf(plain)}, known: &v1alpha1.Sidecars{CPU: resource.MustParse("1")}, quota: "8 20Gi"},
	} {
		t.Run(name, func(t *testing.T) {
			objs := []client.Object{claim(), standing(), &appsv1.Deployment{ObjectMeta: at("acme-devops")}}
			for _, obj := range tc.objs {
				objs = append(objs, copyOf(t, obj))
			}
			w, b := newWorld(t, nil, objs...), boundary()
			b.Status.Sidecars, w.e.hasTask, w.e.taskMessage = tc.known, tc.task != "", tc.task
			converge(t, w, b)
			q := &corev1.ResourceQuota{}
			must(t, w.Get(t.Context(), client.ObjectKey{Namespace: "acme-dev", Name: names.Quota}, q))
			cpu, memory := q.Spec.Hard[corev1.ResourceLimitsCPU], q.Spec.Hard[corev1.ResourceLimitsMemory]
			if got := cpu.String() + " " + memory.String(); got != tc.quota {
				t.Errorf("the quota has %s, want %s", got, tc.quota)
			}
			if tc.task == "" && b.Status.AtProvider.Quota == nil {
				t.Error("the caps do not count as enforced")
			}
			var said []string
			for len(w.events.Events) > 0 {
				said = append(said, <-w.events.Events)
			}
			if len(said) != min(1, len(tc.says)) || !strings.Contains(strings.Join(said, ""), tc.says) {
				t.Errorf("the claim's events are %q, want %q", said, tc.says)
			}
		})
	}
}
