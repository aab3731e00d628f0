// Package imageconfig determines the properties of a claim's image that affect its pod: the image's VOLUMEs, and whether its command needs
// an init process.
//
// These facts have two sources. A [Reader] queries the registry, which may be inaccessible to the provider. A pod's init container reports
// the VOLUMEs that it finds unmounted. The combined result is stored in an annotation of the runtime's Deployment, so that it survives a
// stop or a registry outage.
package imageconfig

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/process"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Annotation is the annotation of the runtime's Deployment that holds the image's [Facts] as JSON.
const Annotation = names.AnnotationImageFacts

// Facts holds the known properties of an image.
type Facts struct {
	// Image is the image reference in the pod.
	Image string `json:"image"`
	// Digest identifies the image whose configuration was read. It is empty if the registry returned none.
	Digest  string   `json:"digest,omitempty"`
	Volumes []string `json:"volumes,omitempty"`
	// Entrypoint and Cmd are those of the image. Both are omitted if they are too long.
	Entrypoint []string `json:"entrypoint,omitempty"`
	Cmd        []string `json:"cmd,omitempty"`
	// NoCommand is true if the image has neither Entrypoint nor Cmd, such as an image built from scratch.
	NoCommand bool `json:"noCommand,omitempty"`
	// Group is the numeric group of the image's USER, or "". The kubelet passes only the user to the container runtime.
	Group string `json:"group,omitempty"`
}

// Of returns the facts in a Deployment's annotations, or the zero value.
func Of(annotations map[string]string) Facts {
	var f Facts
	if json.Unmarshal([]byte(annotations[Annotation]), &f) != nil {
		return Facts{}
	}
	f.Volumes = imagevolumes.Clean(f.Volumes)
	return f
}

// String returns the value of [Annotation].
func (f Facts) String() string {
	raw, _ := json.Marshal(f) //nolint:errchkjson // Strings and booleans always encode.
	return string(raw)
}

// With returns the facts with additional volumes.
func (f Facts) With(found []string) Facts {
	f.Volumes = imagevolumes.Clean(slices.Concat(f.Volumes, found))
	return f
}

// Check returns an error if the image declares more volumes than can be persisted.
func (f Facts) Check() error {
	if len(f.Volumes) > imagevolumes.MaxVolumes {
		return fmt.Errorf("image %s declares %d volumes, but at most %d can be persisted: build the image with fewer volumes", f.Image, len(f.Volumes), imagevolumes.MaxVolumes)
	}
	return nil
}

// An Init identifies the init process that starts a runtime's command. Its values are the names that the runtime chart uses.
type Init string

// These are the values of Init.
const (
	NoInit Init = ""
	// Agent uses Steading's in-pod agent as init, which starts the container's command.
	Agent Init = "agent"
	// Pause uses the pod's pause process as init. It works without knowing the image's command, but output that is written to
	// /proc/1/fd/1 is lost.
	Pause Init = "pause"
)

// InitFor chooses the init process for a container that runs this image with the settings r. A container gets one by default, because a
// backup cannot freeze a container's first process.
func (f Facts) InitFor(r steading.Service) Init {
	line := f.CommandOf(r)
	switch wanted := ptr.Deref(r.Init, len(line) > 0 && !process.HasInit(line)); {
	case !wanted:
		return NoInit
	case len(line) > 0:
		return Agent
	default:
		return Pause
	}
}

// CommandOf returns the command line of a container that runs this image with the settings r, or nil if the command is unknown.
func (f Facts) CommandOf(r steading.Service) []string {
	switch {
	case len(r.Command) > 0:
		return slices.Concat(r.Command, r.Args)
	case !f.knowsCommand():
		return nil
	case len(r.Args) > 0:
		return slices.Concat(f.Entrypoint, r.Args)
	default:
		return slices.Concat(f.Entrypoint, f.Cmd)
	}
}

func (f Facts) knowsCommand() bool { return f.NoCommand || len(f.Entrypoint)+len(f.Cmd) > 0 }

// ReportOf returns what a pod's init container has reported, or the unmounted VOLUMEs that a service's main container has found. It returns
// false if there is no report, as with simulated pods.
func ReportOf(pod *corev1.Pod) (imagevolumes.Report, bool) {
	if ended := lastExit(pod.Status.ContainerStatuses, names.ServiceContainer); ended != nil {
		if report, _ := imagevolumes.ParseReport(ended.Message); len(report.Missing) > 0 {
			return imagevolumes.Report{Missing: report.Missing}, true
		}
	}
	if ended := lastExit(pod.Status.InitContainerStatuses, imagevolumes.Container); ended != nil {
		return imagevolumes.ParseReport(ended.Message)
	}
	return imagevolumes.ParseReport(pod.Annotations[podstate.AnnotationReport])
}

// lastExit returns the latest termination of a container, or nil.
func lastExit(all []corev1.ContainerStatus, name string) *corev1.ContainerStateTerminated {
	for _, c := range all {
		if c.Name == name {
			return cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated)
		}
	}
	return nil
}
