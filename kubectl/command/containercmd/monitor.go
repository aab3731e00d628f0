package containercmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
)

const (
	// StoppedCode is the exit code reported for a service that was stopped before it exited: 128 plus the number of SIGTERM.
	StoppedCode = 143
	// outageLimit is how long a monitor retries while it cannot list the pods.
	outageLimit = time.Minute
	// lastLinesWait is how long [Monitor.Close] waits for the remaining log lines of stopped containers.
	lastLinesWait = 2 * time.Second
)

// An Exit records that one run of a service's command has exited, and its exit code.
type Exit struct {
	Service string
	Code    int
	// Superseded is true if the command has been started again since.
	Superseded bool

	container   container
	containerID string
	at          time.Time
}

func (e Exit) String() string { return fmt.Sprintf("%s exited with code %d", e.Service, e.Code) }

// A Monitor reports the exits of services, and may print their logs meanwhile.
type Monitor struct {
	stack *Stack
	// env is the claim as it was last read.
	env *steading.Environment
	// services lists the services to monitor. Nil means all services, including those that are added later.
	services []string
	// logs is nil if no logs are printed.
	logs *follower
	// reported holds the container IDs of the exits that were already reported or known.
	reported map[string]bool
	// lastAnswer is the time of the last successful listing of the pods, or zero if there was none.
	lastAnswer time.Time
	// reconnection, if set, replaces outageLimit.
	reconnection *client.Reconnection
	// tokenRejected is true if the last poll failed because the cluster rejected its token.
	tokenRejected bool
}

// An Observation is the result of one poll of a [Monitor].
type Observation struct {
	// Exits lists the exits that earlier polls did not report, oldest first. Their logs have already been printed.
	Exits []Exit
	// Settled is true if every service is stopped, or has exited and will not be restarted.
	Settled bool
	// started is true if any of the services has a container.
	started bool
}

// Exits returns the exits that the pods of all services still record.
func (s *Stack) Exits(ctx context.Context) (exits []Exit, _ error) {
	all, err := s.listContainers(ctx, nil)
	for _, c := range all {
		exits = append(exits, c.exits()...)
	}
	return exits, err
}

// Monitor returns a monitor of the given services, which prints their logs from the time since onward. The monitor does not report the
// exits in known.
func (s *Stack) Monitor(services []string, known []Exit, out io.Writer, since time.Time) *Monitor {
	m := s.monitor(services)
	m.logs = newFollower(out, services)
	m.logs.limits = map[string]string{"sinceSeconds": strconv.Itoa(int(time.Since(since)/time.Second) + 2)}
	for _, exit := range known {
		m.reported[exit.containerID] = true
	}
	return m
}

func (s *Stack) monitor(services []string) *Monitor {
	return &Monitor{stack: s, env: s.Env, services: services, reported: map[string]bool{}}
}

// Poll lists the pods once, and returns what has changed. The log streams that it opens stay open until ctx is done or the monitor is
// closed.
func (m *Monitor) Poll(ctx context.Context) (Observation, error) {
	all, err := m.stack.listContainers(ctx, m.services)
	if err != nil {
		return Observation{}, m.unlessTransient(ctx, err)
	}
	m.lastAnswer = time.Now()
	if m.reconnection != nil {
		m.reconnection.Connected()
	}
	if slices.ContainsFunc(all, func(c container) bool { return c.State.Running != nil && c.ContainerID == "" }) {
		return Observation{}, client.ErrSimulated
	}
	seen := Observation{started: slices.ContainsFunc(all, func(c container) bool { return c.ContainerID != "" })}
	if m.logs != nil {
		m.logs.update(ctx, m.stack, all)
	}
	seen.Settled, err = m.isSettled(ctx, all)
	for _, c := range all {
		if c.isCurrent(m.env) {
			seen.Exits = append(seen.Exits, slices.DeleteFunc(c.exits(), func(e Exit) bool { return m.reported[e.containerID] })...)
		}
	}
	slices.SortStableFunc(seen.Exits, func(a, b Exit) int { return a.at.Compare(b.at) })
	for _, exit := range seen.Exits {
		m.reported[exit.containerID] = true
		if m.logs != nil {
			m.logs.drain(ctx, exit.container, exit.containerID)
		}
	}
	return seen, m.unlessTransient(ctx, err)
}

// Close closes the log streams, after waiting up to lastLinesWait for them to finish.
func (m *Monitor) Close() {
	defer time.AfterFunc(lastLinesWait, m.stack.DropStreams).Stop()
	m.logs.streams.Wait()
}

// unlessTransient returns nil for an error that may be temporary, such as a lost connection, so that the caller polls again. It returns err
// if access is denied, ctx is done, or the outage has lasted longer than outageLimit.
//
// A rejected token is tolerated once, because the platform revokes all tokens of an environment when one user loses access. The next poll
// requests a new token, which either succeeds or fails with the reason.
func (m *Monitor) unlessTransient(ctx context.Context, err error) error {
	rejectedAgain := m.tokenRejected && kerrors.IsUnauthorized(err)
	m.tokenRejected = kerrors.IsUnauthorized(err)
	denied := rejectedAgain || kerrors.IsForbidden(err) || errors.As(err, new(signinproto.RefusedError))
	if err == nil || ctx.Err() != nil || denied || !m.shouldRetry(ctx) {
		return err
	}
	return nil
}

func (m *Monitor) shouldRetry(ctx context.Context) bool {
	if m.reconnection != nil {
		return m.reconnection.ShouldRetry(ctx)
	}
	return time.Since(m.lastAnswer) <= outageLimit
}

// isSettled reports whether every monitored service is stopped, or has exited and will not be restarted. It rereads the claim, unless a
// command is running and no pod has a pending restart.
func (m *Monitor) isSettled(ctx context.Context, all []container) (bool, error) {
	outdated := slices.ContainsFunc(all, func(c container) bool { return !c.isCurrent(m.env) })
	if slices.ContainsFunc(all, container.runsCommand) && !outdated {
		return false, nil
	}
	env, err := client.Get[steading.Environment](ctx, m.stack.Client, client.RefOf(m.stack.Env))
	if kerrors.IsNotFound(err) {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	m.env = env
	if env.Spec.State == steading.StateStopped || power.Asleep(env) {
		return true, nil
	}
	for _, spec := range env.Spec.Containers() {
		monitored := slices.Contains(m.services, spec.Name) || m.services == nil && !spec.IsRuntime()
		done := slices.ContainsFunc(all, func(c container) bool { return c.service == spec.Name && c.isDone() && c.isCurrent(env) })
		if monitored && !done && !power.IsStopped(env, spec.Name) {
			return false, nil
		}
	}
	return true, nil
}

// exits returns the terminated runs that the container's status records, oldest first.
func (c container) exits() (all []Exit) {
	for _, run := range []*corev1.ContainerStateTerminated{c.LastTerminationState.Terminated, c.State.Terminated} {
		if run == nil || run.Message == service.Unprepared || len(all) > 0 && all[0].containerID == run.ContainerID {
			continue
		}
		superseded := run != c.State.Terminated && (c.runsCommand() || c.State.Terminated != nil)
		all = append(all, Exit{
			Service: c.service, Code: int(run.ExitCode), Superseded: superseded, container: c, containerID: run.ContainerID, at: run.FinishedAt.Time,
		})
	}
	return all
}

// isDone reports whether the command has exited, and does not run again in this pod.
func (c container) isDone() bool {
	return c.hasCompletedOnce() || client.IsLastRun(c.State.Terminated) || client.IsLastRun(c.LastTerminationState.Terminated)
}

// hasCompletedOnce reports whether the container belongs to a one-off service, and has exited with code 0.
func (c container) hasCompletedOnce() bool {
	runsOnce := slices.ContainsFunc(c.pod.Status.InitContainerStatuses, func(s corev1.ContainerStatus) bool { return s.Name == c.Name })
	completed := c.State.Terminated != nil && c.State.Terminated.ExitCode == 0
	return runsOnce && completed
}

// isCurrent reports whether the container's pod reflects the service's latest restart request. It always returns true after a rollback,
// because the platform then does not carry out restart requests.
func (c container) isCurrent(env *steading.Environment) bool {
	asked := env.Annotations[names.AnnotationRestartOf(c.service)]
	return asked == "" || c.pod.restartedAt(asked) || power.CheckRollback(env) != nil
}
