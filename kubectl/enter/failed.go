package enter

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/kubectl/caller"
)

// holdingUp returns the init container that a container waits for, because it runs or has failed. Otherwise it returns the container.
func (p pod) holdingUp(container string) string {
	waits := func(c corev1.ContainerStatus) bool { return c.Name == container && c.State.Waiting != nil }
	if !slices.ContainsFunc(slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses), waits) {
		return container
	}
	for _, c := range p.Status.InitContainerStatuses {
		done := c.State.Terminated != nil && c.State.Terminated.ExitCode == 0
		sidecar := slices.ContainsFunc(p.Spec.InitContainers, func(s corev1.Container) bool { return s.Name == c.Name && s.RestartPolicy != nil })
		if began := c.State.Waiting == nil || c.LastTerminationState.Terminated != nil; began && !done && (!sidecar || !c.Ready) {
			return c.Name
		}
	}
	return container
}

// rests reports whether a container has been started again after its command has completed.
func (p pod) rests(container string) bool {
	c := p.status(container)
	return c.State.Running != nil && c.LastTerminationState.Terminated != nil && c.LastTerminationState.Terminated.Message == service.Finished
}

// status is the zero value for a container that has none yet.
func (p pod) status(container string) corev1.ContainerStatus {
	for _, c := range slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses) {
		if c.Name == container {
			return c
		}
	}
	return corev1.ContainerStatus{}
}

// rolledBackLog prints what the platform kept of the log of the last version that was rolled back.
func (n *namespace) rolledBackLog(ctx context.Context, query url.Values, out io.Writer) error {
	release := names.Release(n.tenant)
	if n.component != "" {
		release = names.ComponentRelease(n.tenant, n.component)
	}
	return n.keptLog(ctx, names.FailedLog(release), "a version that was rolled back", query, out)
}

// keptLog prints a log that the platform has put into a ConfigMap, since its pod is gone.
func (n *namespace) keptLog(ctx context.Context, configMap, of string, query url.Values, out io.Writer) error {
	c, err := n.login(ctx)
	if err != nil {
		return err
	}
	kept, err := caller.Get[corev1.ConfigMap](ctx, c, caller.Ref{
		Resource: corev1.SchemeGroupVersion.WithResource("configmaps"), Namespace: n.namespace(), Name: configMap,
	})
	if kerrors.IsNotFound(err) {
		return fmt.Errorf("environment %s has no log of %s: run kubectl steading why %s", n.env.Name, of, n.name())
	}
	if err != nil {
		return err
	}
	lines := slices.Collect(bytes.Lines(kept.BinaryData[names.FailedLogKey]))
	if tail, err := strconv.Atoi(query.Get("tailLines")); err == nil {
		lines = lines[max(0, len(lines)-tail):]
	}
	_, err = out.Write(bytes.Join(lines, nil))
	return err
}
