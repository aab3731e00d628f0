package colocate

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/test/harness/slow"
)

func (w *world) want(after time.Duration, placed string, moves int, problem string) {
	w.t.Helper()
	w.run(after)
	if got, says := w.describe("shop"), w.problems["shop"]; got != placed || w.moves != moves || !strings.Contains(says, problem) {
		w.t.Fatalf("got %s after %d moves, saying %q; want %s after %d, saying %q", got, w.moves, says, placed, moves, problem)
	}
}

// A single move must exclude all nodes that are too full for the stack. See kubernetes/autoscaler#5238.
func TestASingleMoveExcludesAllNearlyFullNodes(t *testing.T) {
	w := newWorld(t)
	for i := range 5 {
		w.addNode(strconv.Itoa(i), "a", 2)
	}
	w.addNode("elsewhere", "b", 4)
	w.addNode("empty", "a", 9)
	w.addServices("shop", 3)
	w.want(time.Minute, `3 of 3 on "empty"`, 1, "")

	plan, err := Stopped(t.Context(), w, v1alpha1.ReleaseParameters{Namespace: "shop"})
	if err == nil {
		err = w.gatherer.Apply(t.Context(), w, plan, w.now)
	}
	if err != nil || w.deployments[0].Spec.Template.Spec.Affinity.NodeAffinity != nil {
		t.Errorf("a stopped stack still avoids nodes: %v", err)
	}
}

// After a drain, a stack must be scheduled again soon, although the scheduler delays its retry. See kubernetes/kubernetes#141354.
func TestAStackIsRescheduledSoonAfterADrain(t *testing.T) {
	w := newWorld(t)
	first := w.addNode("first", "a", 3)
	w.addNode("second", "a", 4)
	w.addServices("shop", 3)
	w.want(time.Minute, `3 of 3 on "first"`, 0, "")
	w.drain(first)
	w.want(30*time.Second, `3 of 3 on "second"`, 1, "")
}

func TestAStartingStackMovesSoThatAnAutoscalerCanAddANode(t *testing.T) {
	w := newWorld(t)
	w.addNode("only", "a", 4)
	w.fill("only", 2)
	w.addServices("shop", 3)
	w.want(time.Hour, `0 of 3 on ""`, 1, "no node that can mount their volumes has room for 3 pods")
	w.empty("only")
	w.want(time.Minute, `3 of 3 on "only"`, 2, "")
}

func TestAStackInUseMovesOnlyToANodeWithRoom(t *testing.T) {
	w := newWorld(t)
	w.addNode("first", "a", 4)
	w.fill("first", 2)
	w.addServices("shop", 2)
	w.run(time.Minute)
	w.addServices("shop", 1)
	w.want(time.Hour, `2 of 3 on "first"`, 0, "has room for 3 pods")
	w.addNode("second", "a", 4)
	w.want(time.Minute, `3 of 3 on "second"`, 1, "")
}

func TestDiskPressureIsNotReportedAsMissingCapacity(t *testing.T) {
	w := newWorld(t)
	only := w.addNode("only", "a", 2)
	w.addServices("shop", 2)
	w.run(time.Minute)
	only.Spec.Taints = []corev1.Taint{{Key: corev1.TaintNodeDiskPressure, Effect: corev1.TaintEffectNoSchedule}}
	w.addServices("shop", 1)
	w.want(time.Hour, `2 of 3 on "only"`, 0, "is low on disk space")
}

func TestAStackIsNotMovedIfNoNodeWouldBeAdded(t *testing.T) {
	for name, prepare := range map[string]func(*world){
		"TooSmall": func(w *world) { w.addNode("only", "a", 2) },
		"Karpenter": func(w *world) {
			w.addNode("only", "a", 4).Labels["karpenter.sh/nodepool"] = "default"
			w.fill("only", 2)
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			prepare(w)
			w.addServices("shop", 3)
			w.want(time.Hour, `2 of 3 on "only"`, 0, "has room")
		})
	}
}

func TestAHiddenSchedulerLimitCausesFewMoves(t *testing.T) {
	w := newWorld(t)
	w.addNode("first", "a", 9)
	w.addNode("second", "a", 9)
	w.hidden["first"], w.hidden["second"] = 8, 7
	w.addServices("shop", 3)
	w.run(time.Hour)
	if w.moves > 9 {
		t.Errorf("%d moves in an hour", w.moves)
	}
	w.addNode("third", "a", 9)
	w.run(maxMoveDelay + time.Minute)
	if got := w.describe("shop"); got != `3 of 3 on "third"` {
		t.Error(got)
	}
}

func TestPodsOfALostNodeAreReportedAndNotDeleted(t *testing.T) {
	w := newWorld(t)
	first := w.addNode("first", "a", 3)
	w.addNode("second", "a", 4)
	w.addServices("shop", 3)
	w.run(time.Minute)
	w.drain(first)
	for _, d := range w.deployments {
		w.recreate(d)
	}
	for _, p := range w.podsWhere(func(p *corev1.Pod) bool { return p.Spec.NodeName == "" }) {
		w.schedule(p)
	}
	w.now = w.now.Add(5 * time.Minute)
	w.reconcile("shop")
	w.want(0, `0 of 3 on ""`, 0, "out-of-service")
	w.lose(first)
	w.want(time.Minute, `3 of 3 on "second"`, 1, "")
}

func TestRoomIsCountedAsTheSchedulerDoes(t *testing.T) {
	memory := func(amount string) corev1.ResourceList {
		return corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(amount), corev1.ResourcePods: resource.MustParse("1")}
	}
	pod := corev1.Pod{Spec: corev1.PodSpec{
		Containers: []corev1.Container{{Resources: corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("1Gi")}}}},
		Overhead:   corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("512Mi")},
	}}
	n := &node{allocatable: sum(memory("2Gi"), memory("1Gi"), memory("1Gi"))}
	if need := requestsOf(pod, pod); !n.holds(need, memory("1Gi")) || n.holds(need, memory("1025Mi")) || describe(need) != "3Gi memory, 2 pods" {
		t.Errorf("the stack needs %s", describe(need))
	}
	n.spec.Taints = []corev1.Taint{{Key: "pool", Effect: corev1.TaintEffectNoSchedule}}
	tolerant := *pod.DeepCopy()
	tolerant.Spec.Tolerations = []corev1.Toleration{{Key: "pool"}}
	if n.suits(pod, nil) || !n.suits(tolerant, nil) {
		t.Error("the taint is not heeded")
	}
}

func TestEveryStackBecomesReadyOrReportsTheCause(t *testing.T) {
	slow.Test(t)
	var ready, waiting int
	for seed := range uint64(40) {
		w, random := newWorld(t), rand.New(rand.NewPCG(seed, 0))
		for step := range 25 {
			w.disturb(random, strconv.Itoa(step))
			w.run(time.Duration(random.IntN(12)) * tick)
		}
		w.run(maxMoveDelay + 5*time.Minute)
		for _, namespace := range slices.Sorted(maps.Keys(w.problems)) {
			node, pods, services := w.placed(namespace)
			if pods == services {
				ready++
				continue
			}
			waiting++
			fits := slices.IndexFunc(w.nodes, func(n *corev1.Node) bool {
				return w.room(n, namespace) >= services || n.Name == node && w.room(n, namespace) >= services-pods
			})
			if fits >= 0 || !strings.Contains(w.problems[namespace], "has room for "+strconv.Itoa(services)+" pods") {
				t.Errorf("seed %d: stack %s has %s and says %q; the node with room has index %d", seed, namespace, w.describe(namespace), w.problems[namespace], fits)
			}
		}
	}
	if ready < 20 || waiting < 20 {
		t.Errorf("%d stacks are ready and %d wait, so this shows little", ready, waiting)
	}
}

func (w *world) disturb(random *rand.Rand, name string) {
	kind := random.IntN(9)
	if kind < 2 || len(w.nodes) == 0 {
		w.addNode(name, strconv.Itoa(random.IntN(2)), 3+random.IntN(6))
		return
	}
	switch n := w.nodes[random.IntN(len(w.nodes))]; kind {
	case 2:
		w.fill(n.Name, max(0, w.room(n, "other")-random.IntN(3)))
	case 3:
		w.empty(n.Name)
		n.Spec.Unschedulable = false
	case 4:
		w.drain(n)
	case 5:
		w.lose(n)
	default:
		w.addServices("stack-"+strconv.Itoa(random.IntN(5)), 1+random.IntN(3))
	}
}

func TestAStackDoesNotMoveForAPodThatWaitedForItsPreviousPod(t *testing.T) {
	w := newWorld(t)
	w.addNode("first", "a", 4)
	w.addNode("second", "a", 5)
	w.addServices("shop", 3)
	w.run(time.Minute)

	// The previous pod has just exited, and the scheduler has not retried yet.
	w.pods[0].Spec.NodeName = ""
	w.pods[0].Status.Conditions = []corev1.PodCondition{{
		Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable,
		Message: notTogether + ", 1 node(s) didn't match pod anti-affinity rules",
	}}
	w.reconcile("shop")
	w.want(time.Minute, `3 of 3 on "first"`, 0, "")
}

// Regression test for hetznercloud/csi-driver#197.
func TestANodeAtItsVolumeLimitCountsAsFull(t *testing.T) {
	for name, c := range map[string]struct {
		relieve func(*world)
		want    string
	}{
		"NodeAdded":       {func(w *world) { w.addNode("added", "a", 110) }, `3 of 3 on "added"`},
		"VolumesReleased": {func(w *world) { w.empty("first") }, `3 of 3 on "first"`},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.maxVolumes = 16
			w.addNode("first", "a", 110)
			w.fill("first", 14)
			w.addServices("shop", 3)
			w.want(time.Hour, `0 of 3 on ""`, 1, "no node can attach all of their volumes")
			c.relieve(w)
			w.run(time.Minute)
			if got := w.describe("shop"); got != c.want {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}

func TestAStackWithMoreVolumesThanAnEmptyNodeAttachesIsNotMoved(t *testing.T) {
	w := newWorld(t)
	w.maxVolumes = 2
	w.addNode("only", "a", 110)
	w.addServices("shop", 3)
	w.want(time.Hour, `2 of 3 on "only"`, 0, "use fewer volumes")
}
