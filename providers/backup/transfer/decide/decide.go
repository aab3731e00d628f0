// Package decide computes what a transfer (an export, restore or clone) does next: its step, its data stores and their order, the servers
// that keep running, and when the pause begins and ends. It does no I/O.
//
// Steps are not stored. Each step is derived from the transfer's status and its Task, so a transfer continues after a crash or an upgrade.
package decide

import (
	"cmp"
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// A Step is what a transfer does in one reconcile. Most steps take several reconciles.
type Step string

// Steps of all transfers.
const (
	// Begin creates the Task of an attempt.
	Begin Step = "Begin"
	// List waits for the Task's inventory.
	List Step = "List"
	// Prepare runs all checks that need no pause.
	Prepare Step = "Prepare"
)

// Steps that write a bundle, for an export or for the safety copy of a restore.
const (
	// Plan assigns the backup bundle's ID, and chooses the data stores to copy.
	Plan Step = "Plan"
	// Copy pauses the environment, copies the stores, and seals the bundle.
	Copy Step = "Copy"
	// Resume follows Copy if the Environment has hooks. It ends the pause, and seals the bundle once the hooks have finished.
	Resume Step = "Resume"
	// Verify reads the bundle back.
	Verify Step = "Verify"
)

// Steps that restore a bundle.
const (
	// Accept finds the backup bundle, and checks that it fits the Environment. For a restore in place, it also reads all of the bundle.
	Accept Step = "Accept"
	// MarkHome records on the home's PersistentVolumeClaim that a restore into a new environment is in progress.
	MarkHome Step = "MarkHome"
	// Overwrite comprises the steps of the safety copy, followed by Load, Check and Hooks.
	Overwrite Step = "Overwrite"
	// Load replaces the data in the data stores. The volumes of the runtime and the services are restored concurrently, and the other
	// stores one at a time.
	Load Step = "Load"
	// Check runs the checks of the restored stores, and goes on to Hooks.
	Check Step = "Check"
	// Hooks runs the Environment's hooks, and records the restore.
	Hooks Step = "Hooks"
)

// Export returns the next step of an export. task is used only if [ExportHolds] is true.
func Export(p v1alpha1.Progress, task *runtimev1.Task) Step {
	switch {
	case p.Task == "":
		return Begin
	case p.Phase == v1alpha1.Verifying:
		return Verify
	case task.Status.AtProvider.Inventory == nil:
		return List
	case !task.Spec.ForProvider.Prepared:
		return Prepare
	case p.Bundle == "":
		return Plan
	case resumes(p, task):
		return Resume
	default:
		return Copy
	}
}

// ExportHolds reports whether an export still needs its Task. It does not during verification, so the environment resumes while the bundle
// is verified.
func ExportHolds(p v1alpha1.Progress) bool { return p.Task != "" && p.Phase != v1alpha1.Verifying }

// Restore returns the next step of a restore in place.
func Restore(p v1alpha1.Progress, task *runtimev1.Task) Step {
	return cmp.Or(untilListed(p, task), Overwrite)
}

// Overwriting returns the next step within [Overwrite]. saves is true if the restore needs a safety copy, and safety is nil until that copy
// is planned. The safety copy and the restore share one pause, so that no write can happen between them.
func Overwriting(restored []v1alpha1.StoreProgress, task *runtimev1.Task, saves bool, safety *v1alpha1.EnvironmentExport) Step {
	switch {
	case !task.Spec.ForProvider.Prepared:
		return Prepare
	case !saves || safety != nil && safety.Sealed():
		return fill(restored, task)
	case safety == nil:
		return Plan
	case safety.Phase == v1alpha1.Running:
		return Copy
	default:
		return Verify
	}
}

// Path returns the next step of the restore of one file or folder.
func Path(p v1alpha1.Progress, task *runtimev1.Task) Step {
	return cmp.Or(untilListed(p, task), Load)
}

// Clone returns the next step of a restore into a new environment. mark is the value that is recorded on the home's PersistentVolumeClaim
// during the restore.
func Clone(p v1alpha1.Progress, task *runtimev1.Task, mark string) Step {
	if step := untilListed(p, task); step != "" {
		return step
	}
	if task.Status.AtProvider.RestoredFrom != mark && task.Spec.ForProvider.RestoredFrom != p.Bundle {
		return MarkHome
	}
	return Overwrite
}

// untilListed returns the next of the initial steps that all restores share, or "" once they are done.
func untilListed(p v1alpha1.Progress, task *runtimev1.Task) Step {
	switch {
	case p.Bundle == "":
		return Accept
	case p.Task == "":
		return Begin
	case task.Status.AtProvider.Inventory == nil:
		return List
	default:
		return ""
	}
}

// fill returns the next of the final steps that all restores share: Load, Check or Hooks.
func fill(all []v1alpha1.StoreProgress, task *runtimev1.Task) Step {
	switch {
	case NextStore(all) != nil:
		return Load
	case len(task.Spec.ForProvider.Hooks) == 0:
		return Check
	default:
		return Hooks
	}
}

// NextStore returns the first store that has yet to be copied, or nil.
func NextStore(all []v1alpha1.StoreProgress) *v1alpha1.StoreProgress {
	for i, s := range all {
		if s.State == v1alpha1.StoreWaiting || s.State == v1alpha1.StoreCopying {
			return &all[i]
		}
	}
	return nil
}

// Touched reports whether a restore may have changed the data of any store.
func Touched(all []v1alpha1.StoreProgress) bool {
	return slices.ContainsFunc(all, func(s v1alpha1.StoreProgress) bool { return s.State != v1alpha1.StoreWaiting })
}

// Includes reports whether the list contains the data store that ref names.
func Includes(all []v1alpha1.StoreProgress, ref runtimev1.StoreReference) bool {
	return slices.ContainsFunc(all, func(s v1alpha1.StoreProgress) bool { return s.StoreReference == ref })
}
