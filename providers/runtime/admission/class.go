package admission

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
)

// An Offer holds the result of checking whether a context provides everything that a class requires.
type Offer struct {
	// Lacks describes what is missing from the context. It is empty if the context can run the class.
	Lacks   string
	Effects v1alpha1.RuntimeClassEffects
}

// grantedClass returns the applicant's granted class, or nil.
func (a Applicant) grantedClass() *v1alpha1.GrantedClass {
	if a.Granted == nil {
		return nil
	}
	return a.Granted.Grant.Class
}

// storageClass returns the storage class of the applicant's volumes, or "" if its class specified none.
func (a Applicant) storageClass() string {
	return cmp.Or(a.grantedClass(), &v1alpha1.GrantedClass{}).StorageClassName
}

// atRest reports whether the environment has fully stopped, so that its class can change. Running pods would not conform to the new class,
// and would still hold the resources of the old class.
func (a Applicant) atRest() bool { return a.Stopped() && a.Resting }

// className returns the requested class, or else the tenant's default.
func (s *State) className(a Applicant) string {
	return cmp.Or(a.Request.Class, s.TenantClasses.Default)
}

// AllowedClasses returns the operator's classes that the tenant may use.
func (s *State) AllowedClasses() []v1alpha1.Class {
	return slices.DeleteFunc(slices.Clone(s.Classes), func(c v1alpha1.Class) bool {
		return c.Name != s.TenantClasses.Default && !slices.Contains(s.TenantClasses.Allowed, c.Name)
	})
}

// allowedClass returns a copy of a class that the tenant may use, or nil.
func (s *State) allowedClass(name string) *v1alpha1.Class {
	for _, c := range s.AllowedClasses() {
		if c.Name == name {
			return c.DeepCopy()
		}
	}
	return nil
}

// choosesAnother reports whether spec.class of a placed environment was changed to select a class other than the granted class.
func (s *State) choosesAnother(a Applicant) bool {
	return a.Placed() && a.Request.Class != a.Granted.Request.Class && s.className(a) != a.grantedClass().GetName()
}

// NextClass reports whether the applicant's class would change, and returns the new class. If changes is true and next is nil, the
// applicant would have no class. An operator's change to a class or to the tenant's default class takes effect only after the environment
// has stopped.
func (s *State) NextClass(a Applicant) (next *v1alpha1.Class, changes bool) {
	name, has := s.className(a), a.grantedClass()
	if name == "" && has == nil || IsRecord(a.Request) || s.OnMachine(a) {
		return nil, false
	}
	switch next = s.allowedClass(name); {
	case !a.Placed():
		return next, next != nil
	case !a.atRest() && !s.choosesAnother(a):
		return nil, false
	case next == nil:
		return nil, name == "" && a.storageClass() == "" && minVolumeOf(has) == ""
	}
	next.StorageClassName = a.storageClass()
	next.MinVolumeSize = minVolumeOf(has)
	if class.Digest(&v1alpha1.GrantedClass{Name: name, ClassSettings: next.ClassSettings}) == class.Digest(has) {
		return nil, false
	}
	return next, true
}

// needsDecision reports whether the applicant's request has changed, or the environment has stopped and has a class change pending.
func (s *State) needsDecision(a Applicant) bool {
	if a.pending() || a.Request.DryRun || s.evadesRestriction(a) && !a.Leaving {
		return true
	}
	_, changes := s.NextClass(a)
	return changes && a.atRest() && !a.Leaving && !a.Paused
}

// allowClass rejects a class that the tenant may not use, and a class change that is incompatible with the existing volumes.
func (d *decider) allowClass(a Applicant, _ *evaluation) *v1alpha1.Refusal {
	name, changed := d.className(a), d.choosesAnother(a)
	wanted := d.allowedClass(name)
	if wanted == nil && name != "" && (a.Request.Class != "" || !a.Placed() || changed) {
		return d.denyClass(name)
	}
	storage := cmp.Or(wanted, &v1alpha1.Class{}).StorageClassName
	if changed && storage != a.storageClass() && (storage != "" || wanted == nil) {
		return refuse(steading.ReasonClassCannotChange,
			"the environment's volumes cannot move from %s to %s: "+
				"revert spec.class, or create a new environment from a backup of this environment",
			storageClassIn(a.storageClass()), storageClassIn(storage))
	}
	if size := minVolumeOf(a.grantedClass()); changed && wanted == nil && size != "" {
		return refuse(steading.ReasonClassCannotChange,
			"the class cannot be removed, because it sets the environment's minimum volume size of %s: revert spec.class, or choose another class", size)
	}
	return nil
}

func storageClassIn(name string) string {
	if name == "" {
		return "the default storage class"
	}
	return "storage class " + name
}

func (d *decider) denyClass(name string) *v1alpha1.Refusal {
	var allowed []string
	for _, c := range d.AllowedClasses() {
		allowed = append(allowed, c.Name)
	}
	choose := "omit spec.class"
	if len(allowed) > 0 {
		choose = "set spec.class to one of " + strings.Join(allowed, ", ")
	}
	if name == d.TenantClasses.Default || slices.Contains(d.TenantClasses.Allowed, name) {
		return refuse(steading.ReasonClassDenied,
			"the Tenant refers to class %s, but the platform has no such class: "+
				"ask the operator to add it to spec.classes of the ClusterProviderConfig", name)
	}
	return refuse(steading.ReasonClassDenied,
		"tenant %s has no class %s: %s, or ask the operator to add the class to the Tenant's spec.classes.allowed", d.Tenant, name, choose)
}

// class adds the environment's class to the grant. It rejects a new class that the chosen context cannot run.
func (d *decider) class(a Applicant, v *evaluation) *v1alpha1.Refusal {
	next, changes := d.NextClass(a)
	switch {
	case !changes:
		v.grant.Class = a.grantedClass().DeepCopy()
	case next != nil:
		offer, known := a.Offers[v.grant.Context]
		if offer.Lacks != "" {
			return placementRefusal(steading.ReasonClassUnavailable, "context %q cannot run class %s (%s): %s",
				v.grant.Context, next.Name, offer.Lacks, classUnavailableAdvice)
		}
		v.undecided = v.undecided || !known
		v.grant.Class = &v1alpha1.GrantedClass{Name: next.Name, ClassSettings: next.ClassSettings}
		offer.Effects.DeepCopyInto(&v.grant.Class.RuntimeClassEffects)
	}
	if c := v.grant.Class; c != nil {
		v.step("run every pod in class %s", c.Name)
	}
	return nil
}

// classNeedsStop rejects a class change while pods are running. It is the last rule, so that a user does not stop an environment only to
// have the change rejected by another rule.
func (d *decider) classNeedsStop(a Applicant, v *evaluation) *v1alpha1.Refusal {
	if _, changes := d.NextClass(a); !changes || !a.Placed() || a.atRest() {
		return nil
	}
	v.stopping = a.Stopped()
	return refuse(steading.ReasonClassCannotChange, "the class can change only while the environment is stopped: stop the environment, and then start it")
}

const classUnavailableAdvice = "ask the cluster's administrator to add the missing resource, or choose another spec.class"

// noneOffers returns the refusal for a class that no context with free capacity can run.
func (d *decider) noneOffers(a Applicant, lacking []Context) *v1alpha1.Refusal {
	return placementRefusal(steading.ReasonClassUnavailable, "no context with free capacity can run class %s: %s; %s", d.className(a),
		list(lacking, func(c Context) string { return fmt.Sprintf("%s (%s)", c.Name, a.Offers[c.Name].Lacks) }), classUnavailableAdvice)
}

// ContextsToQuery returns the contexts to query for an [Offer] before the applicant is decided.
func (s *State) ContextsToQuery(a Applicant) []string {
	if a.Placed() {
		return []string{a.Granted.Grant.Context}
	}
	var asked []string
	for _, c := range s.Contexts {
		chosen := a.Request.Context == "" && (!c.platform() || len(s.Contexts) == 1)
		if c.open() && (chosen || c.Name == a.Request.Context) {
			asked = append(asked, c.Name)
		}
	}
	return asked
}

// withClass returns a copy of the applicant with the class's per-pod overhead and minimum volume size applied.
func (a Applicant) withClass(c *v1alpha1.GrantedClass) Applicant {
	a.minVolume = minVolumeOf(c)
	if a.overhead = class.Overhead(c); a.overhead.Equal(steading.Resources{}) {
		return a
	}
	a.Components = slices.Clone(a.Components)
	for i, component := range a.Components {
		if component.Needs != nil {
			a.Components[i].Needs = component.Needs.WithOverhead(a.overhead)
		}
	}
	return a
}
