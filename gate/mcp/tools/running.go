package tools

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/agent/background"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
)

// maxListed limits the listed commands of one container, whose user can forge the list.
const maxListed = 2 * background.MaxRunning

// listTimeout is how long the containers may take to list their commands. It includes the time to get access and to connect.
const listTimeout = 30 * time.Second

type runningCommand struct {
	Handle  string `json:"handle"`
	Service string `json:"service,omitempty"`
	Command string `json:"command"`
}

// runningCommands returns the coding agent's running commands in each environment. It omits the containers that do not respond, so that
// one broken environment does not hide the others. It also reports whether the time ran out.
func (s *Server) runningCommands(ctx context.Context, all []*steading.Environment) (_ map[types.UID][]runningCommand, timedOut bool) {
	ctx, cancel := context.WithTimeout(ctx, min(listTimeout, timeLeft(ctx)))
	defer cancel()
	var (
		group errgroup.Group
		mu    sync.Mutex
		found = map[types.UID][]runningCommand{}
	)
	group.SetLimit(queriesAtOnce)
	for _, e := range all {
		for _, in := range s.mayHaveCommands(e) {
			group.Go(func() error {
				running := s.runningIn(ctx, e, in)
				mu.Lock()
				defer mu.Unlock()
				found[e.UID] = append(found[e.UID], running...)
				return nil
			})
		}
	}
	_ = group.Wait() // No query returns an error.
	for _, running := range found {
		slices.SortStableFunc(running, func(a, b runningCommand) int { return cmp.Compare(a.Service, b.Service) })
	}
	return found, ctx.Err() != nil
}

// mayHaveCommands returns the containers to query. A hosted server queries all of them, because another replica may have started a command.
func (s *Server) mayHaveCommands(e *steading.Environment) []container {
	if power.Stopped(e) {
		return nil
	}
	var all []container
	for _, service := range append([]string{""}, client.ServiceNames(e)...) {
		in, err := containerOf(e, service)
		if _, used := s.used.Load(in); err == nil && (used || s.Hosted != nil) && !slices.Contains(all, in) {
			all = append(all, in)
		}
	}
	return all
}

func (s *Server) runningIn(ctx context.Context, e *steading.Environment, in container) []runningCommand {
	conn := s.connections.get(in)
	if conn == nil {
		// Do not cache the connection, which would leave a process in every service of a stack.
		opened, err := s.connect(ctx, e, in)
		if err != nil {
			return nil
		}
		defer opened.end()
		conn = opened
	}
	var running []runningCommand
	for _, owner := range s.owners() {
		r, err := conn.do(ctx, owner, background.Request{Operation: background.List})
		for _, c := range r.Running[:min(len(r.Running), maxListed-len(running))] {
			running = append(running, runningCommand{Handle: newCommandRef(e, in.service, owner, c.ID).String(), Service: in.service, Command: c.Text})
		}
		if err != nil || conn.bound { // A bound connection has only one table.
			break
		}
	}
	return running
}
