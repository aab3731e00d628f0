package containercmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
)

// RestartOptions configure [Restart].
type RestartOptions struct {
	// Services are the names or aliases of the services to restart.
	Services []string
	// Wait waits until the services, and those that restart with them, are running again. For a one-off service, it waits for completion.
	Wait bool
	// Timeout limits the wait. Zero means no limit.
	Timeout time.Duration
	// DryRun only validates the request on the API server.
	DryRun   bool
	Progress io.Writer
	// Enough optionally ends the wait for a new pod that exists but is not ready yet, by returning true.
	Enough func() bool
}

// A StartError means that an awaited pod has failed, or that a service which the pod waits for has failed.
type StartError struct{ error }

// Restart replaces the pods of the given services. One-off services among them run again.
func Restart(ctx context.Context, c *client.Client, env *steading.Environment, o RestartOptions) error {
	containers, err := client.ContainerNames(env, o.Services)
	if err != nil {
		return err
	}
	patch, asked := power.Restarting(env, containers)
	v, err := new(choice).visitOf(c, env, o.Progress)
	if err != nil {
		return err
	}
	if power.Stopped(env) || env.Spec.State == steading.StateStopped {
		return v.Missing("pod")
	}
	if err := power.CheckRollback(env); err != nil {
		return err
	}
	if err := v.annotate(ctx, patch.Metadata.Annotations, o.DryRun); err != nil {
		return err
	}
	power.SayFollowers(o.Progress, env, containers)
	if !o.Wait || o.DryRun {
		return nil
	}
	return v.awaitRestart(ctx, containers, asked, o)
}

// AwaitRestart waits for the new pods of o.Services, as [Restart] does. The caller must have set their restart annotations to the given
// timestamp.
func AwaitRestart(ctx context.Context, c *client.Client, env *steading.Environment, asked string, o RestartOptions) error {
	v, err := new(choice).visitOf(c, env, o.Progress)
	if err != nil {
		return err
	}
	return v.awaitRestart(ctx, o.Services, asked, o)
}

func (v *visit) awaitRestart(ctx context.Context, containers []string, asked string, o RestartOptions) error {
	n, err := v.inNamespace(ctx)
	if err != nil {
		return err
	}
	done := func(p pod) bool { return p.isReady() || o.Enough != nil && o.Enough() }
	for _, name := range dependenciesFirst(v.Env.Spec, containers) {
		n.Sayf("Waiting for the new pod of %s", name)
		if _, err := n.awaitPod(ctx, name, o.Timeout, func(p pod) bool { return p.restartedAt(asked) }, done); err != nil {
			return err
		}
	}
	for _, f := range power.Followers(v.Env, containers) {
		if _, err := n.awaitPod(ctx, f.Name, o.Timeout, func(pod) bool { return true }, done); err != nil {
			return err
		}
	}
	return nil
}

// dependenciesFirst sorts containers so that each comes after its dependencies. When the caller waits in this order, it detects a failed
// dependency before it waits for a pod that cannot start.
func dependenciesFirst(spec steading.EnvironmentSpec, containers []string) []string {
	needs := func(name string) int { return len(power.Needed(spec, []string{name})) }
	return slices.SortedStableFunc(slices.Values(containers), func(a, b string) int { return needs(a) - needs(b) })
}

// annotate patches the claim's annotations. A nil value removes the annotation.
func (v *visit) annotate(ctx context.Context, annotations map[string]*string, dryRun bool) error {
	var patch power.AnnotationPatch
	patch.Metadata.Annotations = annotations
	ref := client.RefOf(v.Env)
	ref.DryRun = dryRun
	return v.Client.Patch(ctx, ref, patch)
}

func (v *visit) inNamespace(ctx context.Context) (*namespace, error) {
	p, err := v.place(ctx)
	if n, ok := p.(*namespace); ok || err != nil {
		return n, err
	}
	return nil, fmt.Errorf("environment %s is on a machine, where it has one container: use kubectl steading exec", v.Env.Name)
}

// awaitPod waits until a container has a pod that satisfies both predicates. It fails if that pod fails, or if a service that the pod
// waits for fails.
func (n *namespace) awaitPod(ctx context.Context, container string, timeout time.Duration, expected, done func(pod) bool) (p pod, _ error) {
	slow := time.AfterFunc(client.ProviderTimeout, func() {
		n.Sayf("Still waiting for a new pod of %s: see kubectl steading why %s.", container, n.Name())
	})
	defer slow.Stop()
	err := client.Await(ctx, timeout, func(ctx context.Context) (_ bool, err error) {
		p, err = n.servicePod(ctx, container)
		switch {
		case errors.As(err, new(client.MissingError)):
			return false, checkNotDeleted(ctx, n.Client, n.Env)
		case err != nil && !errors.Is(err, client.ErrSimulated):
			return false, err
		case p.DeletionTimestamp != nil || !expected(p):
			return false, nil
		}
		slow.Stop()
		switch v := podstate.Judge(&p.Pod); {
		case v.Exhausted():
			return false, StartError{fmt.Errorf("service %s: %s: run kubectl steading logs %s %[1]s", container, v.Problem(), n.Name())}
		case done(p):
			return true, nil
		case v.Failing():
			return false, StartError{fmt.Errorf("%s cannot start (%s): run kubectl steading logs %s %[1]s", container, v.Reason, n.Name())}
		case p.Annotations[names.AnnotationHeld] != "", p.runs(n.containerOf(p)) && !podstate.WaitsInContainer(&p.Pod): // The pod is not waiting for a dependency.
			return false, nil
		default:
			return false, n.checkDependencies(ctx, container)
		}
	})
	if errors.Is(err, client.ErrTimeout) {
		return p, fmt.Errorf("%s has not started within %s: run kubectl steading why %s", container, timeout, n.Name())
	}
	return p, err
}

// checkNotDeleted returns an error if the environment is being deleted or no longer exists, in which case it gets no new pod.
func checkNotDeleted(ctx context.Context, c *client.Client, e *steading.Environment) error {
	now, err := client.Get[steading.Environment](ctx, c, client.RefOf(e))
	if kerrors.IsNotFound(err) || err == nil && (now.DeletionTimestamp != nil || now.UID != e.UID) {
		return fmt.Errorf("environment %s was deleted", e.Name)
	}
	return err
}

// checkDependencies returns an error if a container is waiting for a service that has failed. It reads the pods instead of the claim's
// status, because the status may still show the failure of a pod that has been replaced.
func (n *namespace) checkDependencies(ctx context.Context, container string) error {
	var problem string
	failed := power.FailedDependency(n.Env.Spec, container, func(service string) steading.ServiceState {
		p, err := n.servicePod(ctx, service)
		if err != nil { // No pod yet, or an error that the caller's next request reports.
			return steading.ServicePending
		}
		switch v := podstate.Judge(&p.Pod); {
		case v.Failing():
			problem = v.Problem()
			return steading.ServiceFailed
		case v.State == podstate.Starting:
			return steading.ServiceWaiting
		default:
			return steading.ServiceRunning
		}
	})
	if failed == "" {
		return nil
	}
	return StartError{fmt.Errorf("%s waits for %s, which has failed (%s). Check kubectl steading logs %s %[2]s, correct the cause, and restart %[2]s",
		container, failed, problem, n.Name())}
}

func (p pod) restartedAt(asked string) bool { return power.RestartedAt(&p.Pod, asked) }

func (p pod) isReady() bool { return podstate.IsReady(&p.Pod) }
