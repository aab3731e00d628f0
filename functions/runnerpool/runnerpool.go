// Package runnerpool composes an XRunnerPool into a Runner, which watches the queue of a forge and creates the pool's runners.
package runnerpool

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/internal/claimstatus"
)

// runner is the name of the only child.
const runner = "runner"

// Compose returns the desired Runner of a pool, and the pool's status.
func Compose(in compose.Input) (compose.Output, error) {
	m, tenant, err := compose.TenantOf(in.Composite, "runner pool")
	if err != nil {
		return compose.Output{}, err
	}
	xr, err := compose.DecodeComposite[steading.RunnerPool](in)
	if err != nil {
		return compose.Output{}, err
	}
	desired := desiredRunner(m, tenant, xr.Spec)
	desired.Spec.ForProvider.Kill = runnersToKill(xr.Annotations[names.AnnotationKillRunners])
	out, observed, err := compose.Only(in, runner, desired)
	if err != nil {
		return compose.Output{}, err
	}
	out.Conditions = conditions(xr.Spec, observed)
	status := statusOf(xr.Spec, observed, out.Conditions)
	status.Message = cmp.Or(status.Message, out.Waiting())
	out.Status = &status
	if e := transition(xr.Status, status, out.Conditions); e != nil {
		out.Events = append(out.Events, *e)
	}
	return out, nil
}

func desiredRunner(m compose.Machinery, tenant string, spec steading.RunnerPoolSpec) *forgejov1.Runner {
	id := runtimev1.Identity{Tenant: tenant, UID: m.UID}
	return &forgejov1.Runner{
		TypeMeta:   metav1.TypeMeta{APIVersion: forgejov1.GroupVersion.String(), Kind: forgejov1.RunnerKind},
		ObjectMeta: compose.ObjectMeta(names.Runner(tenant, m.Name), id),
		Spec: forgejov1.RunnerSpec{ForProvider: forgejov1.RunnerParameters{
			Identity: id,
			Claim:    runtimev1.ClaimReference{Namespace: m.Namespace, Name: m.Name},
			Settings: spec,
		}},
	}
}

// runnersToKill returns the names in a pool's annotation, sorted and without duplicates.
func runnersToKill(annotation string) []string {
	all := strings.FieldsFunc(annotation, func(r rune) bool { return r == ',' || unicode.IsSpace(r) })
	slices.Sort(all)
	return slices.Compact(all)
}

// conditions returns the Runner's conditions QueueWatched and RunnersMade. If the pool was resumed but the Runner still reports the reason
// Suspended, RunnersMade gets the reason PendingDecision instead.
func conditions(spec steading.RunnerPoolSpec, r *forgejov1.Runner) []xpv2.Condition {
	const undecided = "the number of runners has not been computed yet"
	made := condition(r, steading.ConditionRunnersMade, undecided)
	if made.Reason == steading.ReasonSuspended && !spec.Suspend {
		made = compose.False(steading.ConditionRunnersMade, steading.ReasonPendingDecision, undecided)
	}
	return []xpv2.Condition{condition(r, steading.ConditionQueueWatched, "the job queue has not been polled yet"), made}
}

func condition(r *forgejov1.Runner, t xpv2.ConditionType, before string) xpv2.Condition {
	if r == nil {
		return compose.False(t, steading.ReasonPendingDecision, before)
	}
	switch c := r.GetCondition(t); c.Status {
	case "True":
		return compose.True(t, c.Reason, c.Message)
	case "False":
		return compose.False(t, c.Reason, c.Message)
	default:
		if synced, failed := compose.Failure(r); failed {
			return compose.False(t, synced.Reason, synced.Message)
		}
		return compose.False(t, steading.ReasonPendingDecision, before)
	}
}

func statusOf(spec steading.RunnerPoolSpec, r *forgejov1.Runner, cs []xpv2.Condition) steading.RunnerPoolStatus {
	s := steading.RunnerPoolStatus{Phase: phaseOf(spec, cs[0], cs[1]), Unsupported: unsupported(spec)}
	if r != nil {
		s.RunnerPoolObservation = r.Status.AtProvider
	}
	if s.Message = message(cs); s.Message == "" && len(s.Reasons) > 0 {
		s.Message = s.Reasons[0]
	}
	return s
}

// message joins the messages of all problem conditions, so that the user can fix the problems together. If there are none, it returns what
// the pool is waiting for.
func message(cs []xpv2.Condition) string {
	var all []string
	for _, c := range faults(cs) {
		if !slices.Contains(all, c.Message) {
			all = append(all, c.Message)
		}
	}
	if len(all) > 0 {
		return strings.Join(all, "; ")
	}
	for _, c := range cs {
		if c.Status == "False" && c.Message != "" {
			return c.Message
		}
	}
	return ""
}

// faults returns the False conditions that indicate a problem rather than normal waiting.
func faults(cs []xpv2.Condition) []xpv2.Condition {
	return slices.DeleteFunc(slices.Clone(cs), func(c xpv2.Condition) bool {
		return c.Status != "False" || c.Message == "" || claimstatus.Of(c.Reason).Function == claimstatus.Wait
	})
}

func phaseOf(spec steading.RunnerPoolSpec, watched, made xpv2.Condition) steading.RunnerPoolPhase {
	switch {
	case spec.Suspend && made.Reason == steading.ReasonSuspended:
		return steading.RunnerPoolSuspended
	case watched.Status == "False" && (watched.Reason == steading.ReasonServerUnreachable || watched.Reason == steading.ReasonWrongAnswer):
		return steading.RunnerPoolUnreachable
	case watched.Status == "False":
		return steading.RunnerPoolPending
	case made.Status == "False" && made.Reason == steading.ReasonBackingOff:
		return steading.RunnerPoolBackingOff
	case made.Status == "False":
		return steading.RunnerPoolPending
	default:
		return steading.RunnerPoolReady
	}
}

// transition returns the event for a change of phase, or for a new fault of a pending pool.
func transition(before, now steading.RunnerPoolStatus, cs []xpv2.Condition) *compose.Event {
	if before.Phase == now.Phase && (now.Phase != steading.RunnerPoolPending || before.Message == now.Message) {
		return nil
	}
	switch now.Phase {
	case steading.RunnerPoolReady:
		return &compose.Event{Reason: "Ready", Message: "the pool is polling the job queue and creating runners for its jobs"}
	case steading.RunnerPoolSuspended:
		return &compose.Event{Reason: "Suspended", Message: "no new runners are created; busy runners finish their jobs"}
	case steading.RunnerPoolBackingOff:
		return &compose.Event{Warning: true, Reason: "BackingOff", Message: now.Message}
	case steading.RunnerPoolUnreachable:
		return &compose.Event{Warning: true, Reason: "Unreachable", Message: now.Message}
	default:
		if all := faults(cs); len(all) > 0 {
			return &compose.Event{Warning: true, Reason: string(all[0].Reason), Message: now.Message}
		}
		return nil
	}
}
