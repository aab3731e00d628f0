package release

import (
	"cmp"
	"context"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/settling"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

// quietChange is how long a change, or the first install of an environment with services, may take before its progress is written to the
// status. Until then, the composition function infers from the Release's generation that a deployment is in progress, and users watch the
// pods.
const quietChange = 15 * time.Second

// progressBatch returns how long further progress is collected after the quiet period. Services often start together, and a rollout
// finishes just after its last service has started, so most intermediate states are never written. The batch grows with the stack, because
// Crossplane answers each report with a dozen writes of the whole claim, which take CPU from the pods on a small cluster.
func progressBatch(services int) time.Duration {
	const shortest, perService = 3 * time.Second, 500 * time.Millisecond
	return min(max(shortest, time.Duration(services)*perService), quietChange)
}

// quietPeriodOf returns how long status updates for a deployment's normal progress are suppressed. It returns zero if the status has to
// change immediately: to clear Ready, to clear a failure, or because admission depends on the status.
func quietPeriodOf(mg *v1alpha1.Release) time.Duration {
	p, st := mg.Spec.ForProvider, mg.Status.AtProvider
	seen, stack := cmp.Or(st.Workspace, &v1alpha1.WorkspaceObservation{}), p.Workspace.GetStack()
	installing := st.Deployed == nil && (st.State == "" || st.State == v1alpha1.ReleaseDeploying && st.Reason == string(steading.ReasonRollingOut))
	switch {
	case st.Paused != "" && !startsAfterRestore(mg), st.Volumes.GetLoss() != "", seen.Idle, seen.VariablesWait:
		return 0
	case p.Component != nil && st.Repositories == nil: // Only a full reconcile reads the component's image repositories.
		return 0
	case steading.SyncedVolume(stack.Volumes) != nil && seen.Services == nil: // The kubectl plugin syncs no files until the status lists a service.
		return 0
	case installing && len(stack.Services) == 0:
		return quietNew
	case installing, p.Component == nil && st.State == v1alpha1.ReleaseDeployed && framework.Behind(mg):
		return quietChange
	default:
		return 0
	}
}

// starting returns how long the Release can skip the full reconciles that query the API server, or 0. Skipping matters because every status
// change of every pod enqueues the Release.
//
// The cache is trusted only while it shows normal progress. The cache may still show the previous revision, so a full reconcile confirms
// the end of a rollout and each failure.
func (e *external) starting(ctx context.Context, mg *v1alpha1.Release, s observation) time.Duration {
	op := s.operation
	if op == nil || op.kind != deploying || op.err != nil || op.asked != s.want() {
		return 0
	}
	left := op.began.Add(s.silence).Sub(s.now)
	switch {
	case op.running && s.parameters.Component != nil: // A component's hooks report their own progress.
		return 0
	case op.running:
		return max(left, 0)
	case left <= 0 && !showsStartingServices(mg):
		return 0
	}
	w, err := rollout.Read(ctx, e.cache, s.parameters, s.parameters.Power, 0)
	if err != nil || w.MissingPods() || len(w.ObsoletePods()) > 0 {
		return 0
	}
	r, err := w.Evaluate(0, s.parameters.Power, s.now)
	if err != nil || r.Reason != steading.ReasonRollingOut || r.Missing || r.Renew {
		return 0
	}
	listening, again := e.checkListeners(ctx, mg, &r)
	if listening != (mg.Status.AtProvider.Message == settling.Message) {
		return 0
	}
	if left <= 0 {
		left = e.operations.batchProgress(keyOf(mg), progressBatch(len(r.Services)))
	}
	return min(left, cmp.Or(r.Recheck, left), cmp.Or(again, left))
}

// showsStartingServices reports whether a Release's status already shows the normal progress of its services for the current spec.
func showsStartingServices(mg *v1alpha1.Release) bool {
	st := mg.Status.AtProvider
	rollingOut := st.State == "" || st.State == v1alpha1.ReleaseRollingOut && st.Reason == string(steading.ReasonRollingOut)
	return rollingOut && st.Workspace != nil && st.Workspace.Services != nil && !framework.Behind(mg)
}

// silentFor returns how long status updates are suppressed after a full reconcile with this decision, or 0.
func (s observation) silentFor(v decision) time.Duration {
	switch {
	case v.reason != steading.ReasonRollingOut, v.isSettling(), s.parameters.Component != nil, s.volumes.GetLoss() != "":
		return 0
	case s.status.Deployed == nil && !v.quiet: // A delayed first install has used up its quiet period.
		return 0
	case v.act == deploy:
		return s.silence
	case s.operation != nil:
		return max(0, s.operation.began.Add(s.silence).Sub(s.now))
	default:
		return 0
	}
}

// begun returns the later of two times: when the Release was created, and when its Boundary became ready.
func (e *external) begun(ctx context.Context, mg *v1alpha1.Release) time.Time {
	id, b := mg.Spec.ForProvider.Identity, &v1alpha1.Boundary{}
	err := e.boundaries.Get(ctx, client.ObjectKey{Namespace: mg.Namespace, Name: names.Environment(id.Tenant, id.Environment)}, b)
	if ready := b.GetCondition(xpv2.TypeReady).LastTransitionTime; err == nil && framework.IsReady(b) && mg.CreationTimestamp.Before(&ready) {
		return ready.Time
	}
	return mg.CreationTimestamp.Time
}
