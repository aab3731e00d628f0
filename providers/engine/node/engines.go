package node

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/ledger"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const (
	// recount is how long changes of a node's usage are batched into one status write.
	recount = time.Second
	// recountSpacing is the extra delay of a node's status write for each other node whose write is pending. A burst of new workloads is
	// spread over all nodes, so without this delay it would cause one status write for each workload.
	recountSpacing = 250 * time.Millisecond
)

// Engines maintains one engine for each EngineNode, and turns its events into reconciles.
type Engines struct {
	// Workloads enqueues the Workloads that changed on their nodes.
	Workloads framework.Trigger
	// Ledger tracks the Workloads' reservations.
	Ledger *ledger.Ledger

	nodes        framework.Trigger
	client       client.Client
	controlPlane string
	recounts     sync.Map // names of nodes
	recountsDue  atomic.Int64
	pulled       pulledImages

	mu   sync.Mutex
	open map[string]*connection // by the node's name
}

// Of returns a node's engine, or the error that makes the node unreachable.
func (e *Engines) Of(ctx context.Context, n *v1alpha1.EngineNode) (_ engine.Engine, err error) {
	if unverified(n) {
		return nil, errUnverified
	}
	e.mu.Lock()
	c, ok := e.open[n.Name]
	e.mu.Unlock()
	if !ok {
		if c, err = e.refresh(ctx, n); err != nil {
			return nil, err
		}
	}
	if c.endpoint != n.Spec.ForProvider.Endpoint { // The controller is still checking another endpoint, which may be another machine.
		return nil, errUnverified
	}
	return c.get()
}

// refresh returns a node's connection, and first replaces it if the credentials or the provider config have changed.
func (e *Engines) refresh(ctx context.Context, n *v1alpha1.EngineNode) (*connection, error) {
	a, err := e.accessTo(ctx, n)
	if err != nil {
		return nil, err
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	name := n.Name
	old, ok := e.open[name]
	if ok && old.digest == a.digest() {
		return old, nil
	}
	opened, err := a.open()
	if err != nil {
		return nil, err
	}
	if ok {
		old.close()
	}
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	c := &connection{engine: opened, endpoint: n.Spec.ForProvider.Endpoint, digest: a.digest(), close: cancel}
	e.open[name] = c
	go c.follow(ctx, func() {
		e.nodes.Enqueue(name)
		for _, w := range e.Ledger.On(name) {
			e.Workloads.EnqueueKey(w)
		}
	}, func(ref engine.Ref) {
		// Events from a tenant's machine are untrusted, so accept only those for the node's own workloads.
		if w := (client.ObjectKey{Namespace: ref.Namespace, Name: ref.Name}); e.Ledger.NodeOf(w) == name {
			e.Workloads.EnqueueKey(w)
		}
	})
	return c, nil
}

// recountLater enqueues a node whose usage has changed.
func (e *Engines) recountLater(name string) {
	if _, due := e.recounts.LoadOrStore(name, true); !due {
		others := e.recountsDue.Add(1) - 1
		time.AfterFunc(recount+time.Duration(others)*recountSpacing, func() {
			e.recountsDue.Add(-1)
			e.recounts.Delete(name)
			e.nodes.Enqueue(name)
		})
	}
}

// forget closes a node's engine.
func (e *Engines) forget(name string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if c, ok := e.open[name]; ok {
		c.close()
		delete(e.open, name)
	}
}

// workloadsOn returns the sorted names of a node's Workloads.
func workloadsOn(ctx context.Context, r client.Reader, name string) (on []string, _ error) {
	all := &v1alpha1.WorkloadList{}
	err := r.List(ctx, all, client.UnsafeDisableDeepCopy)
	for _, w := range all.Items {
		if NameOf(&w) == name {
			on = append(on, strings.TrimPrefix(w.Namespace+"/"+w.Name, names.SystemNamespace+"/"))
		}
	}
	slices.Sort(on)
	return on, errors.Wrap(err, "cannot list Workloads")
}

// NameOf returns the name of a workload's node. For a workload that names a group instead of a node, it is empty until the workload has
// been placed.
func NameOf(w *v1alpha1.Workload) string {
	return cmp.Or(w.Spec.ForProvider.Node, w.Status.AtProvider.Node)
}

// Open opens a new engine for a node, which the caller must close. Unlike [Engines.Of], it works on every replica of the provider.
func (e *Engines) Open(ctx context.Context, n *v1alpha1.EngineNode) (engine.Engine, error) {
	if unverified(n) {
		return nil, errUnverified
	}
	a, err := e.accessTo(ctx, n)
	if err != nil {
		return nil, err
	}
	return a.open()
}
