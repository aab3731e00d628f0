package volumeloss

import (
	"fmt"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// maxNamedVolumes is the maximum number of volumes that a message names.
const maxNamedVolumes = 6

// Problem returns a reason and a message that describe which volumes are lost or being deleted, and how to proceed. The message is "" if
// there are none, or if all losses were accepted.
func Problem(e *observed.Environment) (reason xpv2.ConditionReason, message string) {
	open := unaccepted(e)
	if len(open) == 0 {
		return "", ""
	}
	var lost, deleting, causes []string
	for _, r := range open {
		lost = append(lost, namesOf(e, r.Status.AtProvider.Volumes.Lost())...)
		deleting = append(deleting, namesOf(e, r.Status.AtProvider.Volumes.Deleting())...)
	}
	target := e.ID.Tenant + "/" + e.ID.Environment
	restore := "kubectl steading restore " + target
	if component := open[0].Spec.ForProvider.Component; len(open) == 1 && component != nil {
		restore += " --component " + component.Name
	}
	reason, remedy := steading.ReasonVolumeLost, "To recover the files, run "+restore
	if len(lost) > 0 {
		causes = append(causes, subject(lost, "was", "were")+" deleted, and the environment does not start with an empty volume")
	}
	if len(deleting) > 0 {
		causes = append(causes, subject(deleting, "is", "are")+" being deleted, and the files will be lost when the pods that use them terminate")
		reason = steading.ReasonVolumeDeleting
		remedy = "Copy the files out now with kubectl steading cp. Then run kubectl steading restart " + target + ", which leaves the environment stopped. After that, run " + restore
	}
	return reason, fmt.Sprintf("%s. %s. To continue without the files instead, run kubectl annotate --overwrite environment %s -n %s %s=%s",
		strings.Join(causes, "; "), remedy, e.Claim.Name, e.Claim.Namespace, names.AnnotationAcceptLoss, losses(e))
}

// losses returns the annotation value that accepts all losses.
func losses(e *observed.Environment) string {
	var all []string
	for _, r := range releases(e) {
		if loss := r.Status.AtProvider.Volumes.GetLoss(); loss != "" {
			all = append(all, loss)
		}
	}
	return strings.Join(all, ",")
}

// notGrown describes the first volume whose resize has failed, or else the first whose resize is pending.
func notGrown(e *observed.Environment) (reason xpv2.ConditionReason, message string) {
	for _, r := range releases(e) {
		for _, v := range r.Status.AtProvider.Volumes.With("") {
			if v.NotGrown != nil && reason != steading.ReasonResizeFailed && string(reason) != v.NotGrown.Reason {
				reason = xpv2.ConditionReason(v.NotGrown.Reason)
				message = "volume " + nameOf(e, v) + " " + v.NotGrown.Message
			}
		}
	}
	return reason, message
}

// subject returns the beginning of a sentence about volumes, with the singular or the plural verb.
func subject(all []string, singular, plural string) string {
	if len(all) == 1 {
		return "volume " + all[0] + " " + singular
	}
	first, last := all[:len(all)-1], all[len(all)-1]
	if len(all) > maxNamedVolumes {
		first, last = all[:maxNamedVolumes-1], fmt.Sprintf("%d more", len(all)-maxNamedVolumes+1)
	}
	return "volumes " + strings.Join(first, ", ") + " and " + last + " " + plural
}

func namesOf(e *observed.Environment, volumes []runtimev1.RecordedVolume) (all []string) {
	for _, v := range volumes {
		all = append(all, nameOf(e, v))
	}
	return all
}

// nameOf returns the name by which users know a volume: "home", or its name in spec.volumes. For a component's volume, it returns the name
// of the PersistentVolumeClaim.
func nameOf(e *observed.Environment, v runtimev1.RecordedVolume) string {
	if v.Name == names.HomeClaim(e.ID.Tenant) {
		return "home"
	}
	return strings.TrimPrefix(v.Name, names.VolumeClaim(e.ID.Tenant, ""))
}
