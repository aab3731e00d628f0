package trace

import (
	"slices"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/claimstatus"
	"github.com/steading-dev/steading/internal/client"
)

// A Summary holds the fields of a claim that are shown in a one-line overview.
type Summary struct {
	Kind   string `json:"kind"`
	Tenant string `json:"tenant"`
	Name   string `json:"name"`
	// Person is the user to whom the environment belongs.
	Person string `json:"person,omitempty"`
	// Phase is the claim's status.phase. For an environment it may also be Stopping, Stopped or Starting.
	Phase   string    `json:"phase"`
	State   State     `json:"state"`
	Message string    `json:"message,omitempty"`
	Created time.Time `json:"created"`
}

// Argument returns the command-line argument that identifies the claim.
func (s Summary) Argument() string {
	switch s.Kind {
	case steading.EnvironmentKind:
		return s.Tenant + "/" + s.Name
	case steading.TenantKind:
		return "tenant/" + s.Name
	default:
		return strings.ToLower(s.Kind) + "/" + s.Tenant + "/" + s.Name
	}
}

// Title returns the claim's kind and name, for display.
func (s Summary) Title() string {
	if s.Kind == steading.TenantKind {
		return s.Kind + " " + s.Name
	}
	return s.Kind + " " + s.Tenant + "/" + s.Name
}

// Summarize returns the summary of a claim. It uses only the claim's status, and sends no request.
func Summarize(claim client.Claim) Summary {
	s, _ := summarize(claim)
	return s
}

func summarize(claim client.Claim) (Summary, xpv2.ConditionedStatus) {
	s := Summary{Tenant: client.TenantOf(claim), Name: claim.GetName(), Created: claim.GetCreationTimestamp().Time}
	var status xpv2.ConditionedStatus
	switch c := claim.(type) {
	case *steading.Environment:
		s.Kind, s.Phase, s.Message, status = steading.EnvironmentKind, phaseOf(c), c.Status.Message, c.Status.ConditionedStatus
		s.Person = client.PersonOf(c)
	case *steading.RunnerPool:
		s.Kind, s.Phase, s.Message, status = steading.RunnerPoolKind, string(c.Status.Phase), c.Status.Message, c.Status.ConditionedStatus
	case *steading.Context:
		s.Kind, s.Phase, s.Message, status = steading.ContextKind, string(c.Status.Phase), c.Status.Message, c.Status.ConditionedStatus
	case *steading.Tenant:
		s.Kind, s.Phase, s.Message, status = steading.TenantKind, string(c.Status.Phase), c.Status.Message, c.Status.ConditionedStatus
	}
	s.Phase = claimstatus.Phase(claim, s.Phase)
	s.State = stateOf(claim, s, status)
	return s, status
}

func stateOf(claim client.Claim, s Summary, status xpv2.ConditionedStatus) State {
	switch s.Phase {
	case "Failed", "Unreachable", "BackingOff", "DeletionBlocked":
		return Broken
	case "Deleting":
		return Waiting
	case "Expired", "Suspended", "Draining":
		return Off
	}
	ready := status.GetCondition(xpv2.TypeReady)
	e, isEnvironment := claim.(*steading.Environment)
	switch {
	case isEnvironment && AwaitsRoom(e.Status):
		return Waiting
	case isEnvironment && e.Status.Stale, slices.ContainsFunc(status.Conditions, breaksClaim):
		return Broken
	case awaitsResult(claim), ready.Status != corev1.ConditionTrue, ready.ObservedGeneration != 0 && ready.ObservedGeneration < claim.GetGeneration(),
		s.Phase == "Pending", s.Phase == "Provisioning", s.Phase == Stopping, s.Phase == Starting:
		return Waiting
	case s.Phase == "Stopped", s.Phase == "Registered":
		return Off
	default:
		return Good
	}
}

// Phases of an environment that is in the middle of stopping or starting. The claim's Ready condition may be true during that time.
const (
	Stopping = "Stopping"
	Starting = "Starting"
)

func phaseOf(e *steading.Environment) string {
	s := e.Status
	deployed := s.Power != "" && (s.Phase == steading.EnvironmentRunning || s.Phase == steading.EnvironmentProvisioning)
	stopped := s.Power == steading.PowerStopped
	shouldStop := e.Spec.State == steading.StateStopped || s.Schedule.Stops() && !s.Schedule.Is(steading.ScheduleWaitingForRoom)
	switch changes := deployed && e.Spec.State != steading.StatePlanned && stopped != shouldStop; {
	case deployed && e.Spec.State == steading.StateRunning && e.AwaitsRestart():
		return Stopping
	case changes && stopped:
		return Starting
	case changes:
		return Stopping
	case stopped && s.Phase == steading.EnvironmentRunning:
		return string(steading.PowerStopped)
	default:
		return string(s.Phase)
	}
}

// AwaitsRoom reports whether admission's refusal of an environment is temporary. Such a refusal has the same reason as a lasting one.
func AwaitsRoom(status steading.EnvironmentStatus) bool {
	return status.LastRefusalTemporary && Fails(status.GetCondition(steading.ConditionAdmitted))
}
