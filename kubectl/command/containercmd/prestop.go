package containercmd

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// WatchPreStop starts watching an environment's pods for failed preStop hooks. A watch is needed because only the last status of a deleted
// pod shows such a failure. The returned function stops the watch and returns the failures.
func WatchPreStop(ctx context.Context, c *client.Client, e *steading.Environment, stderr io.Writer) (failures func() error) {
	hasHook := slices.ContainsFunc(e.Spec.Containers(), func(c steading.Container) bool { return len(c.PreStop) > 0 })
	if !hasHook || e.Status.Power != steading.PowerRunning {
		return func() error { return nil }
	}
	ctx, cancel := context.WithCancel(ctx)
	result := make(chan error, 1)
	if events, err := watchPods(ctx, c, e, stderr); err != nil {
		terminal.Sayf(stderr, "Warning: cannot check whether the preStop hooks succeed: %v", err)
		result <- nil
	} else {
		go func() {
			defer events.Close() //nolint:errcheck // The stream was only read.
			result <- preStopFailures(events)
		}()
	}
	return func() error {
		cancel()
		return <-result
	}
}

func watchPods(ctx context.Context, c *client.Client, e *steading.Environment, stderr io.Writer) (io.ReadCloser, error) {
	s, err := OpenStack(ctx, c, e, stderr)
	if err != nil {
		return nil, err
	}
	cluster, err := s.Login(ctx)
	if err != nil {
		return nil, err
	}
	api, err := cluster.REST()
	if err != nil {
		return nil, err
	}
	pods := client.Ref{Resource: client.Pods, Namespace: s.Namespace()}
	return api.Get().AbsPath(pods.Path()).Param("watch", "true").Stream(ctx)
}

// preStopFailures reads the events of a pod watch until the watch closes, and returns an error for each service whose preStop hook has
// failed.
func preStopFailures(events io.Reader) error {
	failed := map[string]error{}
	for decoder := json.NewDecoder(events); ; {
		var event struct {
			Object corev1.Pod `json:"object"`
		}
		if decoder.Decode(&event) != nil {
			break
		}
		name := cmp.Or(event.Object.Labels[names.LabelService], names.RuntimeContainer)
		for _, c := range event.Object.Status.ContainerStatuses {
			if c.State.Terminated == nil {
				continue
			}
			if hook, ok := termination.ParseHookError(c.State.Terminated.Message); ok && hook.Field == service.PreStopField {
				failed[name] = fmt.Errorf("%s was stopped, but its hook %w", name, hook)
			}
		}
	}
	var all []error
	for _, name := range slices.Sorted(maps.Keys(failed)) {
		all = append(all, failed[name])
	}
	return errors.Join(all...)
}
