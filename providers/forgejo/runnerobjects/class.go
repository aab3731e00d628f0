package runnerobjects

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
)

// classify applies the job namespace's workload class, if it has one, to a pool's pod template.
func classify(t *corev1.PodTemplateSpec, c v1alpha1.RunnerConfig) error {
	if c.Class == nil {
		return nil
	}
	if err := class.Pod(c.Class, &t.Spec); err != nil {
		return refused(podField+".spec", "the pod requests %s: remove that setting, or ask an operator for a job namespace of another class", err)
	}
	t.Annotations = union(t.Annotations, c.Class.PodAnnotations)
	return nil
}
