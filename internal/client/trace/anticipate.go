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
	if !ok || !settling.Is(e) || !awaitsOnlyRollout(c, e) {
		return c
	}
	return c.asReady(e.DeepCopy())
}

// asReady marks a copy of c's environment as ready, and returns its chain. It returns c if something else keeps it from being ready.
func (c *Chain) asReady(e *steading.Environment) *Chain {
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

// awaitsOnlyRollout reports whether an environment rolls out its last change, and waits for nothing else, such as its URLs or a component.
func awaitsOnlyRollout(chain *Chain, e *steading.Environment) bool {
	isPending := func(c xpv2.Condition) bool {
		return c.Type != xpv2.TypeReady && c.Type != steading.ConditionDeployed && StateOf(c) == Waiting
	}
	return !chain.Behind && settling.RollsOut(e) && e.Status.Phase == steading.EnvironmentProvisioning && !slices.ContainsFunc(e.Status.Conditions, isPending)
}
