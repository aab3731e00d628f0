// Package ledger tracks the CPU and memory that workloads reserve on their nodes, and places workloads. The ledger is held in memory, and
// each Workload's status is the durable record. The ledger is updated before the status, so concurrent reconciles never grant the same
// capacity twice.
package ledger

import (
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
)

// An Amount is a quantity of CPU and memory.
type Amount struct{ MilliCPU, Memory int64 }

// AmountOf converts resources to an Amount. Nil yields the zero Amount.
func AmountOf(r *v1alpha1.Resources) Amount {
	if r == nil {
		return Amount{}
	}
	return Amount{r.CPU.MilliValue(), r.Memory.Value()}
}

// Resources converts an Amount to the API type.
func (a Amount) Resources() *v1alpha1.Resources {
	return &v1alpha1.Resources{CPU: *resource.NewMilliQuantity(a.MilliCPU, resource.DecimalSI), Memory: *resource.NewQuantity(a.Memory, resource.BinarySI)}
}

// Plus returns the sum.
func (a Amount) Plus(b Amount) Amount { return Amount{a.MilliCPU + b.MilliCPU, a.Memory + b.Memory} }

// Max returns the larger CPU and the larger memory.
func (a Amount) Max(b Amount) Amount {
	return Amount{max(a.MilliCPU, b.MilliCPU), max(a.Memory, b.Memory)}
}

func (a Amount) String() string {
	r := a.Resources()
	return r.CPU.String() + " CPU and " + r.Memory.String()
}

type entry struct {
	node   string
	amount Amount
}

// A Ledger tracks the workloads' reservations on each node. It is safe for concurrent use.
type Ledger struct {
	mu      sync.Mutex
	loaded  bool
	entries map[client.ObjectKey]entry
	byNode  map[string]map[client.ObjectKey]Amount
	changed func(node string)
}

// New returns an empty ledger. The changed callback is called when a node's usage changes, and must not block.
func New(changed func(node string)) *Ledger {
	return &Ledger{entries: map[client.ObjectKey]entry{}, byNode: map[string]map[client.ObjectKey]Amount{}, changed: changed}
}

// Load reads the reservations of all Workloads, once.
func (l *Ledger) Load(ctx context.Context, r client.Reader) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.loaded {
		return nil
	}
	all := &v1alpha1.WorkloadList{}
	if err := r.List(ctx, all, client.UnsafeDisableDeepCopy); err != nil {
		return errors.Wrap(err, "cannot list Workloads")
	}
	for _, w := range all.Items {
		l.set(client.ObjectKeyFromObject(&w), entry{w.Status.AtProvider.Node, AmountOf(w.Status.AtProvider.Granted)})
	}
	l.loaded = true
	return nil
}

// Set records a workload's reservation, even if it does not fit. An empty node name removes the reservation.
func (l *Ledger) Set(workload client.ObjectKey, node string, amount Amount) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.set(workload, entry{node, amount})
}

func (l *Ledger) set(workload client.ObjectKey, now entry) {
	before, had := l.entries[workload]
	if before == now {
		return
	}
	if had {
		delete(l.entries, workload)
		if delete(l.byNode[before.node], workload); len(l.byNode[before.node]) == 0 {
			delete(l.byNode, before.node)
		}
		l.changed(before.node)
	}
	if now.node == "" {
		return
	}
	if l.byNode[now.node] == nil {
		l.byNode[now.node] = map[client.ObjectKey]Amount{}
	}
	l.entries[workload], l.byNode[now.node][workload] = now, now.amount
	l.changed(now.node)
}

// Place reserves the given amount for a workload on the node that would be least full afterwards, and returns the node's name. If no node
// has enough capacity, it changes nothing and returns "". A workload's existing reservation always fits, even on an overcommitted node.
func (l *Ledger) Place(workload client.ObjectKey, need Amount, capacities map[string]Amount) (best string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	var least float64
	for _, name := range slices.Sorted(maps.Keys(capacities)) {
		used, held := l.used(name), l.byNode[name][workload]
		with := Amount{used.MilliCPU - held.MilliCPU, used.Memory - held.Memory}.Plus(need)
		most := capacities[name].Max(used)
		if most.Max(with) != most {
			continue
		}
		if full := max(float64(with.MilliCPU)/float64(most.MilliCPU), float64(with.Memory)/float64(most.Memory)); best == "" || full < least {
			best, least = name, full
		}
	}
	if best != "" {
		l.set(workload, entry{best, need})
	}
	return best
}

// Usage sums the reservations on the given nodes.
func (l *Ledger) Usage(nodes ...string) *v1alpha1.Usage {
	l.mu.Lock()
	defer l.mu.Unlock()
	sum, count := Amount{}, 0
	for _, name := range nodes {
		sum, count = sum.Plus(l.used(name)), count+len(l.byNode[name])
	}
	return &v1alpha1.Usage{Resources: *sum.Resources(), Workloads: int32(count)}
}

func (l *Ledger) used(node string) (sum Amount) {
	for _, a := range l.byNode[node] {
		sum = sum.Plus(a)
	}
	return sum
}

// On returns the workloads of a node.
func (l *Ledger) On(node string) []client.ObjectKey {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Collect(maps.Keys(l.byNode[node]))
}

// NodeOf returns the name of a workload's node, or "".
func (l *Ledger) NodeOf(workload client.ObjectKey) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.entries[workload].node
}
