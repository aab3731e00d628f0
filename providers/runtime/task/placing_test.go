package task

import (
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

func mounting(name string, replicas int32, claims ...string) workload {
	w := workload{Object: &appsv1.Deployment{}, replicas: replicas}
	w.template.Labels = map[string]string{"name": name}
	w.template.Spec.Containers = []corev1.Container{{}}
	for _, claim := range claims {
		w.template.Spec.Volumes = append(w.template.Spec.Volumes, claimed(claim, claim))
	}
	return w
}

func TestAStepIsScheduledWithItsVolumes(t *testing.T) {
	e := stepJob{external: &external{
		want: v1alpha1.TaskParameters{Expected: []v1alpha1.StoreReference{{}}},
		seen: &v1alpha1.TaskObservation{Inventory: &v1alpha1.Inventory{Stores: []v1alpha1.FoundStore{{VolumeClaim: "home"}, {VolumeClaim: "data"}}}},
	}}
	down := mounting("down", 0, "home", "data")

	pod := mounting("step", 0, "data").template.Spec
	e.place(&pod, down, workloads{down, mounting("other", 0, "home")})
	if got := claimsOf(pod); pod.Affinity != nil || !slices.Equal(got, []string{"data", "home"}) {
		t.Errorf("a pod that binds a volume has %v and mounts %v, want the home with it", pod.Affinity, got)
	}

	for _, claim := range []string{"home", "data"} { // The workload of data has to start on the node that has the home.
		pod = mounting("step", 0, claim).template.Spec
		e.place(&pod, down, workloads{down, mounting("other", 1, "home")})
		if a := pod.Affinity; a == nil || a.PodAffinity.RequiredDuringSchedulingIgnoredDuringExecution[0].LabelSelector.MatchLabels["name"] != "other" {
			t.Errorf("while the home is in use, the pod for %s has %v", claim, a)
		}
	}
}

func TestAStepIsScheduledWithTheReplicaOfItsVolume(t *testing.T) {
	set := mounting("db", 3)
	set.SetName("db")
	set.templates = parse[[]corev1.PersistentVolumeClaim](t, `[{metadata: {name: data}}]`)
	pod := mounting("step", 0, "data-db-2").template.Spec
	stepJob{external: &external{}}.place(&pod, set, workloads{set})
	selector := pod.Affinity.PodAffinity.RequiredDuringSchedulingIgnoredDuringExecution[0].LabelSelector
	if selector.MatchLabels[appsv1.StatefulSetPodNameLabel] != "db-2" {
		t.Errorf("the pod is scheduled with %v", selector)
	}
}

func TestAStepDoesNotWaitForAPodWithoutANode(t *testing.T) {
	e, all := stackOf(t, "pending")
	all[0].ready = 0
	if placed, err := e.placed(t.Context(), all); err != nil || placed[0].replicas != 0 || all[0].replicas != 1 {
		t.Errorf("got %+v, %v", placed, err)
	}
}

// A step's pod must have the same SELinux level as the pod whose volumes it mounts. See bottlerocket-os/bottlerocket#2417.
func TestAStepHasTheSELinuxLevelOfItsWorkload(t *testing.T) {
	like := corev1.PodSpec{SecurityContext: &corev1.PodSecurityContext{FSGroup: new(int64(1)), SELinuxOptions: &corev1.SELinuxOptions{Level: "s0:c1,c2"}}}
	if got := stepPod(like, "unit", "order").SecurityContext; got.SELinuxOptions.Level != "s0:c1,c2" || got.FSGroup != nil {
		t.Errorf("got %v", got)
	}
}

func TestAStepWaitsForANewNodeUnlessTheEnvironmentIsPaused(t *testing.T) {
	e, config := stepJob{external: &external{want: v1alpha1.TaskParameters{Hold: &v1alpha1.Hold{}}}}, v1alpha1.ProviderConfigSpec{SchedulingPatience: "30m"}
	for replicas, want := range []time.Duration{30 * time.Minute, podStartTimeout} {
		if got := e.schedulingTimeout(config, workloads{mounting("web", int32(replicas))}); got != want {
			t.Errorf("with %d replicas before the pause: got %s, want %s", replicas, got, want)
		}
	}
}
