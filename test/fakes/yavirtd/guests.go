package yavirtd

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/steading-dev/steading/providers/engine/virt/yavirt"
)

type machine struct {
	*yavirt.Guest

	files map[string][]byte
}

// transitions lists the states from which each operation is allowed, unless it is forced, and the resulting state.
var transitions = map[string]struct {
	from []string
	to   string
}{
	"start":   {[]string{"creating", "stopped"}, "running"},
	"stop":    {[]string{"running", "stopped"}, "stopped"},
	"suspend": {[]string{"running", "paused"}, "paused"},
	"resume":  {[]string{"paused"}, "running"},
	"destroy": {[]string{"running", "stopped"}, "destroyed"},
}

func (s *server) with(id string, f func(*machine) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if m := s.guests[id]; m != nil {
		return f(m)
	}
	return fmt.Errorf("guests/%s: key not exists", id)
}

func (s *server) CreateGuest(_ context.Context, n *yavirt.NewGuest) (*yavirt.GuestID, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.images[n.GetImage()] {
		return nil, fmt.Errorf("failed to load image %s", n.GetImage())
	}
	s.created++
	id := fmt.Sprintf("00-ERU-YET-ANOTHER-VIRT-20230421%032d", s.created)
	s.guests[id] = &machine{files: map[string][]byte{}, Guest: &yavirt.Guest{
		Id: id, Status: "creating", Created: time.Now().Unix(), Cpus: n.GetCpus(), Memory: n.GetMemory(), Image: n.GetImage(), Labels: n.GetLabels(),
	}}
	s.announce(id)
	return &yavirt.GuestID{Id: id}, nil
}

func (s *server) GetGuestIDList(context.Context, *yavirt.Nothing) (*yavirt.GuestIDs, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	// Add a stray ID: the real list comes from libvirt, and may contain a domain of which yavirtd has no record.
	return &yavirt.GuestIDs{Ids: slices.AppendSeq([]string{"stray"}, maps.Keys(s.guests))}, nil
}

func (s *server) GetGuest(_ context.Context, id *yavirt.GuestID) (g *yavirt.Guest, err error) {
	err = s.with(id.GetId(), func(m *machine) error {
		g = proto.CloneOf(m.Guest)
		return nil
	})
	return g, err
}

func (s *server) ControlGuest(ctx context.Context, c *yavirt.Control) (*yavirt.Nothing, error) {
	if s.options.IgnoreShutdown && c.GetOperation() == "stop" && !c.GetForce() {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	return &yavirt.Nothing{}, s.with(c.GetId(), func(m *machine) error {
		t := transitions[c.GetOperation()]
		if !c.GetForce() && !slices.Contains(t.from, m.Status) {
			return fmt.Errorf("%s => %s: cannot forward status", m.Status, t.to)
		}
		if m.Status = t.to; t.to == "destroyed" {
			delete(s.guests, m.Id)
		}
		s.announce(m.Id)
		return nil
	})
}

// ResizeGuest resizes a guest. It reads only the resources of the cpumem plugin from the request.
func (s *server) ResizeGuest(_ context.Context, r *yavirt.Resize) (*yavirt.Nothing, error) {
	var size map[string]int64
	if err := json.Unmarshal(r.GetResources()["cpumem"], &size); err != nil {
		return nil, err
	}
	return &yavirt.Nothing{}, s.with(r.GetId(), func(m *machine) error {
		if m.Status != "running" && m.Status != "stopped" {
			return fmt.Errorf("%s => resizing: cannot forward status", m.Status)
		}
		m.Cpus, m.Memory = size["cpu"], size["memory"]
		s.announce(m.Id)
		return nil
	})
}

func (s *server) RawEngine(_ context.Context, o *yavirt.Operation) (*yavirt.Output, error) {
	if o.GetName() != "vm-get-vnc-port" {
		return nil, fmt.Errorf("invalid operation %s", o.GetName())
	}
	return &yavirt.Output{Data: []byte(`{"port":5900}`)}, s.with(o.GetId(), func(*machine) error { return nil })
}
