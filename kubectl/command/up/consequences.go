package up

import (
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// changedContainers returns the names of the containers that are missing from the stored claim, or that differ from it in more than their
// stores.
func changedContainers(stored, e *steading.Environment) (all []string) {
	for _, c := range e.Spec.Containers() {
		before := containerOf(stored, c.Name)
		before.Stores = c.Stores
		if !equality.Semantic.DeepEqual(c, before) {
			all = append(all, c.Name)
		}
	}
	return all
}

// sayWhatChanges prints the services that are added to and removed from an existing environment. In a dry run it also prints those that
// would restart.
func sayWhatChanges(to io.Writer, stored, e *steading.Environment, dryRun bool) {
	if stored.UID == "" {
		return
	}
	added, removed := servicesBeyond(e, stored), servicesBeyond(stored, e)
	if len(removed) > 0 {
		terminal.Say(to, "This removes "+abbreviateList(removed)+", which the project no longer defines or has disabled with a profile")
	}
	if len(added) > 0 && stored.Status.Power == steading.PowerRunning {
		terminal.Say(to, "This adds "+abbreviateList(added)+". If the environment has no spare CPU or memory, the other services restart once with lower limits")
	}
	if dryRun { // A real up prints this after sending files, which may restart more services.
		sayRestarts(to, stored, e)
	}
}

// sayRestarts prints the existing containers whose settings, image or mounted files have changed.
func sayRestarts(to io.Writer, stored, e *steading.Environment) {
	var restarted []string
	for _, name := range changedContainers(stored, e) {
		if containerOf(stored, name).Name != "" {
			restarted = append(restarted, shown(name))
		}
	}
	switch {
	case len(restarted) == 0:
	case runsEarlierVersion(stored):
		terminal.Say(to, "This replaces a change that is not running. Only the services that differ from the running version are restarted")
	default:
		terminal.Say(to, "This changes and restarts "+abbreviateList(restarted))
	}
}

// runsEarlierVersion reports whether the claim's last change was refused or undone, so that its spec does not describe the running pods.
func runsEarlierVersion(e *steading.Environment) bool {
	return refusesChange(e) || retryCommand(e) != ""
}

// retryCommand returns the command that retries the claim's last change if that change has failed and was undone, and "" otherwise.
func retryCommand(e *steading.Environment) string {
	switch e.Status.GetCondition(steading.ConditionDeployed).Reason {
	case steading.ReasonRolledBack:
		return `"up --force-recreate"`
	case steading.ReasonUpdateFailed:
		return "kubectl steading update " + client.NameOf(e)
	default:
		return ""
	}
}

// servicesBeyond returns the names of the user's services that are in e but not in other.
func servicesBeyond(e, other *steading.Environment) (all []string) {
	for _, s := range e.Spec.Services {
		if s.Name != names.SyncService && !slices.ContainsFunc(other.Spec.Services, func(o steading.Service) bool { return o.Name == s.Name }) {
			all = append(all, s.Name)
		}
	}
	return all
}

// rollbackNote returns a note about the rollback that follows a failed change, or "". e is the claim with the status of that failure.
func rollbackNote(stored, e *steading.Environment, cause *trace.Cause) string {
	failures := []string{string(steading.ReasonContainerCrashing), string(steading.ReasonCheckFailing), string(steading.ReasonImagePull)}
	const limits = "A rollback does not run tasks, and does not revert data or files. "
	upgrading := e.Spec.BackupBeforeUpgrade && e.Status.GetCondition(steading.ConditionUpdated).Reason == steading.ReasonUpdating
	switch {
	case cause == nil:
		return ""
	case upgrading && (slices.Contains(failures, cause.Reason) || cause.Reason == string(steading.ReasonRolledBack)):
		return "If the upgrade does not recover, the previous versions return with the data of the backup from before the upgrade. "
	case cause.Reason == string(steading.ReasonRolledBack) && len(e.Spec.Services) > 0:
		return limits
	case slices.Contains(failures, cause.Reason) && stored.Status.DeployedVersion != "" && len(changedContainers(stored, e)) > 0:
		return "Unless the environment recovers, the change will be rolled back soon, and only \"up --force-recreate\" retries the same version. " + limits
	default:
		return ""
	}
}

// annotateForRun updates the annotations that the run command uses. It records the services whose command is an entrypoint, and removes the
// hold annotations that an interrupted run command has left behind.
func annotateForRun(e *steading.Environment, stack *compose.Stack) {
	delete(e.Annotations, names.AnnotationEntrypoints)
	if len(stack.Entrypoints) > 0 {
		e.Annotations[names.AnnotationEntrypoints] = strings.Join(stack.Entrypoints, " ")
	}
	maps.DeleteFunc(e.Annotations, func(key, value string) bool {
		since, _ := time.Parse(time.RFC3339, value) // An invalid time counts as expired.
		return strings.HasPrefix(key, names.AnnotationHoldOf("")) && (time.Since(since) > service.HoldExpiry || e.Status.Power == steading.PowerStopped)
	})
}
