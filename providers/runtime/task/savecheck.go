package task

import (
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/redissave/savecheck"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// checkSaves ends the Task if a service that the hold is about to stop cannot save its keys. A volume may have filled up since the last
// measurement, on which the hold is based.
func (e *external) checkSaves(ctx context.Context, all workloads) error {
	due := all.where(func(w workload) bool {
		return w.isService() && e.savesOnShutdown(w) && w.replicas > 0 && e.freezeOf(w) == nil
	})
	if len(due) == 0 {
		return nil
	}
	releases, err := e.releases(ctx)
	if err != nil {
		return err
	}
	var containers []steading.Container
	for _, r := range releases {
		if r.Spec.ForProvider.Component == nil {
			containers = r.Spec.ForProvider.Workspace.Containers()
		}
	}
	running, err := e.runningPods(ctx)
	if err == nil {
		e.requireSaves(ctx, containers, due, running)
	}
	return err
}

func (e *external) requireSaves(ctx context.Context, containers []steading.Container, due workloads, running []corev1.Pod) {
	failure := savecheck.Run(ctx, containers, func(ctx context.Context, c steading.Container, command []string) ([]byte, error) {
		for _, w := range due.where(func(w workload) bool { return w.service() == c.Name }) {
			if i := slices.IndexFunc(running, w.owns); i >= 0 {
				return e.exec(ctx, running[i].Namespace, running[i].Name, names.ServiceContainer, command)
			}
		}
		return nil, errors.New("the hold stops no pod of the service")
	})
	if failure.Cause != "" {
		e.end(v1alpha1.ReasonCannotRun, failure.Cause+", so stopping it for the backup would discard them: "+failure.Remedy)
	}
}
