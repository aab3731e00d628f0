package doctor

import (
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/trace"
)

func TestNotificationsAreSuggestedAndFailedDeliveriesReported(t *testing.T) {
	notified := func(status corev1.ConditionStatus, message string) steading.Tenant {
		x := steading.Tenant{Spec: steading.TenantSpec{Notifications: &steading.Notifications{}}}
		x.Name = "acme"
		x.Status.SetConditions(xpv2.Condition{Type: steading.ConditionNotified, Status: status, Message: message})
		return x
	}
	for want, tc := range map[string]struct {
		tenants []steading.Tenant
		state   trace.State
	}{
		"sent to nobody: set spec.notifications":         {[]steading.Tenant{{}}, trace.Off},
		"1 of 2 tenants":                                 {[]steading.Tenant{{}, notified("True", "")}, trace.Good},
		"every tenant":                                   {[]steading.Tenant{notified("True", "")}, trace.Good},
		"tenant acme may miss notifications: HTTP error": {[]steading.Tenant{notified("True", ""), notified("False", "HTTP error")}, trace.Waiting},
	} {
		if got := evaluateNotifications(tc.tenants); got.state != tc.state || !strings.Contains(got.text, want) {
			t.Errorf("got %+v, want %s with %q", got, tc.state, want)
		}
	}
}
