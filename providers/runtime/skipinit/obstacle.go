package skipinit

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

// AnnotationObstacle on a Deployment gives the reason why its pods always need a full start.
const AnnotationObstacle = "steading.dev/full-start"

// FullStartReason returns the reason why the next start of a Deployment will be a full start even if nothing changes, or "". It does not
// read the pods' specs.
func FullStartReason(d *appsv1.Deployment, own []corev1.Pod) string {
	if why := d.Annotations[AnnotationObstacle]; why != "" || len(own) != 1 {
		return why
	}
	for _, c := range own[0].Status.InitContainerStatuses {
		ended := c.State.Terminated
		if c.Name != imagevolumes.Container && c.Name != names.RuntimeWaitContainer || ended == nil || d.Annotations[AnnotationTemplate] == "" {
			continue
		}
		report, found := imagevolumes.ParseReport(ended.Message)
		switch {
		case found && report.Agent == "":
			return "the home volume does not allow executables or is nearly full: read the log of the container " + c.Name
		case found && ranOtherImage(own[0], c, imageconfig.Of(d.Annotations)):
			return "the node and the registry have different images for this tag: specify the image by its digest, or give it a new tag"
		}
	}
	return ""
}

// ranOtherImage reports whether a pod has run another image than the registry's. prepare is the status of an init container that has exited.
func ranOtherImage(pod corev1.Pod, prepare corev1.ContainerStatus, image imageconfig.Facts) bool {
	if preparesInImage(pod) {
		return !ran(prepare, image)
	}
	return slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool {
		return c.Name == names.ServiceContainer && c.ImageID != "" && !ran(c, image)
	})
}

// ran reports whether a container ran the image whose digest is image.Digest. It returns false if the node has a different image under the
// same tag.
func ran(c corev1.ContainerStatus, image imageconfig.Facts) bool {
	return image.Digest != "" && strings.HasSuffix(c.ImageID, "@"+image.Digest)
}
