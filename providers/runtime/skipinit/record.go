package skipinit

import (
	"encoding/json"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	"github.com/steading-dev/steading/providers/runtime/earlystart"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

const (
	// AnnotationPreparation on a pod identifies the work that its init containers do in a full start.
	AnnotationPreparation = names.AnnotationPreparation
	// AnnotationTemplate on a Deployment identifies its pod template for a full start.
	AnnotationTemplate = "steading.dev/template"
	// annotationRecord is the annotation that holds a Deployment's [Record].
	annotationRecord = "steading.dev/prepared"
)

// AgentContainer is the name of the init container that only installs the agent. In a pod that neither has it nor mounts the agent,
// [imagevolumes.Container] runs the agent's image instead of the service's.
const AgentContainer = "agent"

// A Record describes the result of a full start.
type Record struct {
	// Preparation is the pod's [AnnotationPreparation].
	Preparation string `json:"preparation"`
	// Image is the image that ran, with its digest.
	Image imageconfig.Facts `json:"image"`
	// Claims maps the name of each PersistentVolumeClaim that was prepared to its UID.
	Claims map[string]types.UID `json:"claims"`
	// Report combines the reports of the init containers.
	Report imagevolumes.Report `json:"report"`
}

// Annotate stores the record in a Deployment's annotations.
func (r Record) Annotate(annotations map[string]string) {
	raw, _ := json.Marshal(r) //nolint:errchkjson // Strings always encode.
	annotations[annotationRecord] = string(raw)
}

// A State holds the observed quick-start state of one container.
type State struct {
	// Record is nil if the next start has to be a full start.
	Record *Record
	// Running is the [AnnotationTemplate] of a Deployment that is not stopped. Quick is true if its pods use a quick start.
	Running string
	Quick   bool
	// Mounted is true if the Deployment's pods use [MountAgent]. MountFailed is true if such a pod has failed to start.
	Mounted, MountFailed bool
	// Early is true if the Deployment's pods have the wait of package earlystart.
	Early bool
	// Image holds the facts that the running Deployment was built from.
	Image imageconfig.Facts
}

// Observe returns the quick-start state of a Deployment, given its current pods with their specs, and the UIDs of the namespace's
// PersistentVolumeClaims.
func Observe(d *appsv1.Deployment, own []corev1.Pod, claims map[string]types.UID) State {
	if d == nil {
		return State{}
	}
	s := State{Quick: SkipsInitContainers(d), Mounted: HasMountedAgent(d), MountFailed: hasFailedMount(d, own), Early: earlystart.HasWait(&d.Spec.Template)}
	if ptr.Deref(d.Spec.Replicas, 1) > 0 {
		s.Running = d.Annotations[AnnotationTemplate]
		s.Image = imageconfig.Of(d.Annotations)
	}
	switch {
	case slices.ContainsFunc(own, isUnprepared):
		return State{MountFailed: s.MountFailed}
	case s.Quick || s.Running == "":
		if json.Unmarshal([]byte(d.Annotations[annotationRecord]), &s.Record) != nil {
			s.Record = nil
		}
	case len(own) == 1:
		s.Record = recordOf(own[0], imageconfig.Of(d.Annotations), claims)
	}
	return s
}

// Allows reports whether the pod with this template and preparation may use a quick start. The parameter digest is the digest that the
// image's tag currently resolves to. A running pod keeps its current start mode.
func (s State) Allows(template, preparation, digest string, claims map[string]types.UID) bool {
	switch {
	case s.Record == nil || s.Record.Preparation != preparation:
		return false
	case s.Running == template:
		return s.Quick
	}
	for name, uid := range s.Record.Claims {
		if claims[name] != uid {
			return false
		}
	}
	return s.Record.Image.Digest == digest
}

// recordOf returns the Record of a pod's full start. It returns nil unless the preparation was complete and used the image that the
// registry reported.
func recordOf(pod corev1.Pod, image imageconfig.Facts, claims map[string]types.UID) *Record {
	r := &Record{Preparation: pod.Annotations[AnnotationPreparation], Image: image, Claims: map[string]types.UID{}}
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		ended := ptr.Deref(c.State.Terminated, corev1.ContainerStateTerminated{ExitCode: -1})
		switch c.Name {
		case imagevolumes.Container, names.RuntimeWaitContainer:
			report, _ := imagevolumes.ParseReport(ended.Message)
			if ended.ExitCode != 0 || report.Agent == "" || report.Outdated != "" || preparesInImage(pod) && !ran(c, image) {
				return nil
			}
			r.Report.Agent = report.Agent
			r.Report.Filled = append(r.Report.Filled, report.Filled...)
			r.Report.NotKept += report.NotKept
		case names.CloneContainer:
			if ended.ExitCode != 0 || ended.Message != "" { // The ref was not checked out, and the next start tries again.
				return nil
			}
		case names.RuntimeContainer, names.ServiceContainer:
			if !ran(c, image) {
				return nil
			}
		}
	}
	if r.Report.Agent == "" {
		return nil
	}
	for _, v := range pod.Spec.Volumes {
		if claim := v.PersistentVolumeClaim; claim != nil {
			r.Claims[claim.ClaimName] = claims[claim.ClaimName]
		}
	}
	return r
}

// preparesInImage reports whether the init containers that prepare the volumes run the main container's image.
func preparesInImage(pod corev1.Pod) bool {
	return podstate.MountsAgent(&pod) || slices.ContainsFunc(pod.Status.InitContainerStatuses, func(c corev1.ContainerStatus) bool { return c.Name == AgentContainer })
}

func isUnprepared(pod corev1.Pod) bool { return podstate.Judge(&pod).State == podstate.Unprepared }
