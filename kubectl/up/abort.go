package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/compose"
	"github.com/steading-dev/steading/kubectl/containercmd"
	"github.com/steading-dev/steading/kubectl/power"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/terminal"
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

func (o *Options) checkAbort(p *project.Project) error {
	const flags = "--abort-on-container-exit, --abort-on-container-failure and --exit-code-from"
	switch from := o.Abort.ExitCodeFrom; {
	case !o.Abort.enabled():
		return nil
	case o.Watch || o.IsDryRun() || o.SecretOnly || !o.Wait:
		return terminal.UsageError(flags + " wait for a service to exit: do not combine them with --watch, --dry-run, --secret-only and --wait=false")
	case p.DevContainer != nil:
		return terminal.UsageError(flags + " are for a compose file, not for a dev container: use kubectl steading run instead")
	case from != "" && !p.Has(from):
		return terminal.UsageError(fmt.Sprintf("--exit-code-from %s is not a service: name one of %s", from, abbreviateList(p.Services())))
	default:
		return nil
	}
}

// earlierExits returns the exits that have happened before this up, and that must not abort it.
func (o *Options) earlierExits(ctx context.Context, stored *steading.Environment, stack *compose.Stack) ([]containercmd.Exit, error) {
	if from := o.Abort.ExitCodeFrom; from != "" && (stack.Names[from] == "" || !o.selection.has(stack.Names[from])) {
		return nil, terminal.UsageError(fmt.Sprintf("--exit-code-from %s is not among the services that this \"up\" starts: also pass the service as an argument", from))
	}
	if !o.Abort.enabled() || stored.Status.Power != steading.PowerRunning {
		return nil, nil
	}
	c := o.connect(stored)
	if err := c.logIn(ctx); err != nil {
		return nil, err
	}
	return c.stack.Exits(ctx)
}

// checkRollback returns an error if an abort flag is set and the unchanged claim was rolled back. The previous version runs after a
// rollback, so up would return the exit code of that version.
func (o *Options) checkRollback(stored, e *steading.Environment) error {
	if !o.Abort.enabled() || len(changedContainers(stored, e)) > 0 {
		return nil
	}
	return power.CheckRollback(stored)
}

// checkEarlierPlatform rejects an up that could return the exit code of the previous version on a platform before v0.6.0. Such a platform
// starts a service with its previous command until it has admitted the change.
func (o *Options) checkEarlierPlatform(stored, e *steading.Environment) error {
	restarts := func(name string) bool {
		return slices.Contains(o.restarts.containers, name) && project.HasService(stored, name)
	}
	if !o.Abort.enabled() || stored.Status.Power != steading.PowerRunning || !slices.ContainsFunc(changedContainers(stored, e), restarts) {
		return nil
	}
	return errors.New("this platform is older than v0.6.0, and could return the exit code of the previous version: run kubectl steading down first")
}

// An attachment holds the state of an up command that has written its claim and is waiting for a service to exit.
type attachment struct {
	env          *steading.Environment
	stack        *compose.Stack
	began        time.Time
	earlierExits []containercmd.Exit
	// await waits until the services are running, or reports why they are not.
	await func(context.Context) (*steading.Environment, error)

	// monitor is nil until the environment has a namespace.
	monitor *containercmd.Monitor
	// exits lists the exits since the claim was written, oldest first.
	exits []containercmd.Exit
}

// runUntilExit follows the services until one exits, stops them, and returns the exit code.
func (o *Options) runUntilExit(ctx context.Context, a attachment) error {
	sayStreamsAreMerged(o.Streams)
	var mu sync.Mutex // Logs and progress are written concurrently, possibly to the same stream.
	o.Out = lockedWriter{&mu, o.Out}
	o.Err = lockedWriter{&mu, o.Err}
	defer func() {
		if a.monitor != nil {
			a.monitor.Close()
		}
	}()
	cause, err := o.awaitAbort(ctx, &a)
	if ctx.Err() != nil {
		terminal.Say(o.Err, "The services keep running. To stop them, run kubectl steading down.")
	}
	if err != nil {
		return err
	}
	code := cmp.Or(cause, &containercmd.Exit{}).Code
	if from := a.stack.Names[o.Abort.ExitCodeFrom]; from != "" {
		code = containercmd.StoppedCode
		if i := slices.IndexFunc(a.exits, func(e containercmd.Exit) bool { return e.Service == from }); i >= 0 {
			code = a.exits[i].Code
		}
	}
	if cause != nil {
		terminal.Sayf(o.Err, "Stopping the services, since %s has exited", cause.Service)
		err = o.stopSelected(ctx, a.env)
	}
	if code == 0 {
		return err
	}
	if err != nil {
		terminal.Sayf(o.Err, "Warning: cannot stop the services: %v", err)
	}
	return terminal.Exit(code)
}

// awaitAbort returns the exit that aborts the up, or nil if all services have finished without such an exit.
func (o *Options) awaitAbort(ctx context.Context, a *attachment) (cause *containercmd.Exit, _ error) {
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
		seen, err := o.observe(ctx, a)
		for _, exit := range seen.Exits {
			terminal.Say(o.Out, exit.String())
			if cause == nil && (exit.Code != 0 || !o.Abort.OnFailure && !isDerived(a.stack, exit.Service)) {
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

func (o *Options) observe(ctx context.Context, a *attachment) (containercmd.Observation, error) {
	if a.monitor == nil {
		c := &connection{Writer: o.Writer, env: a.env}
		if err := c.reload(ctx); err != nil || !slices.ContainsFunc(c.env.Status.Services, isDeployed) {
			return containercmd.Observation{}, err
		}
		if err := c.logIn(ctx); containercmd.IsMissing(err) {
			return containercmd.Observation{}, nil
		} else if err != nil {
			return containercmd.Observation{}, err
		}
		a.monitor = c.stack.Monitor(o.selectedServices(a.env), a.earlierExits, o.Out, a.began)
	}
	return a.monitor.Poll(ctx)
}

func isDeployed(s steading.ServiceStatus) bool { return s.State != steading.ServicePending }

func (o *Options) selectedServices(e *steading.Environment) (all []string) {
	for _, s := range e.Spec.Services {
		if o.selection.has(s.Name) && s.Name != names.SyncService {
			all = append(all, s.Name)
		}
	}
	return all
}

// stopSelected stops the services of this up, or the environment if no other service runs.
func (o *Options) stopSelected(ctx context.Context, e *steading.Environment) error {
	e, err := client.Get[steading.Environment](ctx, o.Caller, client.RefOf(e))
	if err != nil {
		return err
	}
	if slices.ContainsFunc(e.Spec.Services, func(s steading.Service) bool { return !o.selection.has(s.Name) && !power.IsStopped(e, s.Name) }) {
		_, err = o.Stop(ctx, e, o.selectedServices(e))
	} else {
		_, err = o.Switch(ctx, e, power.Change{State: steading.StateStopped}, nil)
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
