package colocate

import (
	"cmp"
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/labels"
	requests "k8s.io/component-helpers/resource"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/component-helpers/storage/volume"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const pageSize = 200

// A survey is a snapshot of a cluster's nodes and of one stack's volumes.
type survey struct {
	// nodes holds the cluster's nodes, keyed by name.
	nodes map[string]*node
	// volumes are the stack's volumes that have a node affinity.
	volumes []corev1.PersistentVolume
}

type node struct {
	labels      map[string]string
	spec        corev1.NodeSpec
	allocatable corev1.ResourceList
	// taken is the sum of the requests of pods outside the stack.
	taken corev1.ResourceList
	// claims are the PersistentVolumeClaims of those pods. atVolumeLimit is true if the node cannot attach the stack's volumes too.
	claims        []string
	atVolumeLimit bool
}

func (n *node) hostname() string { return n.labels[corev1.LabelHostname] }

// ofKarpenter reports whether Karpenter manages the node. Karpenter ignores every pod with a node affinity on hostnames
// (kubernetes-sigs/karpenter#3214).
func (n *node) ofKarpenter() bool { return n.labels["karpenter.sh/nodepool"] != "" }

// suits reports whether the pod could run on the node if the node were empty.
func (n *node) suits(pod corev1.Pod, volumes []corev1.PersistentVolume) bool {
	keepsOff := func(t *corev1.Taint) bool { return t.Effect != corev1.TaintEffectPreferNoSchedule }
	_, tainted := scheduling.FindMatchingUntoleratedTaint(klog.Background(), n.spec.Taints, pod.Spec.Tolerations, keepsOff, false)
	unreached := slices.ContainsFunc(volumes, func(v corev1.PersistentVolume) bool { return volume.CheckNodeAffinity(&v, n.labels) != nil })
	return !n.spec.Unschedulable && !tainted && !unreached && labels.SelectorFromSet(pod.Spec.NodeSelector).Matches(labels.Set(n.labels))
}

// holds reports whether the node has capacity for the resources in the parameters "need" and "beside" together. Only the resources listed
// in "need" are checked.
func (n *node) holds(need corev1.ResourceList, beside ...corev1.ResourceList) bool {
	all := sum(append(beside, need)...)
	for name, amount := range need {
		if total := all[name]; !amount.IsZero() && total.Cmp(n.allocatable[name]) > 0 {
			return false
		}
	}
	return true
}

// requestsOf sums the pods' requests as the scheduler does.
func requestsOf(pods ...corev1.Pod) corev1.ResourceList {
	all := []corev1.ResourceList{{corev1.ResourcePods: *resource.NewQuantity(int64(len(pods)), resource.DecimalSI)}}
	for i := range pods {
		all = append(all, requests.PodRequests(&pods[i], requests.PodResourcesOptions{}))
	}
	return sum(all...)
}

func sum(lists ...corev1.ResourceList) corev1.ResourceList {
	all := corev1.ResourceList{}
	for _, l := range lists {
		for name, amount := range l {
			total := all[name]
			total.Add(amount)
			all[name] = total
		}
	}
	return all
}

// takeSurvey reads all nodes and pods of a cluster. It is expensive, so call it only for stacks that are stuck.
func takeSurvey(ctx context.Context, c Cluster, s *stack) (survey, error) {
	found, movable := survey{nodes: map[string]*node{}}, s.movable()
	err := eachPage(ctx, c.Live, func(l *corev1.NodeList) {
		for _, n := range l.Items {
			found.nodes[n.Name] = &node{labels: n.Labels, spec: n.Spec, allocatable: n.Status.Allocatable}
		}
	})
	if err != nil {
		return found, errors.Wrap(err, "cannot list the nodes")
	}
	err = eachPage(ctx, c.Live, func(l *corev1.PodList) {
		for _, pod := range l.Items {
			n, ended := found.nodes[pod.Spec.NodeName], pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
			own := slices.ContainsFunc(movable, func(m corev1.Pod) bool { return m.Name == pod.Name && m.Namespace == pod.Namespace })
			if n != nil && !ended && !own {
				n.taken = sum(n.taken, requestsOf(pod))
				n.claims = distinct(n.claims, claimsOf(pod))
			}
		}
	})
	if err != nil {
		return found, errors.Wrap(err, "cannot list the nodes' pods")
	}
	found.volumes, err = boundVolumes(ctx, c, movable)
	return found, errors.Wrap(err, "cannot read the volumes' node affinity")
}

func eachPage[L any, P interface {
	*L
	client.ObjectList
}](ctx context.Context, from client.Reader, read func(P)) error {
	for next := ""; ; {
		page := P(new(L))
		if err := from.List(ctx, page, client.Limit(pageSize), client.Continue(next)); err != nil {
			return err
		}
		read(page)
		if next = page.GetContinue(); next == "" {
			return nil
		}
	}
}

// boundVolumes returns the pods' volumes that are bound to a zone or a node.
func boundVolumes(ctx context.Context, c Cluster, pods []corev1.Pod) (all []corev1.PersistentVolume, _ error) {
	var claims []string
	for _, pod := range pods {
		for _, v := range pod.Spec.Volumes {
			claims = append(claims, cmp.Or(v.PersistentVolumeClaim, &corev1.PersistentVolumeClaimVolumeSource{}).ClaimName)
		}
	}
	for _, name := range without(distinct(claims), "") {
		claim, v := corev1.PersistentVolumeClaim{}, corev1.PersistentVolume{}
		err := c.Cache.Get(ctx, client.ObjectKey{Namespace: pods[0].Namespace, Name: name}, &claim)
		if err == nil && claim.Spec.VolumeName != "" {
			err = c.Live.Get(ctx, client.ObjectKey{Name: claim.Spec.VolumeName}, &v)
		}
		if client.IgnoreNotFound(err) != nil {
			return nil, err
		}
		if v.Spec.NodeAffinity != nil {
			all = append(all, v)
		}
	}
	return all, nil
}
