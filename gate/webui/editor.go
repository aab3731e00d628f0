package webui

import (
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/gitops"
	"github.com/steading-dev/steading/internal/client/trace"
)

// fixedByAnEdit lists the reasons of conditions and pods whose remedy can be a change of the claim's fields.
var fixedByAnEdit = []xpv2.ConditionReason{
	// Admission.
	steading.ReasonUnknownContext, steading.ReasonNeedsCluster, steading.ReasonDockerDenied, steading.ReasonCannotRestrict, steading.ReasonDestinationDenied,
	steading.ReasonClassDenied, steading.ReasonImageDenied, steading.ReasonHomeCannotShrink, steading.ReasonServicesInvalid, steading.ReasonBelowFloor,
	steading.ReasonOverEnvironmentCap, steading.ReasonOverTenantTotal, steading.ReasonOverMachineSize, steading.ReasonContextImmutable,
	steading.ReasonComponentRefused,
	// Deployment.
	steading.ReasonDeployFailed, steading.ReasonImagePull, steading.ReasonContainerCrashing, steading.ReasonCheckFailing, steading.ReasonQuotaExceeded,
	steading.ReasonUnschedulable, steading.ReasonNotListening, steading.ReasonNotCheckedOut, steading.ReasonServiceMissing, steading.ReasonBundleRefused,
	steading.ReasonRestoreFailed, "OOMKilled", "CrashLoopBackOff", "ErrImagePull", "ImagePullBackOff",
	// Contexts, pools and tenants.
	steading.ReasonCAMismatch, steading.ReasonAddressRefused, steading.ReasonWrongAnswer, steading.ReasonScopeGone, steading.ReasonServerUnreachable,
	steading.ReasonServerUnsupported, steading.ReasonTemplateRefused, steading.ReasonScheduleRefused, steading.ReasonRunnerImageMissing,
	steading.ReasonKubeVirtMissing, steading.ReasonEngineGroupRefused, steading.ReasonNoSchedule,
}

func needsEdit(cause *trace.Cause) bool {
	return cause != nil && slices.Contains(fixedByAnEdit, xpv2.ConditionReason(cause.Reason))
}

// editorOf returns a sentence about who can change a claim's fields, and how. The sentence may end in a command.
func editorOf(claim client.Claim, s trace.Summary, users usernames) string {
	const cannot = "Settings cannot be changed in the web UI. "
	who := "An owner of the tenant " + s.Tenant
	switch {
	case s.Kind == steading.TenantKind:
		who = "The platform's operator"
	case s.Person != "":
		who = "The user " + users.Short(s.Person) + ", or an owner of the tenant " + s.Tenant + ","
	}
	e, isEnvironment := claim.(*steading.Environment)
	switch tool := gitops.ToolOf(claim); {
	case isEnvironment && trace.PreviewOf(e) != nil:
		return cannot + "The author of the pull request can change them by pushing a commit."
	case tool != gitops.None:
		return cannot + "A user who can commit to its manifest in git can change them there, and " + string(tool) + " applies the change."
	case claim.GetAnnotations()[names.AnnotationProject] != "":
		return cannot + who + " can change them in the project's files or with flags, and then run this command in the project's directory: kubectl steading up " + s.Argument()
	default:
		return cannot + who + " can change them with this command: kubectl edit " + strings.ToLower(s.Kind) + " " + s.Name + " -n " + claim.GetNamespace()
	}
}
