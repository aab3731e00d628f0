package platform

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// listening returns a platform that started an hour ago, and the progress lines that it reports.
func listening(t *testing.T) (*Platform, *[]string) {
	t.Helper()
	said := []string{}
	p, err := newPlatform(t.Context(), Options{Dir: t.TempDir(), Source: t.TempDir(), Progress: func(line string) { said = append(said, line) }})
	if err != nil {
		t.Fatal(err)
	}
	p.began.Store(new(time.Now().Add(-time.Hour)))
	return p, &said
}

func TestTimeCountsFromTheLastInstall(t *testing.T) {
	p, said := listening(t)
	p.logDetail("started")
	over, cancel := context.WithCancel(t.Context())
	cancel()
	if err := p.Install(over); err == nil {
		t.Fatal("it installs an empty folder")
	}
	p.logDetail("installed")
	if first, last := (*said)[0], (*said)[len(*said)-1]; !strings.HasPrefix(first, "36") || strings.HasPrefix(last, "36") {
		t.Errorf("it said %q first, and %q last", first, last)
	}
}

func TestUnappliedClaimIsReportedOnce(t *testing.T) {
	p, said := listening(t)
	tenant := Claim{GVK: schema.GroupVersionKind{Kind: "Tenant"}, Name: "acme", Reason: "Creating"}
	waits := Claim{GVK: schema.GroupVersionKind{Kind: "Environment"}, Namespace: "tenant-acme", Name: "dev", Reason: reasonNotApplied}
	known, obstacle := map[string]string{}, fmt.Errorf("cannot apply: %w", kerrors.NewNotFound(corev1.Resource("namespaces"), "tenant-acme"))
	for range 3 {
		p.logChanges([]Claim{tenant, waits}, obstacle, known)
	}
	tenant.Ready, tenant.Phase, tenant.Reason, waits.Reason = true, "Ready", "", "Creating"
	p.logChanges([]Claim{tenant, waits}, errors.New("no quota yet"), known)
	for i := range *said {
		_, (*said)[i], _ = strings.Cut((*said)[i], "s  ")
	}
	want := []string{
		"waiting for namespace tenant-acme", "Tenant /acme: Creating", "waiting: no quota yet", "Tenant /acme: ready", "Environment tenant-acme/dev: Creating",
	}
	if !slices.Equal(*said, want) {
		t.Errorf("it said %q, want %q", *said, want)
	}
}

func TestProgressFallsBackToTheStatusMessage(t *testing.T) {
	c := stateOf(&unstructured.Unstructured{Object: map[string]any{"status": map[string]any{
		"phase": "Provisioning", "message": "waiting for the provider",
		"conditions": []any{
			map[string]any{"type": "Ready", "status": "False", "reason": "Waiting"},
			map[string]any{"type": "BoundaryReady", "status": "False", "reason": "Creating"},
		},
	}}})
	if have, want := c.describe(), "Provisioning: BoundaryReady Creating: waiting for the provider"; have != want {
		t.Errorf("it says %q, want %q", have, want)
	}
}

func TestProgressNamesTheCauseAndNotTheConditionThatWaitsForIt(t *testing.T) {
	c := stateOf(&unstructured.Unstructured{Object: map[string]any{"status": map[string]any{"phase": "Pending", "conditions": []any{
		map[string]any{"type": "Deployed", "status": "False", "reason": "WaitingForBoundary"},
		map[string]any{"type": "Admitted", "status": "False", "reason": "BelowFloor", "message": "raise spec.size.cpu"},
		map[string]any{"type": "Ready", "status": "False", "reason": "Waiting"},
	}}}})
	if have, want := c.describe(), "Pending: Admitted BelowFloor: raise spec.size.cpu"; have != want {
		t.Errorf("got %q, want %q", have, want)
	}
}

func TestAStoppedEnvironmentIsNotCalledRunning(t *testing.T) {
	for power, want := range map[string]string{"Running": "Running", "Stopped": "Stopped"} {
		u := &unstructured.Unstructured{Object: map[string]any{"status": map[string]any{"phase": "Running", "power": power}}}
		if have := stateOf(u).Phase; have != want {
			t.Errorf("with the power %s, it is %s", power, have)
		}
	}
}
