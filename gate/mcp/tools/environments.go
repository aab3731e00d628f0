package tools

import (
	"context"
	"errors"
	"fmt"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/allowlist"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/containerexec"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/internal/datagaps"
)

// callTimeout is how long a tool call waits for the platform. It is below a minute, after which many MCP clients time out.
const callTimeout = 45 * time.Second

// callStart is the context key for the time at which a tool call began.
type callStart struct{}

// timeLeft returns how much of callTimeout a call has not used yet. It leaves enough time to read the status once.
func timeLeft(ctx context.Context) time.Duration {
	if began, ok := ctx.Value(callStart{}).(time.Time); ok {
		return max(callTimeout-time.Since(began), time.Second)
	}
	return callTimeout
}

// A target is the tool input that selects an environment.
type target struct {
	Environment string `json:"environment" jsonschema:"The environment's name."`
}

// An environment is the description of an Environment that tools return to the coding agent.
type environment struct {
	Name       string           `json:"name"`
	Phase      string           `json:"phase" jsonschema:"Running, Stopped, Failed or Deleted, or a transitional phase."`
	Message    string           `json:"message,omitempty" jsonschema:"What the environment is waiting for, why it failed, or other status details."`
	DataGaps   string           `json:"data_gaps,omitempty" jsonschema:"The data that a copy has not received from its source."`
	Yours      bool             `json:"yours" jsonschema:"Whether you created the environment. If false, your user gave you access to it."`
	Image      string           `json:"image,omitempty"`
	Size       string           `json:"size,omitempty"`
	Repository string           `json:"repository,omitempty"`
	Services   []string         `json:"services,omitempty"`
	Components []string         `json:"components,omitempty"`
	URL        string           `json:"url,omitempty" jsonschema:"The environment's external URL, if any."`
	ExpiresAt  string           `json:"expires_at,omitempty" jsonschema:"When the environment's data will be deleted."`
	Storage    []storage        `json:"storage,omitempty"`
	Handover   string           `json:"handover,omitempty" jsonschema:"What to tell your user when you have finished."`
	Commands   []runningCommand `json:"running_commands,omitempty"`
}

func (s *Server) describe(e *steading.Environment) environment {
	summary, status := trace.Summarize(e), e.Status
	d := environment{Name: client.NameOf(e), Phase: summary.Phase, Message: adaptAdvice(summary.Message), Yours: s.reach.isOwn(e), URL: status.URL}
	if cause := trace.Explain(e).Cause; cause != nil {
		d.Message = adaptAdvice(describeCause(e, cause))
	}
	if e.Spec.State == steading.StateRunning && power.Asleep(e) {
		d.Message = "the environment was stopped automatically, and your next command starts it"
	}
	if status.Image != nil {
		d.Image = status.Image.Ref
	}
	if c := status.Caps; c != nil {
		d.Size = size(c)
	}
	if r := e.Spec.Repository; r != nil {
		d.Repository = r.URL
	}
	for _, service := range status.Services {
		d.Services = append(d.Services, service.Name)
	}
	for _, c := range status.Components {
		d.Components = append(d.Components, c.Name)
	}
	if status.Schedule != nil && status.Schedule.ExpiresAt != nil {
		d.ExpiresAt = status.Schedule.ExpiresAt.UTC().Format(time.RFC3339)
	}
	d.DataGaps = datagaps.Of(e)
	d.Storage = storageOf(e.Spec)
	d.Handover = describeHandover(e, d.Storage)
	return d
}

func size(r *steading.Resources) string {
	return fmt.Sprintf("%s CPU, %s memory, %s storage", &r.CPU, &r.Memory, &r.Storage)
}

type environments struct {
	Environments []environment `json:"environments"`
	Message      string        `json:"message,omitempty"`
}

func (s *Server) list(ctx context.Context, _ struct{}) (environments, error) {
	all, err := s.reachable(ctx)
	list := environments{Environments: []environment{}}
	running, timedOut := s.runningCommands(ctx, all)
	if timedOut {
		list.Message = "running_commands may be incomplete, because a container did not respond in time. Call again"
	}
	for _, e := range all {
		d := s.describe(s.caller.Settled(ctx, e))
		d.Commands = running[e.UID]
		list.Environments = append(list.Environments, d)
	}
	return list, err
}

func (s *Server) start(ctx context.Context, in target) (environment, error) {
	return s.setState(ctx, in, steading.StateRunning)
}

func (s *Server) stop(ctx context.Context, in target) (environment, error) {
	return s.setState(ctx, in, steading.StateStopped)
}

func (s *Server) setState(ctx context.Context, in target, state steading.EnvironmentState) (environment, error) {
	e, err := s.find(ctx, in.Environment)
	if err != nil {
		return environment{}, err
	}
	e, err = s.change(ctx, e, state)
	if err != nil {
		return environment{}, err
	}
	return s.describe(e), nil
}

// change stops or starts an environment, and returns its state once the change is complete or the wait has timed out.
func (s *Server) change(ctx context.Context, e *steading.Environment, state steading.EnvironmentState) (*steading.Environment, error) {
	if err := s.dropStaleHolds(ctx, e); err != nil {
		return nil, err
	}
	to, err := s.requestState(ctx, e, state)
	if err != nil {
		return nil, err
	}
	return s.await(ctx, e, func(c *trace.Chain) bool { return c.Reached(to) }, trace.StartFailed(to))
}

// requestState stops or starts an environment without waiting.
func (s *Server) requestState(ctx context.Context, e *steading.Environment, state steading.EnvironmentState) (power.Change, error) {
	to := power.Change{State: state}
	if power.Asleep(e) { // Keep the environment running only for its usual idle timeout.
		to.Awake = e.Status.Schedule.StopAfterIdle.Duration()
	}
	err := to.Check(e)
	if err == nil && state == steading.StateStopped {
		err = containerexec.SaveKeys(ctx, s.caller, e, nil)
	}
	if err != nil {
		return to, fmt.Errorf("cannot change the state of environment %s to %s: %w", client.NameOf(e), state, err)
	}
	patch, err := s.caller.SetPower(ctx, e, client.PowerOptions{To: to})
	switch {
	case err != nil, patch == power.Patch{}:
	case state == steading.StateStopped:
		s.record(ctx, e, runtimev1.AgentStopped)
	default:
		s.record(ctx, e, runtimev1.AgentStarted)
	}
	return to, err
}

// A failureError reports the reason, from the claim's status, why the claim was rejected or has failed.
type failureError struct{ *trace.Chain }

func (f failureError) Error() string {
	why := f.Message
	if f.Cause != nil {
		why = f.Cause.Reason + ": " + describeCause(f.Claim, f.Cause)
	}
	if f.Refused() {
		return fmt.Sprintf("environment %s/%s was refused: %s. Only your user can change the size and the network rules of your environments", f.Tenant, f.Name, why)
	}
	return fmt.Sprintf("environment %s/%s has failed: %s. The environment is kept, so you can call read_logs for details", f.Tenant, f.Name, why)
}

// await watches an environment until it has succeeded or failed. A timeout is not an error, because the returned phase shows the coding
// agent that the environment is still in progress.
func (s *Server) await(ctx context.Context, e *steading.Environment, succeeded, failed func(*trace.Chain) bool) (*steading.Environment, error) {
	waiting, cancel := context.WithTimeout(ctx, timeLeft(ctx))
	defer cancel()
	var outcome error
	err := trace.Follow(waiting, s.caller, client.RefOf(e), func(c *trace.Chain) bool {
		c = c.Anticipate()
		now, ok := c.Claim.(*steading.Environment)
		if !ok || now.UID != e.UID {
			outcome = kerrors.NewNotFound(client.Environments.GroupResource(), e.Name)
			return true
		}
		e = now
		switch {
		case c.Behind:
			return false
		case succeeded(c):
			return true
		case failed(c):
			outcome = failureError{c}
		}
		return outcome != nil
	})
	if err == nil || ctx.Err() == nil && errors.Is(waiting.Err(), context.DeadlineExceeded) {
		return e, outcome
	}
	return e, err
}

func never(*trace.Chain) bool { return false }

func (s *Server) delete(ctx context.Context, in target) (environment, error) {
	e, err := s.lookUp(ctx, in.Environment)
	if err != nil {
		return environment{}, err
	}
	if !s.reach.isOwn(e) {
		return environment{}, fmt.Errorf("you did not create environment %s, so only your user can delete it", client.NameOf(e))
	}
	if s.reach.isNamed(e) && allowlist.Of(e) != nil { // New environments would no longer inherit the list.
		return environment{}, fmt.Errorf("you were given environment %s with an allowlist, so only your user can delete it", client.NameOf(e))
	}
	return s.remove(ctx, e)
}

func (s *Server) remove(ctx context.Context, e *steading.Environment) (environment, error) {
	if err := s.caller.DeleteEnvironment(ctx, e, client.DeleteOptions{}); err != nil {
		return environment{}, err
	}
	s.record(ctx, e, runtimev1.AgentDeleted)
	s.forwards.close(e.UID)
	e, err := s.await(ctx, e, never, never)
	if kerrors.IsNotFound(err) {
		return environment{Name: client.NameOf(e), Phase: "Deleted", Yours: true}, nil
	}
	return s.describe(e), err
}
