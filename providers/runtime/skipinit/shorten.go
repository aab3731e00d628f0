package skipinit

import (
	"cmp"
	"encoding/json"
	"path"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
)

// annotationLeftOut is the annotation that holds a Deployment's [leftOut].
const annotationLeftOut = "steading.dev/left-out"

// maxLeftOut is the maximum size of annotationLeftOut. It is far below the limit of 256 KiB for all annotations.
const maxLeftOut = 64 << 10

// leftOut contains the parts of the pod that [Apply] removes and [Undo] restores.
type leftOut struct {
	InitContainers []corev1.Container `json:"initContainers"`
	// Main is the pod's first container. Undo does not restore its resources, because the environment's class adds to them after this copy
	// is made, nor its name and variables, which a quick start does not change.
	Main corev1.Container `json:"main"`
}

// Settings holds the settings for a quick start.
type Settings struct {
	Record Record
	// HomeVolume is the name of the pod's volume that contains the in-pod agent's binary.
	HomeVolume string
	// Command replaces the container's command and arguments.
	Command []string
	// StartupProbe or ReadinessProbe signals the end of the wait for other services. Neither is used if the container has a startup probe,
	// and the container's own readiness probe takes precedence.
	StartupProbe, ReadinessProbe *corev1.Probe
	// HasManyVariables keeps the variables out of the annotation, where they would double the size of the Deployment.
	HasManyVariables bool
}

// Apply configures a Deployment's pods for a quick start. It leaves them unchanged if their init containers are too large to be saved for
// [Undo].
func Apply(d *appsv1.Deployment, s Settings) {
	pod := &d.Spec.Template.Spec
	saved := leftOut{InitContainers: pod.InitContainers, Main: pod.Containers[0]}
	if s.HasManyVariables {
		saved.Main.Env = nil
		saved.Main.Name = "" // After a rollback to v0.10.0, the API server then rejects the container that has no variables.
	}
	full, _ := json.Marshal(saved) //nolint:errchkjson // Kubernetes types always encode.
	if len(full) > maxLeftOut {
		return
	}
	report, _ := json.Marshal(s.Record.Report) //nolint:errchkjson // Strings always encode.
	d.Annotations[annotationLeftOut] = string(full)
	d.Spec.Template.Annotations[podstate.AnnotationReport] = string(report)
	s.Record.Annotate(d.Annotations)

	// Keep the init container that runs the command of a one-off service, and the one whose result does not outlive the pod.
	pod.InitContainers = slices.DeleteFunc(pod.InitContainers, func(c corev1.Container) bool {
		return c.Name != names.ServiceContainer && c.Name != names.TrustContainer
	})
	main := &pod.Containers[0]
	for i := range pod.InitContainers {
		if c := &pod.InitContainers[i]; c.Name == names.ServiceContainer {
			main = c
		} else {
			s.useRecord(c)
		}
	}
	s.useRecord(main)
	main.Command, main.Args = s.Command, nil
	if main.StartupProbe == nil {
		main.StartupProbe = s.StartupProbe
		main.ReadinessProbe = cmp.Or(main.ReadinessProbe, s.ReadinessProbe)
	}
}

// useRecord makes a container use the image and the copy of the in-pod agent from the recorded full start.
func (s Settings) useRecord(c *corev1.Container) {
	if !strings.Contains(c.Image, "@") {
		c.Image += "@" + s.Record.Image.Digest
	}
	for i, m := range c.VolumeMounts {
		if m.MountPath == path.Dir(agent.Path) {
			c.VolumeMounts[i] = corev1.VolumeMount{Name: s.HomeVolume, MountPath: m.MountPath, SubPath: s.Record.Report.Agent, ReadOnly: true}
		}
	}
}

// SkipsInitContainers reports whether a Deployment's pods are configured for a quick start.
func SkipsInitContainers(d metav1.Object) bool { return d.GetAnnotations()[annotationLeftOut] != "" }

// Undo configures the Deployment for a full start, and reports whether it changed the Deployment. A running pod is then replaced.
func Undo(d *appsv1.Deployment) (changed bool) {
	_, changed = d.Annotations[annotationRecord]
	delete(d.Annotations, annotationRecord)
	var full leftOut
	if json.Unmarshal([]byte(d.Annotations[annotationLeftOut]), &full) != nil || len(d.Spec.Template.Spec.Containers) == 0 {
		return changed
	}
	pod := &d.Spec.Template.Spec
	full.Main.Name = pod.Containers[0].Name
	full.Main.Env = pod.Containers[0].Env
	full.Main.Resources = pod.Containers[0].Resources
	pod.InitContainers = full.InitContainers
	pod.Containers[0] = full.Main
	delete(d.Annotations, annotationLeftOut)
	delete(d.Spec.Template.Annotations, podstate.AnnotationReport)
	return true
}
