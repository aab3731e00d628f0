package tenant

import (
	"errors"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/compose/composetest"
)

var acme = &steading.Tenant{Spec: steading.TenantSpec{DisplayName: "Acme Ltd.", Owners: []steading.Subject{{Kind: "Group", Name: "acme-admins"}}}}

func compositeOf(t *testing.T, claim *steading.Tenant) *unstructured.Unstructured {
	t.Helper()
	return composetest.Composite(t, steading.XTenantKind, claim, "steading-system", "acme")
}

func composed(t *testing.T, in compose.Input) (compose.Output, *steading.TenantStatus) {
	t.Helper()
	out, err := Compose(in)
	if err != nil {
		t.Fatal(err)
	}
	return out, out.Status.(*steading.TenantStatus) //nolint:forcetypeassert // A test.
}

func TestCompose(t *testing.T) {
	type want struct {
		phase  steading.TenantPhase
		ready  bool
		reason xpv2.ConditionReason
		event  string
	}
	cases := map[string]struct {
		reason string
		edit   func(*runtimev1.Home)
		want   want
	}{
		"NoHomeYet": {
			reason: "A tenant without its Home is pending.",
			want:   want{phase: steading.TenantPending, reason: steading.ReasonPendingDecision},
		},
		"HomeNotReady": {
			reason: "The Home's own error reaches the tenant.",
			edit: func(h *runtimev1.Home) {
				h.SetConditions(xpv2.Creating(), xpv2.Condition{Type: xpv2.TypeSynced, Status: "False", Reason: "ReconcileError", Message: "namespace tenant-acme is not ours"})
			},
			want: want{phase: steading.TenantPending, reason: "ReconcileError"},
		},
		"NamespaceIsAnothers": {
			reason: "The Home's own reason reaches the tenant, beside the error that it is of; and since an operator has to act, an event.",
			edit: func(h *runtimev1.Home) {
				foreign := xpv2.Creating().WithMessage("namespace tenant-acme belongs to another tenant")
				foreign.Reason = steading.ReasonForeignNamespace
				h.SetConditions(foreign, xpv2.ReconcileError(errors.New("observe failed: namespace tenant-acme belongs to another tenant")))
			},
			want: want{phase: steading.TenantPending, reason: steading.ReasonForeignNamespace, event: "ForeignNamespace"},
		},
		"HomeReady": {
			reason: "A ready Home makes the tenant ready.",
			edit:   func(h *runtimev1.Home) { h.SetConditions(xpv2.Available(), xpv2.ReconcileSuccess()) },
			want:   want{phase: steading.TenantReady, ready: true, reason: steading.ReasonStands, event: "TenantReady"},
		},
		"HomeReadyForAnOlderSpec": {
			reason: "A Home that is ready for other settings does not make the tenant ready.",
			edit: func(h *runtimev1.Home) {
				h.SetConditions(xpv2.Available(), xpv2.ReconcileSuccess())
				h.Spec.ForProvider.Settings.DisplayName = "Old"
			},
			want: want{phase: steading.TenantPending, reason: xpv2.ReasonCreating},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			out, s := composed(t, composetest.Observed(t, Compose, compositeOf(t, acme), home, tc.edit))
			if s.Phase != tc.want.phase || out.Ready != tc.want.ready || (out.Conditions[0].Status == "True") != tc.want.ready {
				t.Errorf("%s: have %s, ready %t, %+v", tc.reason, s.Phase, out.Ready, out.Conditions)
			}
			if s.Message != out.Conditions[0].Message || (s.Message == "") != tc.want.ready {
				t.Errorf("%s: message %q, condition %+v", tc.reason, s.Message, out.Conditions[0])
			}
			if c := out.Conditions[0]; c.Reason != tc.want.reason {
				t.Errorf("%s: have reason %s, want %s", tc.reason, c.Reason, tc.want.reason)
			}
			event := ""
			if len(out.Events) > 0 {
				event = out.Events[0].Reason
			}
			if event != tc.want.event {
				t.Errorf("%s: have event %q, want %q", tc.reason, event, tc.want.event)
			}
			if _, ok := out.Children[home]; !ok {
				t.Errorf("%s: the Home is not desired", tc.reason)
			}
		})
	}
}

func TestTenantOutsideTheSystemNamespaceIsRefused(t *testing.T) {
	if _, err := Compose(compose.Input{Composite: composetest.Composite(t, steading.XTenantKind, acme, "default", "acme")}); err == nil {
		t.Fatal("no error")
	}
}

func TestAFailingSharedDiskIsReportedAndLeavesTheTenantReady(t *testing.T) {
	failing := compose.False(steading.ConditionVolumesHealthy, steading.ReasonSharedDiskFailing, "the disk is full")
	out, status := composed(t, composetest.Observed(t, Compose, compositeOf(t, &steading.Tenant{}), home, func(h *runtimev1.Home) {
		h.SetConditions(xpv2.Available(), failing)
	}))
	conditions := xpv2.ConditionedStatus{Conditions: out.Conditions}
	if c := conditions.GetCondition(failing.Type); c.Reason != failing.Reason || status.Message != failing.Message || !out.Ready {
		t.Errorf("got %+v, the message %q and the readiness %t", c, status.Message, out.Ready)
	}
}
