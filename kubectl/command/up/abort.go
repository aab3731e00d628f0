package up

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"sync"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/containercmd"
)

// Abort makes up follow the logs until a service exits, and then stop the services. The zero value disables this.
type Abort struct {
	// OnExit aborts when any service exits. OnFailure aborts only on a non-zero exit code. The two are mutually exclusive.
	OnExit, OnFailure bool
	// ExitCodeFrom is the service whose exit code up returns. It implies OnExit unless OnFailure is set. Default: the service that has
	// caused the abort.
	ExitCodeFrom string
}

func (a Abort) enabled() bool { return a != Abort{} }

// check returns an error if the abort flags cannot return the exit code of the change from stored to e.
func (a Abort) check(t translation, stored, e *steading.Environment) error {
	if !a.enabled() {
		return nil
	}
	// The previous version runs after a rollback, so an up that changes nothing would return the exit code of that version.
	if err := power.CheckRollback(stored); err != nil && len(changedContainers(stored, e)) == 0 {
		return err
	}
	if from := a.ExitCodeFrom; from != "" && (t.stack.Names[from] == "" || !t.selection.has(t.stack.Names[from])) {
		return terminal.UsageError(fmt.Sprintf("--exit-code-from %s is not among the services that this \"up\" starts: also pass the service as an argument", from))
	}
	return nil
}

// An attachment holds the state of an up command that has written its claim and is waiting for a service to exit.
type attachment struct {
	*rollout

	// monitor is nil until the environment has a namespace.
	monitor *containercmd.Monitor
	// exits lists the exits since the claim was written, oldest first.
	exits []containercmd.Exit
}

// runUntilExit follows the services until one exits, stops them, and returns the exit code.
func (a *attachment) runUntilExit(ctx context.Context) error {
	sayStreamsAreMerged(a.Streams)
	var mu sync.Mutex // Logs and progress are written concurrently, possibly to the same stream.
	a.Out = lockedWriter{&mu, a.Out}
	a.Err = lockedWriter{&mu, a.Err}
	defer func() {
		if a.monitor != nil {
			a.monitor.Close()
		}
	}()
	cause, err := a.awaitAbort(ctx)
	if ctx.Err() != nil {
		terminal.Say(a.Err, "The services keep running. To stop them, run kubectl steading down.")
	}
	if err != nil {
		return err
	}
	code := cmp.Or(cause, &containercmd.Exit{}).Code
	if from := a.stack.Names[a.flags.Abort.ExitCodeFrom]; from != "" {
		code = containercmd.StoppedCode
		if i := slices.IndexFunc(a.exits, func(e containercmd.Exit) bool { return e.Service == from }); i >= 0 {
			code = a.exits[i].Code
		}
	}
	if cause != nil {
		terminal.Sayf(a.Err, "Stopping the services, since %s has exited", cause.Service)
		err = a.stopSelected(ctx)
	}
	if code == 0 {
		return cmp.Or(err, a.recheckData(ctx))
	}
	if err != nil {
		terminal.Sayf(a.Err, "Warning: cannot stop the services: %v", err)
	}
	return terminal.Exit(code)
}

// awaitAbort returns the exit that aborts the up, or nil if all services have finished without such an exit.
func (a *attachment) awaitAbort(ctx context.Context) (cause *containercmd.Exit, _ error) {
	starting, cancel := context.WithCancel(ctx)
	var background sync.WaitGroup
	defer background.Wait()
	defer cancel()
	outcome := make(chan error, 1)
	background.Go(func() {
		_, err := a.await(starting)
		outcome <- err
	})
	started := false
	err := client.Poll(ctx, 0, func() (bool, error) {
		var failure error
		select { // Read the start result before polling for exits, so that a service that exits during startup is reported as an exit.
		case failure = <-outcome:
			started = true
		default:
		}
		seen, err := a.observe(ctx)
		for _, exit := range seen.Exits {
			terminal.Say(a.Out, exit.String())
			if cause == nil && (exit.Code != 0 || !a.flags.Abort.OnFailure && !isDerived(a.stack, exit.Service)) {
				cause = &exit
			}
		}
		a.exits = append(a.exits, seen.Exits...)
		if cause != nil {
			return true, nil
		}
		return started && seen.Settled, cmp.Or(failure, err)
	})
	return cause, err
}

func (a *attachment) observe(ctx context.Context) (containercmd.Observation, error) {
	if a.monitor == nil {
		c := &connection{Writer: a.Writer, env: a.claim}
		if err := c.reload(ctx); err != nil || !slices.ContainsFunc(c.env.Status.Services, isDeployed) {
			return containercmd.Observation{}, err
		}
		if err := c.logIn(ctx); containercmd.IsMissing(err) {
			return containercmd.Observation{}, nil
		} else if err != nil {
			return containercmd.Observation{}, err
		}
		a.monitor = c.stack.Monitor(a.selectedServices(a.claim), a.earlierExits, a.Out, a.began)
	}
	return a.monitor.Poll(ctx)
}

func isDeployed(s steading.ServiceStatus) bool { return s.State != steading.ServicePending }

func (a *attachment) selectedServices(e *steading.Environment) (all []string) {
	for _, s := range e.Spec.Services {
		if a.selection.has(s.Name) && s.Name != names.SyncService {
			all = append(all, s.Name)
		}
	}
	return all
}

// stopSelected stops the services of this up, or the environment if no other service runs.
func (a *attachment) stopSelected(ctx context.Context) error {
	e, err := client.Get[steading.Environment](ctx, a.Caller, client.RefOf(a.claim))
	if err != nil {
		return err
	}
	if slices.ContainsFunc(e.Spec.Services, func(s steading.Service) bool { return !a.selection.has(s.Name) && !power.IsStopped(e, s.Name) }) {
		_, err = a.Stop(ctx, e, a.selectedServices(e), nil)
	} else {
		_, err = a.Switch(ctx, e, power.Change{State: steading.StateStopped}, nil)
	}
	return err
}

type lockedWriter struct {
	mu *sync.Mutex
	to io.Writer
}

func (w lockedWriter) Write(text []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.to.Write(text)
}
