package client

import (
	"context"
	"errors"
	"fmt"
	"io"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/display"
	"github.com/steading-dev/steading/internal/client/power"
)

// ErrSimulated means that the cluster only simulates pods.
var ErrSimulated = errors.New("this cluster only simulates pods, so there is no container to connect to: " +
	"run \"make down\", which erases all environments, volumes and backups, and \"make up NODE=containerd\"; then create environments with --on platform, because the context \"edge\" is always simulated")

// A MissingError means that the requested pod or container does not currently exist in the environment.
type MissingError struct{ error }

// A Selector selects a container of an environment, and the route to it. The zero value selects the runtime.
type Selector struct {
	Service, Component, Container string
	// ForceRelay reaches a Context's cluster through the platform, without trying a direct connection first.
	ForceRelay bool
}

// A Target identifies a container of an environment, and holds the clients for operations such as reading the container's log.
type Target struct {
	Selector
	// Client connects to the platform's cluster.
	Client *Client
	Env    *steading.Environment
	Tenant string
	// Progress receives messages for the user. It may be nil.
	Progress io.Writer
	// Login returns a client for the environment's namespace. [Target.Connect] sets it, unless the environment runs on a machine.
	Login func(context.Context) (*Client, error)

	// onStoppedLog is called before a log from before a stop is written. [Target.LogReader] sets it.
	onStoppedLog func()
}

// Target validates a selector and returns the Target for it. It sends no request.
func (c *Client) Target(env *steading.Environment, s Selector, progress io.Writer) (*Target, error) {
	t := &Target{Selector: s, Client: c, Env: env, Progress: progress}
	t.Tenant, _ = names.TenantOf(env.Namespace)
	if err := t.resolveService(); err != nil {
		return nil, err
	}
	if env.Status.Context == nil {
		return nil, t.Missing("cluster or machine assigned")
	}
	if paused := env.Status.GetCondition(steading.ConditionPaused); paused.Status == corev1.ConditionTrue {
		t.Sayf("Environment %s is %s. Its processes may not respond during the pause.", env.Name, paused.Message)
	}
	return t, nil
}

// Connect prepares access to the target. For an environment on a machine, it returns the machine's relay. For an environment on a cluster,
// it returns nil and sets t.Login, which uses the caller's own credential if that is sufficient, and tokens otherwise. A relayed connection
// to the cluster stays open until ctx is done.
func (t *Target) Connect(ctx context.Context) (*Relay, error) {
	if t.OnPlatform() {
		if allowed, err := t.MayExec(ctx); err != nil || allowed {
			t.Login = func(context.Context) (*Client, error) { return t.Client, nil }
			return nil, err
		}
	}
	if machine, err := t.machineRelay(ctx); machine != nil || err != nil {
		return machine, err
	}
	s, err := t.NewTokenSession(ctx)
	if err == nil {
		t.Login = s.client
	}
	return nil, err
}

// NamespaceClient calls [Target.Connect] for an operation that needs pods, and returns a client for the environment's namespace.
func (t *Target) NamespaceClient(ctx context.Context) (*Client, error) {
	machine, err := t.Connect(ctx)
	if err != nil {
		return nil, err
	}
	if machine != nil {
		return nil, fmt.Errorf("environment %s is on a machine, where it has one container and no pods", t.Env.Name)
	}
	return t.Login(ctx)
}

// machineRelay returns the relay to the environment's machine, or nil if the environment runs on a cluster.
func (t *Target) machineRelay(ctx context.Context) (*Relay, error) {
	if t.OnPlatform() {
		return nil, nil //nolint:nilnil // Nil means that the environment does not run on a machine.
	}
	on, err := Get[steading.Context](ctx, t.Client, Ref{Resource: Contexts, Namespace: t.Env.Namespace, Name: t.Env.Status.Context.Name})
	if err != nil || on.Spec.Machine == nil {
		return nil, err
	}
	if t.Component != "" || t.Container != "" && t.Container != names.RuntimeContainer {
		return nil, fmt.Errorf("environment %s is one container on a machine: omit --component and --container", t.Env.Name)
	}
	return t.relayTo(names.MachineRelay, "environments/"+t.Env.Name), nil
}

// MayExec reports whether the caller's own credential gives access to the environment's pods. An operator's credential might not.
func (t *Target) MayExec(ctx context.Context) (bool, error) {
	return t.Client.May(ctx, "create", Ref{Resource: Pods, Subresource: "exec", Namespace: t.Namespace()})
}

// OnPlatform reports whether the environment runs on the platform's cluster.
func (t *Target) OnPlatform() bool { return t.Env.Status.Context.Name == steading.PlatformContext }

// Name returns the environment's name as TENANT/NAME.
func (t *Target) Name() string { return t.Tenant + "/" + t.Env.Name }

// Namespace returns the namespace of the environment's pods.
func (t *Target) Namespace() string { return names.EnvironmentNamespace(t.Tenant, t.Env.Name) }

// Missing returns a [MissingError] for the object that the argument describes, such as a pod. If the environment or service is stopped,
// the error reports that as the cause.
func (t *Target) Missing(what string) error {
	if power.Stopped(t.Env) {
		return MissingError{fmt.Errorf("environment %s is stopped: run kubectl steading start %s", t.Env.Name, t.Name())}
	}
	if power.IsStopped(t.Env, t.Service) {
		return MissingError{fmt.Errorf("service %s is stopped: run kubectl steading start %s %[1]s", t.Service, t.Name())}
	}
	return MissingError{fmt.Errorf("environment %s has no %s: run kubectl steading why %s", t.Env.Name, what, t.Name())}
}

// Sayf writes one line to t.Progress.
func (t *Target) Sayf(format string, args ...any) { display.Sayf(t.Progress, format, args...) }
