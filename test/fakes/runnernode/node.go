package runnernode

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/names"
)

const (
	// DefaultName is the default name of a node.
	DefaultName = "runners-0"
	// Role is the label of this package's nodes. Only pods that were passed to [Place] are scheduled to them.
	Role = "steading.test/runners"
	// heartbeat is the interval at which a kubelet renews its lease. Four renewals may be missed.
	heartbeat = 10 * time.Second
	// retry is the delay before a failed request is retried.
	retry = 200 * time.Millisecond
)

// Options configures a node.
type Options struct {
	// Name is the node's name. Default: [DefaultName].
	Name string
	// FetchInterval and ReportInterval configure the node's runners. Zero selects the real runner's defaults, 2 s and 1 s.
	FetchInterval, ReportInterval time.Duration
}

// A Node simulates the pods that are bound to it. It is safe for concurrent use.
type Node struct {
	name      string
	options   Options
	client    kubernetes.Interface
	transport http.RoundTripper // Shared by all runners on the node.

	mu      sync.Mutex
	runs    map[types.UID]*run // One for each existing pod.
	running map[string]int     // Number of running runners, by pod name.
	faults  []*fault
}

// Place changes a pod spec so that it is scheduled to this package's nodes.
func Place(s *corev1.PodSpec) {
	if s.NodeSelector == nil {
		s.NodeSelector = map[string]string{}
	}
	s.NodeSelector[Role] = "true"
	s.Tolerations = append(s.Tolerations, corev1.Toleration{Key: Role, Operator: corev1.TolerationOpExists})
}

// Start runs a node on a control plane. When ctx is done, the node behaves as after a power failure: its runners terminate, and no status
// is updated.
func Start(ctx context.Context, cfg *rest.Config, o Options) (*Node, error) {
	cfg = rest.CopyConfig(cfg)
	cfg.QPS, cfg.Burst = -1, -1
	c, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		return nil, fmt.Errorf("cannot start a node: %w", err)
	}
	n := &Node{
		name: cmp.Or(o.Name, DefaultName), options: o, client: c, transport: &http.Transport{MaxIdleConnsPerHost: 1000, IdleConnTimeout: time.Minute},
		runs: map[types.UID]*run{}, running: map[string]int{},
	}
	if err := errors.Join(n.register(ctx), n.renew(ctx)); err != nil {
		return nil, fmt.Errorf("cannot start node %s: %w", n.name, err)
	}
	go n.beat(ctx)
	return n, n.watch(ctx)
}

// Running returns the sorted names of the pods whose runner is running. A runner may outlive its pod: see [FaultIgnoresStop].
func (n *Node) Running() []string {
	n.mu.Lock()
	defer n.mu.Unlock()
	var all []string
	for name := range n.running {
		all = append(all, name)
	}
	slices.Sort(all)
	return all
}

// register creates the Node with ample capacity, or reuses an existing one.
func (n *Node) register(ctx context.Context) error {
	node := &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: n.name, Labels: map[string]string{
			corev1.LabelHostname: n.name, corev1.LabelOSStable: "linux", corev1.LabelArchStable: "amd64", Role: "true",
		}},
		Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: Role, Value: "true", Effect: corev1.TaintEffectNoSchedule}}},
	}
	if _, err := n.client.CoreV1().Nodes().Create(ctx, node, metav1.CreateOptions{}); err != nil && !kerrors.IsAlreadyExists(err) {
		return err
	}
	all := corev1.ResourceList{
		corev1.ResourceCPU: resource.MustParse("100000"), corev1.ResourceMemory: resource.MustParse("1000Ti"),
		corev1.ResourceEphemeralStorage: resource.MustParse("1000Ti"), corev1.ResourcePods: resource.MustParse("100000"),
	}
	now := metav1.Now()
	patch, err := json.Marshal(map[string]any{"status": corev1.NodeStatus{
		Capacity: all, Allocatable: all,
		Conditions: []corev1.NodeCondition{{
			Type: corev1.NodeReady, Status: corev1.ConditionTrue, Reason: "KubeletReady", LastHeartbeatTime: now, LastTransitionTime: now,
		}},
	}})
	if err != nil {
		return err
	}
	_, err = n.client.CoreV1().Nodes().Patch(ctx, n.name, types.StrategicMergePatchType, patch, metav1.PatchOptions{}, "status")
	return err
}

// beat renews the node's lease until ctx is done. Without that, the node's pods would be evicted.
func (n *Node) beat(ctx context.Context) {
	ticks := time.NewTicker(heartbeat)
	defer ticks.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticks.C:
			_ = n.renew(ctx) // Ignore the error: the next tick renews the lease.
		}
	}
}

// renew renews the node's lease.
func (n *Node) renew(ctx context.Context) error {
	leases := n.client.CoordinationV1().Leases(corev1.NamespaceNodeLease)
	lease, err := leases.Get(ctx, n.name, metav1.GetOptions{})
	switch {
	case kerrors.IsNotFound(err):
		lease = &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Name: n.name}}
	case err != nil:
		return err
	}
	lease.Spec.HolderIdentity, lease.Spec.LeaseDurationSeconds = &n.name, ptr.To(int32(4*heartbeat/time.Second))
	lease.Spec.RenewTime = ptr.To(metav1.NowMicro())
	if lease.ResourceVersion == "" {
		_, err = leases.Create(ctx, lease, metav1.CreateOptions{})
	} else {
		_, err = leases.Update(ctx, lease, metav1.UpdateOptions{})
	}
	return err
}

// watch watches the runner pods that are bound to the node.
func (n *Node) watch(ctx context.Context) error {
	factory := informers.NewSharedInformerFactoryWithOptions(n.client, 0, informers.WithTweakListOptions(func(o *metav1.ListOptions) {
		o.LabelSelector = labels.Set{names.LabelManagedBy: names.ManagedBy}.String() + "," + names.LabelRunner
		o.FieldSelector = fields.OneTermEqualSelector("spec.nodeName", n.name).String()
	}))
	pods := factory.Core().V1().Pods().Informer()
	_, err := pods.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc: func(o any) { n.seen(ctx, o) },
		UpdateFunc: func(before, now any) {
			if b, ok := before.(*corev1.Pod); ok && b.UID != uid(now) {
				n.gone(before)
			}
			n.seen(ctx, now)
		},
		DeleteFunc: n.gone,
	})
	if err != nil {
		return fmt.Errorf("cannot watch the pods of node %s: %w", n.name, err)
	}
	factory.Start(ctx.Done())
	for _, synced := range factory.WaitForCacheSync(ctx.Done()) {
		if !synced {
			return fmt.Errorf("cannot watch the pods of node %s: %w", n.name, ctx.Err())
		}
	}
	return nil
}

// seen handles a pod's current state, and starts the pod if it has not run yet.
func (n *Node) seen(ctx context.Context, o any) {
	pod, ok := o.(*corev1.Pod)
	if !ok {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	r := n.runs[pod.UID]
	if r == nil {
		if ended(pod) {
			return
		}
		r = newRun(ctx, pod)
		n.runs[pod.UID] = r
		go n.play(ctx, r)
	}
	if pod.DeletionTimestamp != nil {
		r.stop(time.Duration(ptr.Deref(pod.DeletionGracePeriodSeconds, 0)) * time.Second)
	}
}

// gone handles a pod's deletion, and terminates its runner.
func (n *Node) gone(o any) {
	if last, ok := o.(cache.DeletedFinalStateUnknown); ok {
		o = last.Obj
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if r := n.runs[uid(o)]; r != nil {
		r.stop(0)
		delete(n.runs, uid(o))
	}
}

func uid(o any) types.UID {
	if pod, ok := o.(*corev1.Pod); ok {
		return pod.UID
	}
	return ""
}

func ended(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}
