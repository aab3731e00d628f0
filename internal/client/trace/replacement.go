package trace

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/settling"
)

// A Replacement recognizes the end of a change by its pods, which show it before Crossplane has copied it to the claim. It does so only if
// new pods are the change's only effect, because the pods cannot show that anything else has failed.
type Replacement struct {
	before *steading.Environment
	// earlier holds the revisions of each service's pods in the first chain.
	earlier map[string][]string
}

// ReplacementOf returns a Replacement for the next change of an environment, or nil if the environment does not run its spec.
func ReplacementOf(before *steading.Environment) *Replacement {
	if before.Status.GetCondition(steading.ConditionDeployed).Status != corev1.ConditionTrue || before.Status.ObservedGeneration != before.Generation {
		return nil
	}
	return &Replacement{before: before}
}

// Anticipate is like [Chain.Anticipate], and also returns the chain of a ready environment once the change's new pods are ready. Call it
// with every chain, from the time of the change. r may be nil.
func (r *Replacement) Anticipate(c *Chain) *Chain {
	e, ok := c.Claim.(*steading.Environment)
	if r == nil || !ok {
		return c.Anticipate()
	}
	if r.earlier == nil {
		r.earlier = map[string][]string{}
		for _, pod := range c.allPods {
			service := pod.Labels[names.LabelService]
			r.earlier[service] = append(r.earlier[service], pod.Labels[names.LabelRevision])
		}
	}
	if !awaitsOnlyRollout(c, e) || !r.isComplete(e, c.allPods) {
		return c.Anticipate()
	}
	e = e.DeepCopy()
	e.Status.Services = c.Services
	return c.asReady(e)
}

func (r *Replacement) isComplete(e *steading.Environment, pods []*corev1.Pod) bool {
	ready := settling.ReadyPods(e, pods)
	if ready == nil || e.UID != r.before.UID || e.Generation != r.before.Generation+1 {
		return false
	}
	replaced := replacedServices(r.before, e)
	return len(replaced) > 0 && !slices.ContainsFunc(replaced, func(service string) bool {
		pod, earlier := ready[service], r.earlier[service]
		return len(earlier) == 0 || slices.Contains(earlier, pod.Labels[names.LabelRevision]) || podstate.Judge(pod).Container.RestartCount > 0
	})
}

// replacedServices returns the services whose commands or variables have changed. It returns nil if anything else has changed, if one of
// them has no ready check, or if the change makes other services run again.
func replacedServices(before, after *steading.Environment) (changed []string) {
	if len(before.Spec.Services) != len(after.Spec.Services) {
		return nil
	}
	expected := before.Spec.DeepCopy()
	for i, now := range after.Spec.Services {
		s := &expected.Services[i]
		isChanged := !equality.Semantic.DeepEqual(*s, now)
		if now.Once || isChanged && now.Ready == nil {
			return nil
		}
		if isChanged {
			changed = append(changed, now.Name)
			s.Command, s.Args, s.WorkingDir, s.Env = now.Command, now.Args, now.WorkingDir, now.Env
		}
	}
	if !equality.Semantic.DeepEqual(*expected, after.Spec) || len(power.Followers(after, changed)) > 0 {
		return nil
	}
	return changed
}
