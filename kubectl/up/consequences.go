package up

import (
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/chain"
	"github.com/steading-dev/steading/kubectl/compose"
)

// changedContainers names those that the stored claim has otherwise, or lacks.
func changedContainers(stored, e *steading.Environment) (all []string) {
	for _, c := range e.Spec.Containers() {
		if !equality.Semantic.DeepEqual(c, containerOf(stored, c.Name)) {
			all = append(all, c.Name)
		}
	}
	return all
}

// comingRollback says what follows a change that fails, or returns "". The claim e has the status of that failure.
func comingRollback(stored, e *steading.Environment, cause *chain.Cause) string {
	failures := []string{string(steading.ReasonContainerCrashing), string(steading.ReasonCheckFailing), string(steading.ReasonImagePull)}
	const limits = "A rollback runs no task, and leaves data and files as they are. "
	switch {
	case cause == nil:
		return ""
	case cause.Reason == string(steading.ReasonRolledBack) && len(e.Spec.Services) > 0:
		return limits
	case slices.Contains(failures, cause.Reason) && stored.Status.DeployedVersion != "" && len(changedContainers(stored, e)) > 0:
		return "Unless it recovers, the change is rolled back soon. " + limits
	default:
		return ""
	}
}

// annotateForRun tells the command run which commands are entrypoints, and removes the holds that an interrupted run has left.
func annotateForRun(e *steading.Environment, stack *compose.Stack) {
	delete(e.Annotations, names.AnnotationEntrypoints)
	if len(stack.Entrypoints) > 0 {
		e.Annotations[names.AnnotationEntrypoints] = strings.Join(stack.Entrypoints, " ")
	}
	maps.DeleteFunc(e.Annotations, func(key, value string) bool {
		since, _ := time.Parse(time.RFC3339, value) // What is no time holds nothing.
		return strings.HasPrefix(key, names.AnnotationHoldOf("")) && (time.Since(since) > service.HoldExpiry || e.Status.Power == steading.PowerStopped)
	})
}
