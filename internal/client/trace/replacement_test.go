package trace

import (
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/power"
)

func podOfRevision(service, revision string) *corev1.Pod {
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{names.LabelService: service, names.LabelRevision: revision}},
		Spec:       corev1.PodSpec{NodeName: "node", Containers: []corev1.Container{{Name: names.ServiceContainer}}},
		Status: corev1.PodStatus{
			Phase:             corev1.PodRunning,
			Conditions:        []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}},
			ContainerStatuses: []corev1.ContainerStatus{{Name: names.ServiceContainer, Ready: true, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}},
		},
	}
}

func TestThePodsEndAChangeOnlyIfTheyAreItsOnlyEffect(t *testing.T) {
	type change struct {
		before, after *steading.Environment
		first, last   *Chain
	}
	inBoth := func(edit func(services []steading.Service)) func(change) {
		return func(c change) {
			edit(c.before.Spec.Services)
			edit(c.after.Spec.Services)
		}
	}
	unready := func(pod *corev1.Pod) {
		pod.Status.Conditions[0].Status, pod.Status.ContainerStatuses[0].Ready = corev1.ConditionFalse, false
	}
	rolledBack := xpv2.Condition{Type: steading.ConditionDeployed, Status: corev1.ConditionFalse, Reason: steading.ReasonRolledBack}
	for name, tc := range map[string]struct {
		edit func(change)
		want bool
	}{
		"new arguments": {edit: func(change) {}, want: true},
		"the old pod is terminating": {want: true, edit: func(c change) {
			c.first.allPods[1].DeletionTimestamp = &metav1.Time{}
			c.last.allPods = append(c.last.allPods, c.first.allPods[1])
		}},
		"the old pod still runs":       {edit: func(c change) { c.last.allPods[1] = podOfRevision("web", "1") }},
		"the old pod was never seen":   {edit: func(c change) { c.first.allPods = c.first.allPods[:1] }},
		"the new pod is not ready":     {edit: func(c change) { unready(c.last.allPods[1]) }},
		"the new pod has crashed":      {edit: func(c change) { c.last.allPods[1].Status.ContainerStatuses[0].RestartCount = 1 }},
		"another service is not ready": {edit: func(c change) { unready(c.last.allPods[0]) }},
		"another service has no pod":   {edit: func(c change) { c.last.allPods = c.last.allPods[1:] }},
		"a second change is pending":   {edit: func(c change) { c.after.Spec.Services[0].Args = []string{"new"} }},
		"a new image":                  {edit: func(c change) { c.after.Spec.Services[1].Image = "other" }},
		"a new volume":                 {edit: func(c change) { c.after.Spec.Volumes = append(c.after.Spec.Volumes, steading.Volume{Name: "data"}) }},
		"a removed service":            {edit: func(c change) { c.after.Spec.Services = c.after.Spec.Services[1:] }},
		"no ready check":               {edit: inBoth(func(all []steading.Service) { all[1].Ready = nil })},
		"a one-off service":            {edit: inBoth(func(all []steading.Service) { all[0].Once = true })},
		"a service that follows": {edit: inBoth(func(all []steading.Service) {
			all[0].DependsOn = []steading.Dependency{{Service: "web", Restart: true}}
		})},
		"an unfinished earlier change": {edit: func(c change) { c.before.Status.ObservedGeneration = 3 }},
		"an earlier rollback":          {edit: func(c change) { c.before.Status.SetConditions(rolledBack) }},
		"a later change":               {edit: func(c change) { c.after.Generation = 6 }},
		"an unprocessed change":        {edit: func(c change) { c.last.Behind = true }},
		"a rollback":                   {edit: func(c change) { c.after.Status.SetConditions(rolledBack) }},
	} {
		before := &steading.Environment{Spec: steading.EnvironmentSpec{State: steading.StateRunning, Services: []steading.Service{
			{Name: "db", Ready: &steading.ReadyCheck{}}, {Name: "web", Ready: &steading.ReadyCheck{}},
		}}}
		before.Generation, before.Status.ObservedGeneration = 4, 4
		after := before.DeepCopy()
		before.Status.SetConditions(xpv2.Condition{Type: steading.ConditionDeployed, Status: corev1.ConditionTrue, Reason: steading.ReasonDeployed})
		after.Generation, after.Status.Phase, after.Spec.Services[1].Args = 5, steading.EnvironmentProvisioning, []string{"new"}
		after.Status.SetConditions(xpv2.Condition{Type: steading.ConditionDeployed, Status: corev1.ConditionFalse, Reason: steading.ReasonRollingOut})
		c := change{
			before: before, after: after,
			first: &Chain{Claim: after, allPods: []*corev1.Pod{podOfRevision("db", "1"), podOfRevision("web", "1")}},
			last:  &Chain{Claim: after, allPods: []*corev1.Pod{podOfRevision("db", "1"), podOfRevision("web", "2")}},
		}
		tc.edit(c)
		r := ReplacementOf(before)
		if r.Anticipate(c.first) != c.first {
			t.Errorf("%s: the change ended before a pod was replaced", name)
		}
		got := r.Anticipate(c.last)
		if ends := got.Anticipated && got.Reached(power.Change{State: steading.StateRunning}); ends != tc.want || !tc.want && got != c.last {
			t.Errorf("%s: got %+v", name, got.Summary)
		}
	}
}
