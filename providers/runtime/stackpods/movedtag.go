package stackpods

import (
	"cmp"
	"maps"
	"slices"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
)

// A pod contains its image's command if the in-pod agent wraps that command. This file keeps such a pod running when its tag moves to an
// image with another command or group, or when its image becomes readable, which can remove an init container.

// movedCommands returns the running containers whose image reference is unchanged, but now has another command or group, or a first digest.
func (in Input) movedCommands() (moved []string) {
	for _, c := range in.Workspace.Containers() {
		start, now := in.Starts[c.Name], in.Facts[c.Name]
		becameReadable := !in.PrepareInImage && !c.IsRuntime() && start.Image.Digest == "" && now.Digest != ""
		hasOtherCommand := !slices.Equal(start.Image.CommandOf(c.Service), now.CommandOf(c.Service))
		hasOtherGroup := start.Image.Group != now.Group
		if start.Running != "" && start.Image.Image == now.Image && (hasOtherCommand || hasOtherGroup || becameReadable) {
			moved = append(moved, c.Name)
		}
	}
	return moved
}

// withRunningCommands returns the input with the facts that the given containers were started with. The facts include the earlier digest,
// so that the next deployment reads the command again.
func (in Input) withRunningCommands(containers []string) Input {
	in.Facts = maps.Clone(in.Facts)
	for _, name := range containers {
		running := in.Starts[name].Image
		running.Volumes = in.Facts[name].Volumes
		in.Facts[name] = running
	}
	return in
}

// templateOf returns the digest of a container's pod template.
func (v Values) templateOf(container string) string {
	for _, w := range v.Workloads {
		if cmp.Or(w.Service, names.RuntimeContainer) == container {
			return w.Annotations[skipinit.AnnotationTemplate]
		}
	}
	return ""
}
