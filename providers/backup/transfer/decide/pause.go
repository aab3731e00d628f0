package decide

import (
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/mover"
)

// A Mover holds the progress of the backup pod that copies one data store.
type Mover struct {
	// Ordered is true while the Task's spec requests the mover's pod.
	Ordered bool
	// Copied is true once the export's status has the result.
	Copied bool
	// StepObservation is zero until the Task has seen the order.
	runtimev1.StepObservation
	Stage mover.Stage
}

// needsPause reports whether a write could still affect the store's data in the bundle.
func (m Mover) needsPause() bool { return !m.Copied && m.Stage != mover.Fixed }

// starting reports whether the mover has not yet reported that it is waiting for the pause.
func (m Mover) starting() bool { return m.Ordered && !m.Exited && !m.Silent && m.Stage == "" }

// mayWait reports whether the mover may be waiting for the signal to start its dump.
func (m Mover) mayWait() bool {
	return m.Ordered && !m.Exited && (m.Report == "" || m.Stage == mover.Waiting)
}

// follows reports whether the mover is running, and reacts to the signal that the pause has begun.
func (m Mover) follows() bool { return m.needsPause() && m.ID != "" && !m.Exited }

// A LiveExport is the state of an export that copies the home while it is in use.
type LiveExport struct {
	Home Mover
	// WithHome holds the movers of the volumes that are copied in the same way as the home, and at the same time.
	WithHome []Mover
	// Others holds the movers of the data stores that are copied once the point in time of Home and WithHome is fixed.
	Others []Mover
	// Hold is the hold requested in the Task's spec, and Seen is the Task's observed status.
	Hold *runtimev1.Hold
	Seen runtimev1.TaskObservation
	// Scoped is true if the export may stop only some workloads. The others keep running if they cannot be frozen.
	Scoped bool
}

// An Action is a change to a Task's hold.
type Action int

// Actions. The zero value leaves the hold as it is.
const (
	Hold Action = iota + 1
	Lift
	// Retry abandons the attempt. The next attempt stops the workloads.
	Retry
)

// A Pause holds the change that a live export requests from its Task, and the signal for its movers.
type Pause struct {
	Action Action
	// Freeze is the freeze mode if Action is Hold. If it is empty, the workloads are stopped instead of frozen.
	Freeze runtimev1.Freeze
	// Restarted is the reason for stopping the workloads. It is set when that decision is made.
	Restarted string
	// AtRest is true if the movers run their last pass as if all workloads were stopped. The movers then wait until no stoppable
	// workload has a running process.
	AtRest bool
	// Postponed is true if the bundle's point in time is not fixed yet, even though the environment is frozen.
	Postponed bool
	// Signal is the signal to send to the movers, or "" for none.
	Signal string
}

// Pause computes the next action for the pause. The pause begins when the movers wait for it, and ends when no store needs it.
func (x LiveExport) Pause() Pause {
	live := append([]Mover{x.Home}, x.WithHome...)
	all := slices.Concat(live, x.Others)
	switch {
	case !slices.ContainsFunc(all, Mover.needsPause) && x.Seen.Frozen():
		return Pause{Action: Lift}
	case !slices.ContainsFunc(all, Mover.needsPause), x.Hold == nil && slices.ContainsFunc(all, Mover.starting):
		return Pause{}
	}
	p := x.hold(live)
	switch frozen := x.Seen.Still == runtimev1.RuntimeFrozen; {
	case p.Action != Hold:
	case !slices.ContainsFunc(live, Mover.needsPause):
		// Signal the other data stores only now. Until the home was copied, its mover could have requested a stop, which would have moved
		// the backup's point in time.
		if slices.ContainsFunc(x.Others, Mover.mayWait) {
			p.Signal = mover.Others
		}
	case frozen && p.Freeze == "", p.AtRest && x.partlyFrozen():
		p.Postponed = true
	case x.Seen.Still == "" || !slices.ContainsFunc(live, Mover.follows):
	case frozen && !p.AtRest:
		p.Signal = mover.Frozen
	default:
		p.Signal = mover.Stopped
	}
	return p
}

// hold chooses between a freeze and a stop.
func (x LiveExport) hold(live []Mover) Pause {
	reached := func(stage mover.Stage) bool {
		return slices.ContainsFunc(live, func(m Mover) bool { return m.Stage == stage })
	}
	switch {
	case x.Scoped && (reached(mover.Restless) || reached(mover.Untracked) || x.Home.Silent):
		return Pause{Action: Hold, Freeze: runtimev1.FreezeAll, AtRest: true}
	case reached(mover.Restless):
		return x.restless()
	case reached(mover.Untracked):
		return Pause{Action: Hold, Restarted: "the volume is not on ext4, XFS or btrfs, so file changes cannot be detected"}
	case x.Hold != nil:
		return Pause{Action: Hold, Freeze: x.Hold.Freeze}
	case x.Home.Silent:
		return Pause{Action: Hold, Restarted: "the cluster does not provide pod logs, which are needed to track the progress of the copy"}
	case x.Home.Stage != mover.Waiting:
		return Pause{}
	case x.homeAlone(): // The mover detects changed files, so an unfreezable process may keep running.
		return Pause{Action: Hold, Freeze: runtimev1.FreezePossible}
	default:
		return Pause{Action: Hold, Freeze: runtimev1.FreezeAll}
	}
}

// restless decides what to do when files change even though the environment is frozen.
func (x LiveExport) restless() Pause {
	freeze := ptr.Deref(x.Hold, runtimev1.Hold{}).Freeze
	switch {
	case len(x.WithHome) > 0: // Retry: a stop would move the point in time, which another volume may have fixed.
		return Pause{Action: Retry}
	case x.homeAlone() && (freeze == runtimev1.FreezeAll || freeze == runtimev1.FreezePossible && x.partlyFrozen()):
		return Pause{Action: Hold, Freeze: runtimev1.FreezeAll, AtRest: true} // Only the pods with a running process are stopped.
	default:
		return Pause{Action: Hold, Restarted: "a process that cannot be frozen kept changing its files"}
	}
}

func (x LiveExport) homeAlone() bool { return len(x.WithHome)+len(x.Others) == 0 }

// partlyFrozen reports whether any frozen pod that may be stopped still has a running process.
func (x LiveExport) partlyFrozen() bool {
	return slices.ContainsFunc(x.Seen.Freezes(), func(f *runtimev1.FreezeObservation) bool { return f.Pod != "" && f.Running != "" && !f.Spared })
}

// Restarts returns a message that lists which of the runtime and the services were stopped instead of frozen, and why.
func Restarts(seen runtimev1.TaskObservation, hasServices bool) string {
	return refusals(slices.DeleteFunc(seen.Freezes(), func(f *runtimev1.FreezeObservation) bool { return f.Spared }), hasServices)
}

// refusals lists why workloads were not frozen. The runtime is not named if there are no services, and services with the same cause are
// listed together.
func refusals(freezes []*runtimev1.FreezeObservation, hasServices bool) string {
	var all, causes []string
	services := map[string][]string{}
	for _, f := range freezes {
		switch cause := f.Refused; {
		case cause == "":
		case f.Service != "":
			if services[cause] == nil {
				causes = append(causes, cause)
			}
			services[cause] = append(services[cause], f.Service)
		case hasServices:
			all = append(all, "the runtime: "+cause)
		default:
			all = append(all, cause)
		}
	}
	for _, cause := range causes {
		who := "service "
		if len(services[cause]) > 1 {
			who = "each of the services "
		}
		all = append(all, who+strings.Join(services[cause], ", ")+": "+cause)
	}
	return strings.Join(all, "; ")
}
