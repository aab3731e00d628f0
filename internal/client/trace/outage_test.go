package trace

import (
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestAnOutageIsTheCauseAndIsNoFailure(t *testing.T) {
	e := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "web"}}
	e.Status.Phase = steading.EnvironmentRunning
	e.Status.SetConditions(xpv2.Available())
	e.Status.Context = &steading.PlacedContext{Name: "office"}
	if h := Explain(e); h.Cause != nil {
		t.Fatalf("without an outage, the cause is %+v", h.Cause)
	}

	e.Status.Context.Outage = &steading.ContextOutage{Reason: "TargetUnreachable", Message: "connection refused", Since: metav1.Now()}
	h := Explain(e)
	if h.State != Waiting || h.Cause == nil || h.Cause.IsOrdinaryWait() {
		t.Fatalf("the health is %s, with the cause %+v", h.State, h.Cause)
	}
	if text := h.Cause.Headline(); !strings.HasPrefix(text, "context office has been unreachable since ") || !strings.HasSuffix(text, ": connection refused") {
		t.Errorf("the cause is %q", text)
	}
	if !strings.Contains(h.Cause.Advice, "why context/acme/office") {
		t.Errorf("the advice is %q", h.Cause.Advice)
	}

	e.Status.SetConditions(xpv2.Condition{Type: steading.ConditionAdmitted, Status: "False", Reason: steading.ReasonDockerDenied, Message: "denied"})
	if cause := Explain(e).Cause; cause.Reason != string(steading.ReasonDockerDenied) {
		t.Errorf("the outage hides a rejected change: %+v", cause)
	}
}
