// Package imagefacts knows what a pod has to allow for before it runs a claim's image: the image's VOLUMEs, and whether its command
// wants an init.
//
// Facts have two sources. A [Reader] asks the registry, which may be closed to the provider. A pod's init container reports the
// VOLUMEs that it finds unmounted. The runtime's Deployment keeps the sum in an annotation, so that a stop or an outage of the
// registry forgets nothing.
package imagefacts

import (
	"encoding/json"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/process"
	"github.com/steading-dev/steading/agent/volumes"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Annotation of the runtime's Deployment that holds its [Facts] as JSON.
const Annotation = names.AnnotationImageFacts

// Facts about an image.
type Facts struct {
	// Image as the pod names it.
	Image string `json:"image"`
	// Digest whose configuration was read. Empty: the registry gave none.
	Digest  string   `json:"digest,omitempty"`
	Volumes []string `json:"volumes,omitempty"`
	// Entrypoint and Cmd of the image. Both are left out if they are long.
	Entrypoint []string `json:"entrypoint,omitempty"`
	Cmd        []string `json:"cmd,omitempty"`
	// NoCommand is true of an image that has neither, such as one built from scratch.
	NoCommand bool `json:"noCommand,omitempty"`
}

// Of returns the facts in a Deployment's annotations, or the zero value.
func Of(annotations map[string]string) Facts {
	var f Facts
	if json.Unmarshal([]byte(annotations[Annotation]), &f) != nil {
		return Facts{}
	}
	f.Volumes = volumes.Clean(f.Volumes)
	return f
}

// String is the value of [Annotation].
func (f Facts) String() string {
	raw, _ := json.Marshal(f) //nolint:errchkjson // It holds only text.
	return string(raw)
}

// With returns the facts with further volumes.
func (f Facts) With(found []string) Facts {
	f.Volumes = volumes.Clean(slices.Concat(f.Volumes, found))
	return f
}

// Check refuses an image whose volumes cannot all be kept.
func (f Facts) Check() error {
	if len(f.Volumes) > volumes.Most {
		return fmt.Errorf("image %s declares %d volumes, and at most %d can be kept: build it with fewer", f.Image, len(f.Volumes), volumes.Most)
	}
	return nil
}

// An Init is the process in front of a runtime's command, as the runtime chart names it.
type Init string

// Inits.
const (
	NoInit Init = ""
	// Agent starts the claim's command.
	Agent Init = "agent"
	// Pause is the pod's own first process. It needs no knowledge of the image's command, which the node may have in another version.
	Pause Init = "pause"
)

// InitFor chooses the init of a container with this image.
func (f Facts) InitFor(r steading.Service) Init {
	line := f.CommandOf(r)
	switch asked := r.Init != nil; {
	case asked && !*r.Init:
		return NoInit
	case len(r.Command) > 0 && (asked || !process.IsInit(line)):
		return Agent
	case asked, len(r.Command) == 0 && len(line) > 0 && process.WantsInit(line):
		return Pause
	default:
		return NoInit
	}
}

// CommandOf returns the command line of a container with this image, or nothing if that is not known.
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

// ReportOf returns what a pod's init container has reported. It returns false if there is no report, as with simulated pods.
func ReportOf(pod *corev1.Pod) (volumes.Report, bool) {
	for _, c := range pod.Status.InitContainerStatuses {
		for _, ended := range []*corev1.ContainerStateTerminated{c.State.Terminated, c.LastTerminationState.Terminated} {
			if c.Name == volumes.Container && ended != nil {
				return volumes.ParseReport(ended.Message)
			}
		}
	}
	return volumes.ParseReport(pod.Annotations[podstate.AnnotationReport])
}
