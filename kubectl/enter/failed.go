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
	"github.com/steading-dev/steading/internal/podlog"
	"github.com/steading-dev/steading/kubectl/client"
)

func (p pod) holdingUp(container string) string { return podlog.HoldingUp(&p.Pod, container) }

// rests reports whether a container has been started again after its command has completed, or has failed for the last time.
func (p pod) rests(container string) bool {
	c := p.status(container)
	return c.State.Running != nil && isLastRun(c.LastTerminationState.Terminated)
}

// isLastRun reports whether the agent has announced that the command does not run again in this pod. The run may be nil.
func isLastRun(run *corev1.ContainerStateTerminated) bool {
	return run != nil && (run.Message == service.Finished || run.Message == service.Exhausted)
}

func (p pod) status(container string) corev1.ContainerStatus { return podlog.Status(&p.Pod, container) }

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
	kept, err := client.Get[corev1.ConfigMap](ctx, c, client.Ref{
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
