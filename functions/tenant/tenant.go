// Package tenant composes an XTenant into a Home, which creates the tenant's namespace and stores its settings for admission.
package tenant

import (
	"cmp"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// home is the name of the child that every tenant has.
const home = "home"

// Compose returns the desired children of a tenant, and the tenant's status.
func Compose(in compose.Input) (compose.Output, error) {
	m, err := compose.MachineryOf(in.Composite)
	if err != nil {
		return compose.Output{}, err
	}
	if m.Namespace != names.SystemNamespace {
		return compose.Output{}, fmt.Errorf("tenant %q is in namespace %q: tenants must be in %s", m.Name, m.Namespace, names.SystemNamespace)
	}
	xr, err := compose.DecodeComposite[steading.Tenant](in)
	if err != nil {
		return compose.Output{}, err
	}
	out, observed, err := compose.Only(in, home, desiredHome(m, xr.Spec))
	if err != nil {
		return compose.Output{}, err
	}
	stands := homeReady(observed, out.Ready)
	stands.Message = cmp.Or(stands.Message, out.Waiting())
	out.Conditions = append(out.Conditions, stands)
	status := statusOf(observed, out.Ready)
	status.Message = stands.Message
	out.Status = &status
	if e := transition(xr.Status, status, stands); e != nil {
		out.Events = append(out.Events, *e)
	}
	err = emitBackup(in, m, xr, backupSettings(xr, observed), &out, &status)
	if c, ok := notified(xr, observed); ok {
		out.Conditions, status.Message = append(out.Conditions, c), cmp.Or(status.Message, c.Message)
	}
	if c, ok := sharedDisks(observed); ok {
		out.Conditions, status.Message = append(out.Conditions, c), cmp.Or(status.Message, c.Message)
	}
	return out, err
}

// sharedDisks returns the condition VolumesHealthy, which provider-runtime sets on the Home once a shared disk has had a fault. h may be nil.
func sharedDisks(h *runtimev1.Home) (xpv2.Condition, bool) {
	if h == nil {
		return xpv2.Condition{}, false
	}
	c := h.GetCondition(steading.ConditionVolumesHealthy)
	return xpv2.Condition{Type: c.Type, Status: c.Status, Reason: c.Reason, Message: c.Message}, c.Reason != ""
}

func desiredHome(m compose.Machinery, spec steading.TenantSpec) *runtimev1.Home {
	id := runtimev1.Identity{Tenant: m.Name, UID: m.UID}
	return &runtimev1.Home{
		TypeMeta:   metav1.TypeMeta{APIVersion: runtimev1.GroupVersion.String(), Kind: runtimev1.HomeKind},
		ObjectMeta: compose.ObjectMeta(names.Home(m.Name), id),
		Spec: runtimev1.HomeSpec{ForProvider: runtimev1.HomeParameters{
			Identity:  id,
			Claim:     runtimev1.ClaimReference{Namespace: m.Namespace, Name: m.Name},
			Namespace: names.TenantNamespace(m.Name),
			Settings:  spec,
		}},
	}
}

func statusOf(h *runtimev1.Home, ready bool) steading.TenantStatus {
	s := steading.TenantStatus{Phase: steading.TenantPending}
	if ready {
		s.Phase = steading.TenantReady
	}
	if h != nil {
		s.Namespace = h.Status.AtProvider.Namespace
		s.Environments = h.Status.AtProvider.Environments
		s.Usage = h.Status.AtProvider.Usage
		s.Classes, s.Architectures = h.Status.AtProvider.Classes, h.Status.AtProvider.Architectures
		s.RecentUsageEvents = h.Status.AtProvider.RecentUsageEvents
	}
	return s
}

func homeReady(h *runtimev1.Home, ready bool) xpv2.Condition {
	switch {
	case ready:
		return compose.True(steading.ConditionHomeReady, steading.ReasonStands, "")
	case h == nil:
		return compose.False(steading.ConditionHomeReady, steading.ReasonPendingDecision, "the tenant's namespace has not been created yet")
	default:
		return compose.NotReady(steading.ConditionHomeReady, h)
	}
}

// transition returns an event when the tenant becomes ready, or when its namespace exists but does not belong to the tenant. An operator
// must resolve that conflict.
func transition(before, now steading.TenantStatus, stands xpv2.Condition) *compose.Event {
	switch {
	case stands.Reason == steading.ReasonForeignNamespace && before.Message != now.Message:
		return &compose.Event{Warning: true, Reason: string(stands.Reason), Message: now.Message}
	case before.Phase != now.Phase && now.Phase == steading.TenantReady:
		return &compose.Event{Reason: "TenantReady", Message: "owners may apply Contexts and Environments in namespace " + now.Namespace}
	default:
		return nil
	}
}
