package workload

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/portcheck"
	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/engine/agent/shimcmd"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const (
	// maxFailures is how many consecutive times the readiness check must fail before a ready environment becomes unready, as with the
	// kubelet.
	maxFailures = 3
	// Changes inside a container generate no events, so the agent is polled. leastPause is the shortest polling interval. The longest is
	// checkPause with a readiness check, and otherwise portsPause.
	leastPause = 500 * time.Millisecond
	checkPause = 10 * time.Second
	portsPause = 30 * time.Second
	// inspectionTimeout is the timeout of one inspection. It includes time to copy the agent into the container first.
	inspectionTimeout = shimcmd.CheckTimeout + 30*time.Second
)

// An inspection holds the results of the agent's last inspection of an environment's container.
type inspection struct {
	// run is the container's start time, and generation is the Workload's generation.
	run        time.Time
	generation int64
	// first is the time of the first inspection for this run and generation. due is the time of the next inspection, or zero if none is
	// needed.
	first, due time.Time

	findings *shimcmd.InspectResult // nil until the agent has responded
	// failure is the reason why the check fails, and failures counts the consecutive inspections at which it failed.
	failure  string
	failures int
}

// inspectIfDue queries the agent if an inspection is due, and records the latest findings in the status.
func (e ofEnvironment) inspectIfDue(ctx context.Context, w *v1alpha1.Workload) inspection {
	p := w.Spec.ForProvider
	if !ownImage(p) && len(p.Environment.DeclaredPorts()) == 0 {
		w.Status.AtProvider.Listening, w.Status.AtProvider.NotKept = nil, ""
		return inspection{}
	}
	last, _ := e.visits.Get(w.UID)
	v, _ := last.(inspection)
	if now := e.now(); !v.run.Equal(e.have.StartedAt) || v.generation != w.Generation {
		v = inspection{run: e.have.StartedAt, generation: w.Generation, first: now, due: now}
	}
	if !v.due.IsZero() && !e.now().Before(v.due) {
		e.queryAgent(ctx, w, &v)
	}
	e.visits.Set(w.UID, v, 24*time.Hour)
	if !v.due.IsZero() {
		e.RequeueAfter(max(v.due.Sub(e.now()), atOnce))
	}
	if v.findings != nil {
		e.recordFindings(w, *v.findings)
	}
	return v
}

// queryAgent queries the agent, and schedules the next inspection. While there is a problem, the interval grows with the time since the first
// inspection.
func (e ofEnvironment) queryAgent(ctx context.Context, w *v1alpha1.Workload, v *inspection) {
	ctx, cancel := context.WithTimeout(ctx, inspectionTimeout)
	defer cancel()
	of := w.Spec.ForProvider.Environment
	found, err := e.container().Inspect(ctx, e.inspectRequest(w))
	v.failure = found.Failure
	if err == nil {
		v.findings = &found
	} else {
		v.failure = fmt.Sprintf("the check cannot run (%v)", err)
	}
	v.failures++
	if v.failure == "" {
		v.failures = 0
	}
	pause := portsPause
	if of.Ready != nil {
		pause = checkPause
	}
	switch now := e.now(); {
	case v.failures > 0 || found.Ports.Problem(declared(of)) != "":
		v.due = now.Add(min(max(now.Sub(v.first)/8, leastPause), pause))
	case of.Ready != nil || len(of.DeclaredPorts()) > 0:
		v.due = now.Add(pause)
	default:
		v.due = time.Time{}
	}
}

func (e ofEnvironment) inspectRequest(w *v1alpha1.Workload) shimcmd.InspectRequest {
	p, q := w.Spec.ForProvider, shimcmd.InspectRequest{Volumes: slices.Sorted(maps.Values(e.have.Volumes))}
	if check := p.Environment.Ready; check != nil {
		q.Check = &shimcmd.Check{Port: check.Port, Path: check.Path, Command: check.Command}
	}
	if len(p.Volumes) > 0 && p.Volumes[0].Path != imagevolumes.DefaultHome {
		q.Home = p.Volumes[0].Path
	}
	return q
}

// recordFindings copies the findings into the status. It does not report a closed port during the container's first seconds.
func (e ofEnvironment) recordFindings(w *v1alpha1.Workload, found shimcmd.InspectResult) {
	p, seen := w.Spec.ForProvider, &w.Status.AtProvider
	seen.NotKept = ""
	if ownImage(p) {
		seen.NotKept = framework.CleanMessage(found.NotKept)
	}
	switch problem := found.Ports.Problem(declared(p.Environment)); {
	case len(p.Environment.DeclaredPorts()) == 0, problem != "" && e.now().Sub(e.have.StartedAt).Abs() < minReady:
		seen.Listening = nil
	case problem != "":
		seen.Listening = &runtimev1.Verdict{Reason: string(steading.ReasonNotListening), Message: problem}
	default:
		seen.Listening = &runtimev1.Verdict{OK: true}
	}
}

func declared(of *v1alpha1.WorkloadEnvironment) (all []portcheck.Port) {
	for _, p := range of.DeclaredPorts() {
		all = append(all, portcheck.Port{Name: p.Name, Number: p.Port})
	}
	return all
}
