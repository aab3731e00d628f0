package release

import (
	"time"

	helmrelease "helm.sh/helm/v3/pkg/release"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

// An observation holds all inputs of a decision.
type observation struct {
	parameters v1alpha1.ReleaseParameters
	// from lists the versions of the referenced Secrets and ConfigMaps.
	from []string
	// status is the Release's status before this reconcile.
	status v1alpha1.ReleaseObservation
	// made is when the Release became installable: the later of its creation and its Boundary's readiness.
	made time.Time
	// usable is true if the namespace is ready for a deployment.
	usable bool
	// silence is how long status updates for a deployment's progress are suppressed.
	silence time.Duration
	// starting is how long reconciles may skip the decision because new pods are starting, or zero.
	starting time.Duration
	// inspectAfter is the delay until the in-pod agent is next queried about ports that are not listening, or zero.
	inspectAfter time.Duration
	// listening is true if the first rollout of the last revision waits only for containers that already listen. listenAfter is the delay
	// until that is checked again, or zero.
	listening   bool
	listenAfter time.Duration
	// foreign is set if somebody else owns the Helm release.
	foreign error
	history helm.History
	// operation is the running or most recent Helm operation that this provider process started for the release, or nil.
	operation *operation
	// rollout is nil unless Helm's last revision is deployed.
	rollout *rollout.Progress
	// volumes is the up-to-date record of the volumes.
	volumes *v1alpha1.VolumeRecord
	// unusedVolumes names the retained PersistentVolumeClaims that the last revision does not use.
	unusedVolumes []string
	// unfinished is the unfinished restore that is recorded on the home volume, or nil.
	unfinished *v1alpha1.UnfinishedRestore
	// refreshUnfinished is true for a component if the home volume records an unfinished refresh.
	refreshUnfinished bool
	// unclaimed is true if a lost volume has not yet been replaced by the empty volume that a deployment would create.
	unclaimed bool
	// backup is the backup that precedes a change of a database's image.
	backup upgradeBackup
	// rollbackAfter is how long a rollout may fail before it is rolled back.
	rollbackAfter time.Duration
	now           time.Time
}

// want returns the digest of the current request.
func (s observation) want() string { return digest(s.parameters, s.from...) }

// A state classifies a release's situation. [observation.decisionFor] maps it to an action.
type state int

const (
	// stateUnknown: Helm's last record has a status that no operation of Steading leaves behind.
	stateUnknown state = iota
	// stateBusy: a Helm operation on the release is running.
	stateBusy
	// stateNoNamespace: the environment's namespace cannot be deployed into yet.
	stateNoNamespace
	// stateForeign: a Helm release of this name exists, and belongs to somebody else.
	stateForeign
	// stateRetrying: the request failed to deploy, and is tried again instead of rolled back.
	stateRetrying
	// stateAbsent: Helm has no record of the release, or has begun to uninstall it.
	stateAbsent
	// stateRolledBack: the request failed, and the last revision undoes it.
	stateRolledBack
	// stateInterrupted: the provider exited in the middle of an operation.
	stateInterrupted
	// stateOutOfDate: the last revision was created for another request.
	stateOutOfDate
	// stateUpgradeFailed: Helm failed to apply the request, and an earlier revision worked.
	stateUpgradeFailed
	// stateInstallFailed: Helm failed to apply the request before the provider restarted, and there is no revision to roll back to.
	stateInstallFailed
	// stateApplied: Helm has applied the request, and the result depends on the workloads.
	stateApplied
)

// state classifies the release. It returns the first state whose condition is met.
func (s observation) state() state {
	last := s.history.Last()
	switch {
	case s.operation != nil && s.operation.running:
		return stateBusy
	case !s.usable:
		return stateNoNamespace
	case s.foreign != nil:
		return stateForeign
	case s.operation.failed(deploying, s.want()) && !s.needsRollback():
		return stateRetrying
	case last == nil, last.Status == helmrelease.StatusUninstalling, last.Status == helmrelease.StatusUninstalled:
		return stateAbsent
	case last.Failed == s.want() && !s.askedAgain(*last):
		return stateRolledBack
	case last.Pending():
		return stateInterrupted
	case last.Request != s.want():
		return stateOutOfDate
	case last.Status == helmrelease.StatusFailed && s.rollbackTarget() != nil:
		return stateUpgradeFailed
	case last.Status == helmrelease.StatusFailed:
		return stateInstallFailed
	case s.rollout == nil:
		return stateUnknown
	default:
		return stateApplied
	}
}

// needsRollback reports whether a failed deployment should be rolled back. Three conditions must hold:
//
//   - Helm has a finished record of the deployment, so the deployment may have changed objects.
//   - The failure was not transient.
//   - An earlier revision worked.
func (s observation) needsRollback() bool {
	last := s.history.Last()
	recorded := last != nil && last.Request == s.want() && !last.Pending()
	return recorded && !s.operation.transient() && s.rollbackTarget() != nil
}
