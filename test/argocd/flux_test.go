package argocd

import (
	"slices"
	"testing"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
)

// A fluxCheck is an entry of a Flux Kustomization's healthCheckExprs.
type fluxCheck struct {
	Kind       string `json:"kind"`
	InProgress string `json:"inProgress"`
	Failed     string `json:"failed"`
	Current    string `json:"current"`
}

// fluxChecks returns the health checks that cluster/flux ships.
func fluxChecks(t *testing.T) []fluxCheck {
	t.Helper()
	var kustomization struct {
		Spec struct {
			Checks []fluxCheck `json:"healthCheckExprs"`
		} `json:"spec"`
	}
	read(t, "../../cluster/flux/claims.yaml", &kustomization)
	return kustomization.Spec.Checks
}

// fluxStatus returns a claim's status under Flux with the given checks. It follows Flux's RFC 0009, and uses the same CEL library. An
// expression that cannot be evaluated gives the status Unknown, for which Flux keeps waiting.
func fluxStatus(t *testing.T, checks []fluxCheck, claim *unstructured.Unstructured) status.Status {
	t.Helper()
	if observed, found, _ := unstructured.NestedInt64(claim.Object, "status", "observedGeneration"); found && observed != claim.GetGeneration() {
		return status.InProgressStatus
	}
	i := slices.IndexFunc(checks, func(c fluxCheck) bool { return c.Kind == claim.GetKind() })
	if i < 0 {
		t.Fatalf("there is no health check for the kind %s", claim.GetKind())
	}
	results := []status.Status{status.InProgressStatus, status.FailedStatus, status.CurrentStatus}
	for j, expression := range []string{checks[i].InProgress, checks[i].Failed, checks[i].Current} {
		if expression == "" {
			continue
		}
		switch value, _, err := compile(t, expression).Eval(claim.Object); {
		case err != nil:
			return status.UnknownStatus
		case value == types.True:
			return results[j]
		}
	}
	return status.InProgressStatus
}

func compile(t *testing.T, expression string) cel.Program {
	t.Helper()
	env, err := cel.NewEnv()
	if err != nil {
		t.Fatal(err)
	}
	parsed, issues := env.Parse(expression)
	if issues.Err() != nil {
		t.Fatal(issues.Err())
	}
	program, err := env.Program(parsed)
	if err != nil {
		t.Fatal(err)
	}
	return program
}

func TestFluxWaitsUntilAClaimRunsItsCurrentSpec(t *testing.T) {
	checks, ready, seen := fluxChecks(t), load(t, "ready"), load(t, "seen")
	unbound := func(u *unstructured.Unstructured) { unstructured.RemoveNestedField(u.Object, "spec", "resourceRef") }
	want := func(name string, claim *unstructured.Unstructured, want status.Status) {
		t.Helper()
		if got := fluxStatus(t, checks, claim); got != want {
			t.Errorf("%s %s: got %s, want %s", claim.GetKind(), name, got, want)
		}
	}
	for _, kind := range []string{"Context", "Environment", "RunnerPool", "Tenant"} {
		want("ready", with(ready[kind], reported), status.CurrentStatus)
		want("ready under an earlier release", ready[kind], status.CurrentStatus)
		want("new", with(ready[kind], unseen, unbound), status.InProgressStatus)
		want("without a status", with(ready[kind], unseen), status.UnknownStatus)
		want("changed", with(ready[kind], reported, restamped), status.InProgressStatus)
	}
	want("crashing", with(seen["environment-crash"], reported), status.FailedStatus)
	want("fixed after a crash", with(seen["environment-crash"], reported, restamped), status.InProgressStatus)
	upgrading := with(ready["Environment"], reported, says("Ready", "False", "Waiting", ""))
	want("waiting for a backup", with(upgrading, says("Deployed", "False", "Updating", "")), status.InProgressStatus)
	want("rolled back with its data", with(upgrading, says("Deployed", "False", "UpdateFailed", "")), status.FailedStatus)
	want("unchanged while the function fails", with(ready["Environment"], reported, functionFails), status.CurrentStatus)
	want("changed while the function fails", with(ready["Environment"], reported, restamped, functionFails), status.InProgressStatus)
	want("refused", with(seen["environment-small"], reported), status.InProgressStatus)
	want("suspended", with(seen["runnerpool-suspended"], reported), status.CurrentStatus)
}
