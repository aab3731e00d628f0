package runnerpool

import (
	"slices"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// unsupported describes the workflows that a pool cannot run. A runner silently skips a workflow's service containers, so nothing else
// would report the problem.
func unsupported(spec steading.RunnerPoolSpec) string {
	const noDaemon = "jobs have no docker daemon, so job containers, Docker actions and docker commands fail, and service containers are skipped: "
	switch {
	case spec.Engine != nil:
		return noDaemon + "use spec.pod.docker or spec.vm"
	case spec.Pod != nil && spec.Pod.Docker == nil:
		return noDaemon + "set spec.pod.docker"
	}
	onHost := slices.DeleteFunc(slices.Clone(spec.Labels), func(label string) bool {
		return slices.ContainsFunc(spec.Images, func(i steading.LabelImage) bool { return i.Label == label })
	})
	if len(onHost) == 0 {
		return ""
	}
	return "service containers are skipped in jobs that have no job container and run on " + strings.Join(onHost, ", ") + ": set an image for each such label in spec.images"
}
