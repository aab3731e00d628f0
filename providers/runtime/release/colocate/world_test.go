package colocate

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

const (
	tick        = 5 * time.Second
	notTogether = "1 node(s) didn't match pod affinity rules"
)

// A world simulates Kubernetes: Deployments that recreate their pods, volumes that stay in the zone of their first pod, and a scheduler
// that picks the fullest node and has the bug kubernetes/kubernetes#141354. test/scenarios/acceptance uses the real scheduler.
type world struct {
	client.Client
	t        *testing.T
	now      time.Time
	gatherer Colocator

	nodes       []*corev1.Node
	deployments []*appsv1.Deployment
	pods        []*corev1.Pod
	// zones, problems and served are keyed by namespace.
	zones, problems map[string]string
	served          map[string]bool
	// hidden lowers a node's pod capacity in a way that only the scheduler can see.
	hidden      map[string]int
	made, moves int
	// maxVolumes is the number of volumes that each node can attach, counting one for each pod. Zero means no limit.
	maxVolumes int
}

func newWorld(t *testing.T) *world {
	return &world{
		t: t, now: time.Unix(1e9, 0), zones: map[string]string{}, problems: map[string]string{}, served: map[string]bool{}, hidden: map[string]int{},
	}
}

func (w *world) addNode(name, zone string, pods int) *corev1.Node {
	n := &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{corev1.LabelHostname: name + ".host", corev1.LabelTopologyZone: zone}},
		Status:     corev1.NodeStatus{Allocatable: corev1.ResourceList{corev1.ResourcePods: *resource.NewQuantity(int64(pods), resource.DecimalSI)}},
	}
	w.nodes = append(w.nodes, n)
	return n
}

// fill runs unrelated pods on a node.
func (w *world) fill(node string, pods int) {
	for range pods {
		w.made++
		own := corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: strconv.Itoa(w.made)}}
		w.pods = append(w.pods, &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: "other", Name: strconv.Itoa(w.made)},
			Spec:       corev1.PodSpec{NodeName: node, Volumes: []corev1.Volume{{VolumeSource: own}}},
		})
	}
}

func (w *world) empty(node string) {
	w.pods = slices.DeleteFunc(w.pods, func(p *corev1.Pod) bool { return p.Namespace == "other" && p.Spec.NodeName == node })
}

func (w *world) addServices(namespace string, n int) {
	for range n {
		w.made++
		w.deployments = append(w.deployments, &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: strconv.Itoa(w.made)}})
	}
	w.problems[namespace] = ""
}

func (w *world) drain(n *corev1.Node) {
	n.Spec.Unschedulable = true
	w.empty(n.Name)
	for _, p := range w.pods {
		if p.Spec.NodeName == n.Name {
			w.end(p)
		}
	}
}

func (w *world) lose(n *corev1.Node) {
	w.nodes = slices.DeleteFunc(w.nodes, func(o *corev1.Node) bool { return o == n })
	w.pods = slices.DeleteFunc(w.pods, func(p *corev1.Pod) bool { return p.Spec.NodeName == n.Name })
}

func (w *world) end(p *corev1.Pod) {
	if p.DeletionTimestamp == nil {
		p.DeletionTimestamp = new(metav1.NewTime(w.now.Add(2 * tick)))
	}
}

func (w *world) podsWhere(match func(*corev1.Pod) bool) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(w.pods), func(p *corev1.Pod) bool { return !match(p) })
}

func (w *world) run(d time.Duration) {
	w.t.Helper()
	for end := w.now.Add(d); w.now.Before(end); w.now = w.now.Add(tick) {
		w.pods = w.podsWhere(func(p *corev1.Pod) bool {
			return p.DeletionTimestamp == nil || p.Spec.NodeName != "" && p.DeletionTimestamp.After(w.now)
		})
		for _, d := range w.deployments {
			w.recreate(d)
		}
		for _, p := range w.podsWhere(func(p *corev1.Pod) bool { return p.Spec.NodeName == "" && p.DeletionTimestamp == nil }) {
			w.schedule(p)
		}
		for _, namespace := range slices.Sorted(maps.Keys(w.problems)) {
			w.reconcile(namespace)
		}
	}
}

func (w *world) recreate(d *appsv1.Deployment) {
	version, lacks := d.Spec.Template.Annotations[annotationMoved], true
	for _, p := range w.podsWhere(func(p *corev1.Pod) bool { return p.GenerateName == d.Name }) {
		old := p.Annotations[annotationMoved] != version
		if old {
			w.end(p)
		}
		lacks = lacks && !old && p.DeletionTimestamp != nil
	}
	if !lacks {
		return
	}
	w.made++
	home := corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "home"}}
	w.pods = append(w.pods, &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: d.Namespace, Name: strconv.Itoa(w.made), GenerateName: d.Name, Annotations: map[string]string{annotationMoved: version},
			OwnerReferences: []metav1.OwnerReference{{Kind: "ReplicaSet", Controller: new(true)}},
		},
		Spec: corev1.PodSpec{Affinity: d.Spec.Template.Spec.Affinity.DeepCopy(), Volumes: []corev1.Volume{{VolumeSource: home}}},
	})
}

// room returns how many more pods of a namespace a node can accept.
func (w *world) room(n *corev1.Node, namespace string) int {
	if zone := w.zones[namespace]; n.Spec.Unschedulable || zone != "" && zone != n.Labels[corev1.LabelTopologyZone] {
		return 0
	}
	return int(n.Status.Allocatable.Pods().Value()) - w.hidden[n.Name] - len(w.podsWhere(func(p *corev1.Pod) bool { return p.Spec.NodeName == n.Name }))
}

func (w *world) schedule(p *corev1.Pod) {
	mates := w.podsWhere(func(o *corev1.Pod) bool { return o.Namespace == p.Namespace && o.Spec.NodeName != "" })
	refused := condition(*p, corev1.PodScheduled)
	if refused.Message == notTogether && len(mates) == 0 {
		return // As in the real scheduler, the termination of other pods does not requeue the pod.
	}
	avoided := (&stack{deployments: []appsv1.Deployment{{Spec: appsv1.DeploymentSpec{Template: corev1.PodTemplateSpec{Spec: p.Spec}}}}}).avoided()
	var best *corev1.Node
	why := "no room"
	for _, n := range w.nodes {
		switch room := w.room(n, p.Namespace); {
		case room <= 0, slices.Contains(avoided, n.Labels[corev1.LabelHostname]):
		case w.maxVolumes > 0 && len(w.podsWhere(func(o *corev1.Pod) bool { return o.Spec.NodeName == n.Name })) >= w.maxVolumes:
			why = "1 node(s) exceed max volume count"
		case len(mates) > 0 && mates[0].Spec.NodeName != n.Name:
			why = notTogether
		case best == nil || room < w.room(best, p.Namespace):
			best = n
		}
	}
	if best != nil {
		p.Spec.NodeName, w.zones[p.Namespace] = best.Name, best.Labels[corev1.LabelTopologyZone]
		p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(w.now)}}
		return
	}
	if refused.Reason == "" {
		refused = corev1.PodCondition{Type: corev1.PodScheduled, Reason: corev1.PodReasonUnschedulable, LastTransitionTime: metav1.NewTime(w.now)}
	}
	refused.Message = why
	p.Status.Conditions = []corev1.PodCondition{refused}
}

// placed returns the node of a stack, the number of the stack's pods on that node, and the stack's number of services.
func (w *world) placed(namespace string) (node string, pods, services int) {
	for _, p := range w.podsWhere(func(p *corev1.Pod) bool {
		return p.Namespace == namespace && p.Spec.NodeName != "" && p.DeletionTimestamp == nil
	}) {
		node = p.Spec.NodeName
		pods++
	}
	return node, pods, len(slices.DeleteFunc(slices.Clone(w.deployments), func(d *appsv1.Deployment) bool { return d.Namespace != namespace }))
}

func (w *world) reconcile(namespace string) {
	w.t.Helper()
	if _, pods, services := w.placed(namespace); pods == services {
		w.served[namespace], w.problems[namespace] = true, ""
		w.gatherer.Forget(namespace)
		return
	}
	plan, err := w.gatherer.Observe(w.t.Context(), Cluster{w, w}, v1alpha1.ReleaseParameters{Namespace: namespace}, w.served[namespace], w.now)
	if err == nil && plan.Changes() {
		err = w.gatherer.Apply(w.t.Context(), w, plan, w.now)
		w.moves++
	}
	if err != nil {
		w.t.Fatal(err)
	}
	w.problems[namespace] = plan.Problem
}

func (w *world) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	namespace := (&client.ListOptions{}).ApplyOptions(options).Namespace
	switch l := list.(type) {
	case *corev1.NodeList:
		l.Items = in(w.nodes, namespace)
	case *corev1.PodList:
		l.Items = in(w.pods, namespace)
	case *appsv1.DeploymentList:
		l.Items = in(w.deployments, namespace)
	}
	return nil
}

func in[T any, P interface {
	*T
	client.Object
}](all []P, namespace string) (found []T) {
	for _, o := range all {
		if namespace == "" || o.GetNamespace() == namespace {
			found = append(found, *o)
		}
	}
	return found
}

// Get names each volume after its zone.
func (w *world) Get(_ context.Context, key client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
	switch o := obj.(type) {
	case *corev1.PersistentVolumeClaim:
		o.Spec.VolumeName = w.zones[key.Namespace]
	case *corev1.PersistentVolume:
		o.Spec.NodeAffinity = &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
			MatchExpressions: []corev1.NodeSelectorRequirement{{Key: corev1.LabelTopologyZone, Operator: corev1.NodeSelectorOpIn, Values: []string{key.Name}}},
		}}}}
	}
	return nil
}

func (w *world) Patch(_ context.Context, obj client.Object, patch client.Patch, _ ...client.PatchOption) error {
	raw, err := patch.Data(obj)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(w.deployments, func(d *appsv1.Deployment) bool { return d.Name == obj.GetName() })
	return json.Unmarshal(raw, w.deployments[i])
}

func (w *world) describe(namespace string) string {
	node, pods, services := w.placed(namespace)
	return fmt.Sprintf("%d of %d on %q", pods, services, node)
}
