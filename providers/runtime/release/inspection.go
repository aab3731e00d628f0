package release

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/portcheck"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

// soonestInspection and latestInspection bound the interval for checking a port that is not listening. The interval grows with the time
// since the container's first inspection. Listening ports are not checked again.
const soonestInspection, latestInspection = 2 * time.Second, time.Minute

// An inspection holds the last response of the in-pod agent during one run of the runtime's container.
type inspection struct {
	container   string
	first, last time.Time
	answered    bool
	agent.Inspection
}

// inspections holds each Release's inspection in memory.
type inspections struct{ sync.Map }

// inspectRuntime adds to the observation which files are not persisted and which ports are not listening. It returns the delay until the
// next inspection, or zero.
func (e *external) inspectRuntime(ctx context.Context, mg *v1alpha1.Release, r *rollout.Progress, seen *v1alpha1.WorkspaceObservation) time.Duration {
	report, reported := imageconfig.ReportOf(r.Pod)
	runtime := mg.Spec.ForProvider.Workspace.Runtime
	if !reported || runtime == nil || mg.Spec.ForProvider.Workspace.GetStack().Alone {
		return 0
	}
	notes, container := []string{report.NotKept}, runtimeContainerID(r.Pod)
	if r.Facts.Digest == "" && !strings.HasPrefix(container, "containerd:") && !strings.HasPrefix(container, "docker:") {
		notes = append(notes, "the image's volumes are unknown and are not persisted, because neither the registry nor the node reports them: "+
			"set spec.runtime.home.path to the directory with the data")
	}
	var ports []portcheck.Port
	for _, p := range runtime.Ports {
		ports = append(ports, portcheck.Port{Name: p.Name, Number: p.Port})
	}
	var again time.Duration
	if len(ports) > 0 || r.Facts.Digest == "" && len(r.Facts.Volumes) > 0 || slices.ContainsFunc(runtime.Setup, steading.SetupStep.UnlessKept) {
		var i inspection
		i, again = e.inspection(ctx, mg, r.Pod, ports)
		if len(i.Passing) > 0 {
			notes = append(notes, "data saved in "+strings.Join(i.Passing, ", ")+" is lost at each stop, since the image declares "+
				"that VOLUME through a symbolic link: give the Tenant's pull Secret read access to the image, or declare the real path")
		}
		for _, step := range runtime.Setup {
			if path := i.Repeated[step.Name]; path != "" {
				notes = append(notes, fmt.Sprintf("set-up step %s runs at each start, since it writes %.200s, which is lost at each stop: "+
					"move that part of the step into the image's Dockerfile", step.Name, path))
			}
		}
		seen.Ports = i.portStatus(ports)
	}
	seen.NotKept = framework.CleanMessage(strings.Join(slices.DeleteFunc(notes, func(n string) bool { return n == "" }), "; "))
	return again
}

// inspection queries the in-pod agent if an inspection is due. It returns the last response and the delay until the next query.
func (e *external) inspection(ctx context.Context, mg *v1alpha1.Release, pod *corev1.Pod, ports []portcheck.Port) (inspection, time.Duration) {
	stored, _ := e.inspections.Load(keyOf(mg))
	i, _ := stored.(inspection)
	now := e.o.Clock.Now()
	if id := runtimeContainerID(pod); id != i.container {
		i = inspection{container: id, first: now}
	}
	settled := func() bool { return i.answered && i.Problem(ports) == "" }
	due := func() time.Time {
		return i.last.Add(min(max(i.last.Sub(i.first)/4, soonestInspection), latestInspection))
	}
	if !settled() && (i.last.IsZero() || !now.Before(due())) {
		if answer, err := e.cluster.inspect(ctx, pod); err == nil {
			i.Inspection, i.answered = answer, true
		}
		i.last = now
		e.inspections.Store(keyOf(mg), i)
	}
	if settled() {
		return i, 0
	}
	return i, max(due().Sub(now), time.Second)
}

func (i inspection) portStatus(ports []portcheck.Port) *v1alpha1.Verdict {
	switch problem := i.Problem(ports); {
	case !i.answered || len(ports) == 0:
		return nil
	case problem != "":
		return &v1alpha1.Verdict{Reason: string(steading.ReasonNotListening), Message: problem}
	default:
		return &v1alpha1.Verdict{OK: true}
	}
}

func runtimeContainerID(pod *corev1.Pod) string {
	for _, c := range pod.Status.ContainerStatuses {
		if c.Name == names.RuntimeContainer {
			return c.ContainerID
		}
	}
	return ""
}

func (c connectedCluster) inspect(ctx context.Context, pod *corev1.Pod) (agent.Inspection, error) {
	i := agent.Inspection{}
	out, err := c.Exec(ctx, pod.Namespace, pod.Name, names.RuntimeContainer, agent.InspectCommand())
	if err != nil {
		return i, err
	}
	err = json.Unmarshal(out, &i)
	return i, errors.Wrap(err, "cannot read the agent's response")
}
