package trace

import (
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/settling"
)

// Anticipate returns the chain that the environment will have once it is ready, if only the delay of package settling remains. Otherwise it
// returns c.
func (c *Chain) Anticipate() *Chain {
	e, ok := c.Claim.(*steading.Environment)
	if !ok || c.Behind || !onlyDelayRemains(e) {
		return c
	}
	e = e.DeepCopy()
	e.Status.Phase = steading.EnvironmentRunning
	e.Status.Power = steading.PowerRunning
	e.Status.Message = ""
	e.Status.ObservedGeneration = e.Generation
	e.Status.SetConditions(xpv2.Available(), xpv2.Condition{Type: steading.ConditionDeployed, Status: corev1.ConditionTrue, Reason: steading.ReasonDeployed})
	ready, conditions := newChain(e)
	if ready.State != Good {
		return c
	}
	ready.Root.Parts = slices.Clone(conditions)
	ready.services(e)
	ready.explain(conditions)
	ready.Services = e.Status.Services
	ready.Anticipated = true
	return &ready
}

// onlyDelayRemains reports whether an environment is settling, and waits for nothing else, such as its URLs or a component.
func onlyDelayRemains(e *steading.Environment) bool {
	isPending := func(c xpv2.Condition) bool {
		return c.Type != xpv2.TypeReady && c.Type != steading.ConditionDeployed && StateOf(c) == Waiting
	}
	return settling.Is(e) && e.Status.Phase == steading.EnvironmentProvisioning && !slices.ContainsFunc(e.Status.Conditions, isPending)
}
