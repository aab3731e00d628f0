package proxy

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/steading-dev/steading/gate/route"
)

const (
	// startRequestInterval is how often the gate requests an environment's start while an HTTP request is waiting for it.
	startRequestInterval = 10 * time.Second
	writeTimeout         = 10 * time.Second
)

// reports tracks which annotations of an environment's route still have to be written, and when they were last written.
type reports struct {
	wanted, used    bool
	askedAt, usedAt time.Time
	// confirmed is the last restore for which the gate has confirmed that it blocks requests.
	confirmed string
	writing   bool
}

func wakes(s route.State) bool { return s == route.Asleep || s == route.Blocked }

func (r *reports) follow(s route.State) {
	r.wanted = r.wanted && wakes(s)
	if s == route.Running {
		r.askedAt = time.Time{}
	}
}

// requestStart queues a start request if the environment is asleep or its start is blocked.
func (g *Gate) requestStart(e *environment) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if wakes(e.current().State) && time.Since(e.askedAt) >= startRequestInterval {
		e.wanted = true
		g.triggerReport()
	}
}

func (g *Gate) triggerReport() {
	select {
	case g.urgent <- struct{}{}:
	default:
	}
}

// Report writes start requests, activity reports and confirmations of restores to the cluster, until ctx is done. No HTTP request waits for
// these writes.
func (g *Gate) Report(ctx context.Context) {
	var writes sync.WaitGroup
	defer writes.Wait()
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		case <-g.urgent:
		}
		g.mu.RLock()
		all := slices.Collect(maps.Values(g.byName))
		g.mu.RUnlock()
		for _, e := range all {
			if due := e.due(time.Now(), g.replica); len(due) > 0 {
				writes.Go(func() { g.write(ctx, e, due) })
			}
		}
	}
}

// due returns the route annotations to write now, and marks them as being written. If there are any, the caller must write them.
func (e *environment) due(now time.Time, replica string) map[string]string {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.writing || !e.wanted && !e.used && len(e.open) == 0 && e.current().Restore == e.confirmed {
		return nil
	}
	r, due := e.current(), map[string]string{}
	stamp := now.UTC().Format(time.RFC3339Nano)
	if r.Restore == "" {
		e.confirmed = ""
	}
	if r.Restore != e.confirmed {
		due[route.AnnotationHeld], e.confirmed = r.Restore, r.Restore
		due[route.AnnotationHeldBy+replica] = r.Restore
	}
	if (e.wanted || e.held > 0) && wakes(r.State) && r.Restore == "" && now.Sub(e.askedAt) >= startRequestInterval {
		due[route.AnnotationWake], e.askedAt = stamp, now
	}
	e.wanted = false
	every := time.Duration(r.ReportSeconds) * time.Second
	switch {
	case every <= 0, r.State != route.Running:
		e.used = false
	case (e.used || len(e.open) > 0) && now.Sub(e.usedAt) >= every:
		due[route.AnnotationUsed], e.usedAt, e.used = stamp, now, false
	}
	e.writing = len(due) > 0
	return due
}

// write writes the annotations to the route. If that fails, it marks them as due again.
func (g *Gate) write(ctx context.Context, e *environment, due map[string]string) {
	limited, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	err := g.o.Cluster.Annotate(limited, e.name, due)
	if err != nil && ctx.Err() == nil {
		g.metrics.failedWrites.Inc()
		g.o.Log.Error("Cannot update a route; retrying", "route", e.name, "error", err)
	}
	if err == nil && due[route.AnnotationWake] != "" {
		g.metrics.wakes.Inc()
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.writing = false
	if err == nil {
		return
	}
	if due[route.AnnotationHeld] != "" {
		e.confirmed = ""
	}
	if due[route.AnnotationWake] != "" {
		e.wanted, e.askedAt = true, time.Time{}
	}
	if due[route.AnnotationUsed] != "" {
		e.used = true
	}
}
