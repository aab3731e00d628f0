package context

import (
	"cmp"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// machine is the name of the only child of a Context for a machine.
const machine = "machine"

func composeMachine(in compose.Input, xr *steading.Context, desired *enginev1.EngineNode) (compose.Output, error) {
	out, n, err := compose.Only(in, machine, desired)
	if err != nil {
		return compose.Output{}, err
	}
	status := steading.ContextStatus{Phase: steading.ContextPending}
	reachable := compose.False(steading.ConditionReachable, steading.ReasonPendingDecision, "the connection to the machine has not been checked yet")
	var warning string
	if n != nil {
		o := n.Status.AtProvider
		status = steading.ContextStatus{Phase: phaseOf(xr.Spec, n, o.Version != ""), Version: o.Version, CPUs: o.CPUs, Memory: o.Memory, Environments: o.Environments}
		warning = o.CredentialWarning
		reachable = compose.NotReady(steading.ConditionReachable, n)
		if isReachable(n) {
			reachable = compose.True(steading.ConditionReachable, steading.ReasonReachable, reconcileError(n))
		}
		out.Ready = out.Ready && reconcileError(n) == ""
	}
	status.Message = cmp.Or(reachable.Message, warning, out.Waiting())
	out.Status, out.Conditions = &status, append([]xpv2.Condition{reachable}, credentialCurrent(xr, warning)...)
	if e := transition(machine, xr.Status, status, out.Conditions); e != nil {
		out.Events = append(out.Events, *e)
	}
	return out, nil
}

func desiredNode(m compose.Machinery, tenant string, spec steading.ContextSpec) *enginev1.EngineNode {
	id := runtimev1.Identity{Tenant: tenant, UID: m.UID}
	return &enginev1.EngineNode{
		TypeMeta:   metav1.TypeMeta{APIVersion: enginev1.GroupVersion.String(), Kind: enginev1.EngineNodeKind},
		ObjectMeta: metaOf(m, id),
		Spec: enginev1.EngineNodeSpec{ForProvider: enginev1.EngineNodeParameters{
			Endpoint: spec.Machine.Endpoint,
			HostKeys: spec.Machine.HostKeys,
			Address:  spec.Machine.Address,
			Context: &enginev1.NodeContext{
				Identity:        id,
				Claim:           runtimev1.ClaimReference{Namespace: m.Namespace, Name: m.Name},
				Credentials:     spec.Credentials,
				MaxEnvironments: maxEnvironments(spec),
				Drain:           spec.Drain,
			},
		}},
	}
}
