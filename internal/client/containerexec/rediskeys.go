package containerexec

import (
	"context"
	"fmt"
	"io"
	"net/url"
	"slices"
	"time"

	"k8s.io/client-go/tools/remotecommand"

	"github.com/steading-dev/steading/agent/redissave/savecheck"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
)

// saveTimeout limits the save of one server, including the connection to its cluster.
const saveTimeout = 90 * time.Second

// An UnsavedError means that a stop or a restart would discard the keys that a Redis server cannot save.
type UnsavedError struct {
	savecheck.Failure
	// Environment is the environment's name as TENANT/NAME.
	Environment string
}

func (e *UnsavedError) Error() string {
	return fmt.Sprintf("%s. To keep its recent changes, %s. To stop anyway and lose them, run kubectl steading down -t 0 %s", e.Cause, e.Remedy, e.Environment)
}

// SaveKeys makes the Redis servers among the named containers save their keys, and returns an [*UnsavedError] if one cannot. Call it before
// a user's stop or restart. Without names, it applies to all containers. It sends no request unless such a server is running, and ignores a
// server that the caller cannot reach: the platform then reports a loss after the stop.
func SaveKeys(ctx context.Context, c *client.Client, e *steading.Environment, containers []string) error {
	if e.Spec.State != steading.StateRunning || e.Status.Context == nil || power.Stopped(e) {
		return nil
	}
	selected := slices.DeleteFunc(e.Spec.Containers(), func(c steading.Container) bool {
		return len(containers) > 0 && !slices.Contains(containers, c.Name) || power.IsStopped(e, c.Name)
	})
	failure := savecheck.Run(ctx, selected, func(ctx context.Context, in steading.Container, command []string) ([]byte, error) {
		ctx, cancel := context.WithTimeout(ctx, saveTimeout)
		defer cancel()
		return output(ctx, c, e, in, command)
	})
	if failure.Cause != "" {
		return &UnsavedError{Failure: failure, Environment: client.NameOf(e)}
	}
	return ctx.Err()
}

// output runs a command in a container, and returns its standard output.
func output(ctx context.Context, c *client.Client, e *steading.Environment, in steading.Container, command []string) ([]byte, error) {
	t, err := c.Target(e, client.Selector{Service: in.Name}, io.Discard)
	if err != nil {
		return nil, err
	}
	if _, err := t.NamespaceClient(ctx); err != nil {
		return nil, err
	}
	pod, via, err := t.SelectedPod(ctx)
	if err != nil {
		return nil, err
	}
	out := &Head{}
	query := url.Values{"container": {t.ContainerIn(&pod)}, "command": command, "stdout": {"true"}}
	err = Pod{Pod: &pod, Via: via}.Stream(ctx, "exec", query, remotecommand.StreamOptions{Stdout: out})
	return []byte(out.Text), err
}
