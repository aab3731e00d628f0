package workload

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/ledger"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// steadyAfter is how long a restarted container has to run to be ready again. Docker resets its backoff after the same time.
const steadyAfter = 10 * time.Second

// report sets the Ready condition. It returns the time after which the condition would change without an event, or zero.
func report(w *v1alpha1.Workload, want wanted, have engine.Workload, now time.Time) time.Duration {
	next, ran := want.next(have), now.Sub(have.StartedAt)
	synced := w.GetCondition(xpv2.TypeSynced)
	switch {
	case next == resize && framework.IsReady(w):
		// Leave the condition unchanged: the workload stays ready during a resize, at its previous generation.
	case next == start && synced.Reason == xpv2.ReasonReconcileError:
		framework.MarkNotReady(w, v1alpha1.ReasonFailed, synced.Message)
	case next != nothing && synced.Reason == xpv2.ReasonReconcileError: // Copy the error: runners and environments show only Ready.
		framework.MarkNotReady(w, v1alpha1.ReasonUpdating, synced.Message)
	case next != nothing:
		framework.MarkNotReady(w, v1alpha1.ReasonUpdating, "waiting for the container to be "+string(next))
	case want.finished:
		framework.MarkNotReady(w, v1alpha1.ReasonExited, finishedMessage(w.Spec.ForProvider, have))
	case have.State == engine.Restarting:
		framework.MarkNotReady(w, steading.ReasonContainerCrashing, exitMessage(have)+": "+termsFor(w).afterExit(have))
	case have.State == engine.Running && have.Restarts > 0 && ran.Abs() < steadyAfter: // Abs, because the node's clock may be ahead.
		if have.OutOfMemory {
			framework.MarkNotReady(w, steading.ReasonContainerCrashing, exitMessage(have)+": "+termsFor(w).afterExit(have))
		} else if w.GetCondition(xpv2.TypeReady).Reason != steading.ReasonContainerCrashing {
			framework.MarkNotReady(w, steading.ReasonContainerCrashing, "the container was restarted: "+termsFor(w).log)
		}
		return steadyAfter - ran
	case have.State == engine.Running && have.Unhealthy:
		framework.MarkNotReady(w, v1alpha1.ReasonUnhealthy, "the health check does not pass: wait, or "+termsFor(w).log)
	default:
		framework.MarkReady(w)
	}
	return 0
}

func exitMessage(have engine.Workload) string {
	if have.OutOfMemory {
		return "the container ran out of memory"
	}
	return fmt.Sprintf("the container exited with code %d", have.ExitCode)
}

var states = map[engine.State]v1alpha1.WorkloadState{
	engine.Stopped:    v1alpha1.WorkloadStopped,
	engine.Running:    v1alpha1.WorkloadRunning,
	engine.Restarting: v1alpha1.WorkloadRestarting,
	engine.Suspended:  v1alpha1.WorkloadSuspended,
}

// Limits on the length of the container ID and on the number of ports in the status, because data from a tenant's machine is untrusted.
const (
	maxID    = 128
	maxPorts = 64
)

// record copies the state that the node reports into the status. If the container is missing, its ports and volumes are kept for the next
// container.
func record(w *v1alpha1.Workload, want wanted, have engine.Workload) {
	o := &w.Status.AtProvider
	if have.State == engine.Incomplete {
		*o = v1alpha1.WorkloadObservation{
			Node: o.Node, Granted: o.Granted, Ports: o.Ports, PinnedImage: o.PinnedImage, AdoptedUID: o.AdoptedUID,
			Volumes: o.Volumes, NotKept: o.NotKept,
		}
		return
	}
	if !have.StartedAt.IsZero() {
		o.Volumes = usedVolumes(have)
	}
	o.ID, o.State, o.Ports, o.StartedAt = fmt.Sprintf("%.*s", maxID, have.ID), states[have.State], nil, nil
	o.Resources = ledger.Amount{MilliCPU: have.Limits.MilliCPU, Memory: have.Limits.Memory}.Resources()
	if strings.HasPrefix(have.Revision, want.settings) {
		o.Image = w.Spec.ForProvider.Image
	}
	if !have.StartedAt.IsZero() {
		o.StartedAt = &metav1.Time{Time: have.StartedAt.Truncate(time.Second)}
	}
	for port, at := range have.Ports {
		at = netip.AddrPortFrom(at.Addr().WithZone(""), at.Port()) // Drop the IPv6 zone, which has no length limit.
		o.Ports = append(o.Ports, v1alpha1.PublishedPort{Port: int32(port), Address: at.String()})
	}
	slices.SortFunc(o.Ports, func(a, b v1alpha1.PublishedPort) int { return cmp.Compare(a.Port, b.Port) })
	o.Ports = o.Ports[:min(len(o.Ports), maxPorts)]
}
