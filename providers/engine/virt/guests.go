package virt

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/virt/yavirt"
)

// Inspect returns a guest's state. yavirtd does not record starts, so for a guest that has run, StartedAt is its creation time.
func (e *Engine) Inspect(ctx context.Context, ref engine.Ref) (engine.Workload, error) {
	guests, err := e.guestsOf(ctx, ref)
	if err != nil {
		return engine.Workload{}, err
	}
	if len(guests) == 0 {
		return engine.Workload{}, fmt.Errorf("cannot find the virtual machine of %s: %w", ref.Name, engine.ErrNotFound)
	}
	g := guests[0]
	w := engine.Workload{
		ID: g.GetId(), Revision: g.GetLabels()[names.LabelRevision], State: stateOf(g),
		Limits: engine.Limits{MilliCPU: g.GetCpus() * 1000, Memory: g.GetMemory(), Tasks: engine.DefaultTasks},
	}
	if !neverRan(g) {
		w.StartedAt = time.Unix(g.GetCreated(), 0)
	}
	return w, nil
}

func neverRan(g *yavirt.Guest) bool { return g.GetStatus() == "creating" || g.GetStatus() == "pending" }

func stateOf(g *yavirt.Guest) engine.State {
	switch g.GetStatus() {
	case "pending", "destroying", "destroyed":
		return engine.Incomplete
	case "creating", "starting", "stopped", "capturing", "captured": // "starting" also covers a guest that failed to boot.
		return engine.Stopped
	case "paused", "resuming":
		return engine.Suspended
	default:
		return engine.Running
	}
}

// guestsOf returns a workload's guests. There is a second guest only if a Create call was abandoned but still succeeded. Guests that never
// ran, such as that one, come last.
func (e *Engine) guestsOf(ctx context.Context, ref engine.Ref) ([]*yavirt.Guest, error) {
	candidates, err := e.guests(ctx, func(owner engine.Ref) bool { return owner == ref })
	var used, unused []*yavirt.Guest
	for _, g := range candidates {
		switch {
		case ownerOf(g) != ref:
		case neverRan(g):
			unused = append(unused, g)
		default:
			used = append(used, g)
		}
	}
	return append(used, unused...), err
}

// guests returns the guests whose cached owner satisfies wanted, and the guests whose owner is not cached yet. yavirtd cannot filter
// guests, so the caller must check the owner of each result.
func (e *Engine) guests(ctx context.Context, wanted func(engine.Ref) bool) ([]*yavirt.Guest, error) {
	list, err := e.api.GetGuestIDList(ctx, &yavirt.Nothing{})
	if err != nil {
		return nil, e.failed(ctx, "list the virtual machines", err)
	}
	var all []*yavirt.Guest
	for _, id := range slices.Sorted(slices.Values(list.GetIds())) {
		if owner, known := e.owner(id); known && !wanted(owner) {
			continue
		}
		if g, err := e.guest(ctx, id); err == nil {
			all = append(all, g)
		} else if !errors.Is(err, engine.ErrNotFound) {
			return nil, err
		}
	}
	e.forgetAllBut(list.GetIds())
	return all, nil
}

func (e *Engine) guest(ctx context.Context, id string) (*yavirt.Guest, error) {
	g, err := e.api.GetGuest(ctx, &yavirt.GuestID{Id: id})
	if err != nil {
		return nil, e.failed(ctx, "read virtual machine "+id, err)
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.owners[id] = ownerOf(g)
	return g, nil
}

// ownerOf reads a guest's owner from its labels, since yavirtd chooses IDs itself and has no names.
func ownerOf(g *yavirt.Guest) engine.Ref {
	labels := g.GetLabels()
	return engine.Ref{Namespace: labels[names.LabelWorkloadNamespace], Name: labels[names.LabelWorkload], UID: labels[names.LabelWorkloadUID]}
}

func (e *Engine) owner(id string) (engine.Ref, bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	ref, known := e.owners[id]
	return ref, known
}

// forgetAllBut drops the cached owners of guests that are not in ids. It waits until there are more than 1000 such entries, because
// handling the event for a removed guest still requires the guest's owner.
func (e *Engine) forgetAllBut(ids []string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if len(e.owners) > len(ids)+1000 {
		maps.DeleteFunc(e.owners, func(id string, _ engine.Ref) bool { return !slices.Contains(ids, id) })
	}
}

// Watch follows the daemon's events.
func (e *Engine) Watch(ctx context.Context, started func(), changed func(engine.Ref)) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	events, err := e.api.Events(ctx, &yavirt.Nothing{})
	if err != nil {
		return e.failed(ctx, "watch the virtual machines", err)
	}
	// Ping before reporting the watch as started. yavirtd does not confirm a watch, and a ping on the same connection is the best evidence
	// that it has started.
	if err := e.Ping(ctx); err != nil {
		return err
	}
	for started(); ; {
		event, err := events.Recv()
		if err != nil {
			return e.failed(ctx, "watch the virtual machines", err)
		}
		ref, known := e.owner(event.GetId())
		if !known {
			g, _ := e.guest(ctx, event.GetId()) // An unreadable guest has no owner.
			ref = ownerOf(g)
		}
		if ref.UID != "" {
			changed(ref)
		}
	}
}
