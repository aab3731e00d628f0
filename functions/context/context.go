// Package context composes an XContext into a Cluster or, for a machine, an EngineNode.
package context

import (
	"cmp"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/version"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// cluster is the name of the only child of a Context for a cluster.
const cluster = "cluster"

// Compose returns the desired Cluster or EngineNode of a context, and the context's status.
func Compose(in compose.Input) (compose.Output, error) {
	m, tenant, err := compose.TenantOf(in.Composite, "context")
	if err != nil {
		return compose.Output{}, err
	}
	xr, err := compose.DecodeComposite[steading.Context](in)
	if err != nil {
		return compose.Output{}, err
	}
	if xr.Spec.Machine != nil {
		return composeMachine(in, xr, desiredNode(m, tenant, xr.Spec))
	}
	out, observed, err := compose.Only(in, cluster, desiredCluster(m, tenant, xr.Spec))
	if err != nil {
		return compose.Output{}, err
	}
	// Report the Context as unready if the last reconcile failed, such as when only its previous credential works.
	out.Ready = out.Ready && observed.GetCondition(xpv2.TypeSynced).Status != "False"
	out.Conditions = conditions(observed)
	if observed != nil {
		out.Conditions = append(out.Conditions, credentialCurrent(xr, observed.Status.AtProvider.CredentialWarning)...)
	}
	status := statusOf(xr.Spec, observed, out.Conditions)
	status.Message = cmp.Or(status.Message, out.Waiting())
	if observed != nil && !out.InProgress { // context add relies on these fields to describe the current spec.server.
		status.Credential = observed.Status.AtProvider.Credential
		status.RejectedCredential = observed.Status.AtProvider.RejectedCredential
	}
	out.Status = &status
	if e := transition(cluster, xr.Status, status, out.Conditions); e != nil {
		out.Events = append(out.Events, *e)
	}
	return out, nil
}

func desiredCluster(m compose.Machinery, tenant string, spec steading.ContextSpec) *runtimev1.Cluster {
	id := runtimev1.Identity{Tenant: tenant, UID: m.UID}
	return &runtimev1.Cluster{
		TypeMeta:   metav1.TypeMeta{APIVersion: runtimev1.GroupVersion.String(), Kind: runtimev1.ClusterKind},
		ObjectMeta: metaOf(m, id),
		Spec: runtimev1.ClusterSpec{ForProvider: runtimev1.ClusterParameters{
			Identity:        id,
			Claim:           runtimev1.ClaimReference{Namespace: m.Namespace, Name: m.Name},
			Context:         m.Name,
			Server:          spec.Server,
			CABundle:        spec.CABundle,
			Credentials:     spec.Credentials,
			MaxEnvironments: maxEnvironments(spec),
			Ingress:         spec.Ingress,
			Zone:            strings.ToLower(strings.TrimSuffix(spec.Zone, ".")),
			Drain:           spec.Drain,
		}},
	}
}

func metaOf(m compose.Machinery, id runtimev1.Identity) metav1.ObjectMeta {
	meta := compose.ObjectMeta(names.Context(id.Tenant, m.Name), id)
	meta.Labels[names.LabelContext] = m.Name
	return meta
}

func maxEnvironments(spec steading.ContextSpec) int32 {
	if spec.MaxEnvironments == nil {
		return steading.DefaultMaxEnvironmentsOfContext
	}
	return *spec.MaxEnvironments
}

// conditions returns Reachable and Guarded.
func conditions(c *runtimev1.Cluster) []xpv2.Condition {
	if c == nil {
		return []xpv2.Condition{compose.False(steading.ConditionReachable, steading.ReasonPendingDecision, "the connection to the cluster has not been checked yet")}
	}
	reachable := compose.NotReady(steading.ConditionReachable, c)
	if isReachable(c) {
		reachable = compose.True(steading.ConditionReachable, steading.ReasonReachable, reconcileError(c))
	}
	guarded := compose.True(steading.ConditionGuarded, steading.ReasonGuarded, "")
	if !c.Status.AtProvider.Guarded {
		why := cmp.Or(tooOld(c.Status.AtProvider.Version), c.Status.AtProvider.GuardMessage)
		if why == "" && !isReachable(c) {
			why = "the admission policies are checked once the cluster is reachable"
		}
		guarded = compose.False(steading.ConditionGuarded, steading.ReasonNotGuarded, why)
	}
	return []xpv2.Condition{reachable, guarded}
}

// credentialCurrent returns the condition CredentialCurrent, or nothing if the Context has never had a warning.
func credentialCurrent(xr *steading.Context, warning string) []xpv2.Condition {
	const t = steading.ConditionCredentialCurrent
	switch {
	case warning != "":
		return []xpv2.Condition{compose.False(t, steading.ReasonCredentialExpiring, warning)}
	case xr.Status.GetCondition(t).Reason != "":
		return []xpv2.Condition{compose.True(t, steading.ReasonCurrent, "")}
	default:
		return nil
	}
}

// tooOld returns a warning if the Kubernetes version is older than 1.30, and "" otherwise. The Context stays ready despite the warning,
// because an operator's custom runtime chart may support older versions.
func tooOld(kubernetes string) string {
	if v, err := version.ParseGeneric(kubernetes); err != nil || v.AtLeast(version.MajorMinor(1, 30)) {
		return ""
	}
	return "the cluster runs Kubernetes " + kubernetes + ", but Steading's runtime chart and admission policies need 1.30: upgrade the cluster before you deploy environments there"
}

// isReachable reports whether the cluster is reachable, possibly only with the last good credential.
func isReachable(c compose.Conditioned) bool { return c.GetCondition(xpv2.TypeReady).Status == "True" }

// reconcileError returns the error of the last reconcile, such as a rejected new credential, or "".
func reconcileError(c compose.Conditioned) string {
	if s, failed := compose.Failure(c); failed {
		return s.Message
	}
	return ""
}

func statusOf(spec steading.ContextSpec, c *runtimev1.Cluster, cs []xpv2.Condition) steading.ContextStatus {
	s := steading.ContextStatus{Phase: steading.ContextPending}
	for _, cond := range cs {
		if cond.Message != "" {
			s.Message = cond.Message
			break
		}
	}
	if c == nil {
		return s
	}
	o := c.Status.AtProvider
	s.Version, s.Environments = o.Version, o.Environments
	guarded := o.Guarded
	s.Guarded = &guarded
	s.Phase = phaseOf(spec, c, !o.Reachable && o.Version != "")
	return s
}

// phaseOf returns a Context's phase. lost is true if the Context used to be reachable and no longer is.
func phaseOf(spec steading.ContextSpec, c compose.Conditioned, lost bool) steading.ContextPhase {
	switch {
	case isReachable(c) && spec.Drain:
		return steading.ContextDraining
	case isReachable(c):
		return steading.ContextRunning
	case lost, c.GetCondition(xpv2.TypeReady).Reason == steading.ReasonTargetUnreachable:
		return steading.ContextUnreachable
	default:
		return steading.ContextPending
	}
}

// transition returns the event for a change of phase, or for a change of a running Context's message. It returns no events about
// credentials, because the provider emits those.
func transition(noun string, before, now steading.ContextStatus, cs []xpv2.Condition) *compose.Event {
	same := before.Phase == now.Phase
	switch {
	case now.Phase == steading.ContextRunning && (!same || before.Message != "" && now.Message == ""):
		return &compose.Event{Reason: "Running", Message: "the " + noun + " is reachable, version " + now.Version}
	case now.Phase == steading.ContextRunning && before.Message != now.Message:
		return compose.WarningFor(now.Message, cs)
	case same:
		return nil
	case now.Phase == steading.ContextDraining:
		return &compose.Event{Reason: "Draining", Message: "the context keeps its existing environments and accepts no new ones"}
	case now.Phase == steading.ContextUnreachable:
		return &compose.Event{Warning: true, Reason: "Unreachable", Message: now.Message}
	default:
		return nil
	}
}
