package cluster

import (
	"context"
	"sync"

	"github.com/steading-dev/steading/providers/internal/framework"
)

// monitors holds the monitors of all Clusters. The manager stops them on shutdown.
type monitors struct {
	pace    probeIntervals
	trigger framework.Trigger

	mu        sync.Mutex
	ended     bool
	byCluster map[string]map[string]*monitor
}

func newMonitors(p probeIntervals) *monitors {
	return &monitors{pace: p, byCluster: map[string]map[string]*monitor{}}
}

// hold starts monitors for the given endpoints of a Cluster, and stops the Cluster's other monitors.
func (l *monitors) hold(ctx context.Context, cluster string, endpoints ...Endpoint) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.ended {
		return
	}
	have := l.byCluster[cluster]
	want := make(map[string]*monitor, len(endpoints))
	for _, e := range endpoints {
		key := e.key()
		if want[key] != nil {
			continue
		}
		if h, ok := have[key]; ok {
			want[key] = h
			continue
		}
		want[key] = l.start(ctx, cluster, e)
	}
	for key, h := range have {
		if want[key] == nil {
			h.cancel()
		}
	}
	l.byCluster[cluster] = want
}

// add monitors one more endpoint for the Cluster.
func (l *monitors) add(ctx context.Context, cluster string, e Endpoint) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.ended || l.byCluster[cluster][e.key()] != nil {
		return
	}
	if l.byCluster[cluster] == nil {
		l.byCluster[cluster] = map[string]*monitor{}
	}
	l.byCluster[cluster][e.key()] = l.start(ctx, cluster, e)
}

// start starts a monitor that outlives the calling reconcile.
func (l *monitors) start(ctx context.Context, cluster string, e Endpoint) *monitor {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	n := &monitor{endpoint: e, pace: l.pace, cancel: cancel, enqueue: func() { l.trigger.Enqueue(cluster) }, reprobes: make(chan struct{}, 1)}
	go n.run(ctx)
	return n
}

// get returns the endpoint's monitor. A reconcile that is still running after shutdown may get a monitor that is not running and has no
// probe result.
func (l *monitors) get(cluster string, e Endpoint) *monitor {
	l.mu.Lock()
	defer l.mu.Unlock()
	if held := l.byCluster[cluster][e.key()]; held != nil {
		return held
	}
	return &monitor{endpoint: e}
}

// drop stops a Cluster's monitors.
func (l *monitors) drop(cluster string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, n := range l.byCluster[cluster] {
		n.cancel()
	}
	delete(l.byCluster, cluster)
}

// Start waits until ctx is done and stops all monitors.
func (l *monitors) Start(ctx context.Context) error {
	<-ctx.Done()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.ended = true
	for _, of := range l.byCluster {
		for _, n := range of {
			n.cancel()
		}
	}
	return nil
}
