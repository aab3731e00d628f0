package acceptance

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"testing"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// zonal is the name of a class, of its node pool, and of its StorageClass, whose volumes belong to a zone. No other test's pods run on that
// pool.
const zonal = "zonal"

// zonalNode returns a node with capacity for the given number of pods. The scheduler prefers a node with capacity for one.
func zonalNode(name, zone string, pods int64) *corev1.Node {
	n := poolNode(zonal, 0)
	n.Name = name
	n.Labels[corev1.LabelHostname], n.Labels[corev1.LabelTopologyZone] = name, zone
	n.Status.Allocatable[corev1.ResourcePods] = *resource.NewQuantity(pods, resource.DecimalSI)
	if pods > 1 {
		n.Spec.Taints = append(n.Spec.Taints, corev1.Taint{Key: "second", Effect: corev1.TaintEffectPreferNoSchedule})
	}
	return n
}

func zonalVolume(name, zone string) *corev1.PersistentVolume {
	return &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: corev1.PersistentVolumeSpec{
		StorageClassName: zonal, AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Capacity:               corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("10Gi")},
		PersistentVolumeSource: corev1.PersistentVolumeSource{Local: &corev1.LocalVolumeSource{Path: "/simulated"}},
		NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
			MatchExpressions: []corev1.NodeSelectorRequirement{{Key: corev1.LabelTopologyZone, Operator: corev1.NodeSelectorOpIn, Values: []string{zone}}},
		}}}},
	}}
}

func addNodes(t *testing.T, nodes ...*corev1.Node) {
	t.Helper()
	for _, n := range nodes {
		suite.Create(t, n)
	}
	for _, n := range nodes {
		harness.Eventually(t, "node "+n.Name+" takes pods", func(ctx context.Context) error {
			err := suite.Reload(ctx, n)
			if err == nil && slices.ContainsFunc(n.Spec.Taints, func(t corev1.Taint) bool { return t.Key == corev1.TaintNodeNotReady }) {
				return fmt.Errorf("it has %v", n.Spec.Taints)
			}
			return err
		})
	}
}

// startBesideAFullNode starts an environment with three pods, the first of which is scheduled onto a node with capacity for one pod, as in
// kubernetes/autoscaler#5238. All pods must end up on the returned node, which is in the zone of the home volume.
func startBesideAFullNode(t *testing.T, tenant string) (*steading.Environment, *corev1.Node) {
	t.Helper()
	roomy := zonalNode(tenant+"-roomy", "a", 110)
	addNodes(t, zonalNode(tenant+"-tight", "a", 1), roomy, zonalNode(tenant+"-far", "b", 110))
	suite.Create(t, zonalVolume(tenant+"-a", "a"), zonalVolume(tenant+"-b", "b"), &storagev1.StorageClass{
		ObjectMeta: metav1.ObjectMeta{Name: zonal}, Provisioner: "kubernetes.io/no-provisioner", VolumeBindingMode: new(storagev1.VolumeBindingWaitForFirstConsumer),
	})
	suite.Configure(t, func(c *runtimev1.ProviderConfigSpec) {
		c.Requests.MemoryPercent = 100
		c.Classes = []runtimev1.Class{{Name: zonal, ClassSettings: runtimev1.ClassSettings{
			NodeSelector: map[string]runtimev1.LabelValue{"pool": zonal}, StorageClassName: zonal,
			Tolerations: []runtimev1.Toleration{{Key: "pool", Value: zonal, Effect: "NoSchedule"}},
		}}}
	})
	suite.NewTenant(t, tenant, steading.TenantSpec{Classes: &steading.TenantClasses{Allowed: []string{zonal}}})
	e := inClass(tenant, "shop", zonal)
	e.Annotations = map[string]string{names.AnnotationSkipFinalExport: "true"} // A change of the image would wait for a backup, which simulated pods never finish.
	for i := range 2 {
		e.Spec.Services = append(e.Spec.Services, steading.Service{Name: "db" + strconv.Itoa(i), Image: "postgres:17"})
	}
	suite.Create(t, e)
	suite.WaitFor(t, e, "ready", harness.Ready)
	wantPodsOn(t, tenant+"-shop", roomy.Name, 3)
	return e, roomy
}

func testStackFindsANodeWithRoom(t *testing.T) {
	startBesideAFullNode(t, "roomy")
	levels := map[corev1.SELinuxOptions]bool{}
	for _, pod := range podsIn(t, "roomy-shop") {
		levels[*pod.Spec.SecurityContext.SELinuxOptions] = true
		if r := pod.Spec.Containers[0].Resources; !r.Requests.Memory().Equal(*r.Limits.Memory()) {
			t.Errorf("pod %s requests %s of %s", pod.Name, r.Requests.Memory(), r.Limits.Memory())
		}
	}
	if len(levels) != 1 {
		t.Errorf("the pods share volumes, and have the levels %v", levels)
	}
}

func testStackOutlivesItsNodes(t *testing.T) {
	const namespace = "moving-shop"
	e, first := startBesideAFullNode(t, "moving")
	before := podsIn(t, namespace)
	harness.Change(t, suite, e, func(e *steading.Environment) { e.Spec.Services[0].Image = "postgres:18" })
	suite.WaitFor(t, e, "changed", harness.Ready)
	kept := slices.DeleteFunc(wantPodsOn(t, namespace, first.Name, 3), func(p corev1.Pod) bool {
		return !slices.ContainsFunc(before, func(b corev1.Pod) bool { return b.UID == p.UID })
	})
	if len(kept) < 2 {
		t.Errorf("a change of one service after a move has restarted %d pods", 3-len(kept))
	}

	second := zonalNode("moving-second", "a", 110)
	addNodes(t, second)
	drainSlowly(t, first, namespace)
	wantPodsOn(t, namespace, second.Name, 3)
	suite.WaitFor(t, e, "ready after the drain", harness.Ready)

	suite.Delete(t, second)
	for _, pod := range podsIn(t, namespace) { // The controller manager would do this too, but a minute later.
		if err := suite.Admin.Delete(t.Context(), &pod, client.GracePeriodSeconds(0)); client.IgnoreNotFound(err) != nil {
			t.Fatal(err)
		}
	}
	waitSays(t, e, "no node that can mount their volumes has room for")
	harness.Change(t, suite, first, func(n *corev1.Node) { n.Spec.Unschedulable = false })
	wantPodsOn(t, namespace, first.Name, 3)
	suite.WaitFor(t, e, "ready after the loss", harness.Ready)

	setState(t, e, steading.StateStopped)
	setState(t, e, steading.StateRunning)
	wantPodsOn(t, namespace, first.Name, 3)
}

// drainSlowly lets a node's pods terminate only after the scheduler has rejected their replacements, as in kubernetes/kubernetes#141354.
func drainSlowly(t *testing.T, n *corev1.Node, namespace string) {
	t.Helper()
	harness.Change(t, suite, n, func(n *corev1.Node) { n.Spec.Unschedulable = true })
	old := podsIn(t, namespace)
	for i := range old {
		harness.Change(t, suite, &old[i], func(p *corev1.Pod) { p.Finalizers = []string{"example.com/slow"} })
		suite.Delete(t, &old[i])
	}
	harness.Eventually(t, "the successors are refused", func(context.Context) error {
		refused := slices.DeleteFunc(podsIn(t, namespace), func(p corev1.Pod) bool {
			return !slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool { return c.Reason == corev1.PodReasonUnschedulable })
		})
		if len(refused) < len(old) {
			return fmt.Errorf("%d of them are", len(refused))
		}
		return nil
	})
	for i := range old {
		harness.Change(t, suite, &old[i], func(p *corev1.Pod) { p.Finalizers = nil })
	}
}
