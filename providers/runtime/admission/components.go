package admission

import (
	"fmt"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Refuse records why the component cannot be deployed.
func (c *Candidate) Refuse(reason xpv2.ConditionReason, format string, args ...any) {
	c.Refusal = refuse(reason, "component %s: %s", c.Request.Name, fmt.Sprintf(format, args...))
}

// within returns the resources that the component needs in an environment of size caps, or zero if its needs are unknown.
func (c *Candidate) within(caps steading.Resources) steading.Resources {
	if c.Needs == nil {
		return *steading.MustResources("0", "0", "0")
	}
	return c.Needs.Within(caps)
}

// asGranted returns the resources that the component needs with its granted default memory limit.
func (c *Candidate) asGranted(g v1alpha1.Grant) steading.Resources {
	if own := g.Component(c.Request.Name); own != nil && c.Needs != nil {
		return c.Needs.WithDefaultMemory(*g.Caps, own.DefaultMemory)
	}
	return c.within(*g.Caps)
}

// components pins the chart of each requested component in the grant. It returns the refusal of the first component that cannot be
// deployed.
func (d *decider) components(a Applicant, v *evaluation) *v1alpha1.Refusal {
	asked := map[string]bool{}
	for _, c := range a.Components {
		asked[c.Request.Name] = true
		switch {
		case c.Refusal != nil:
			return c.Refusal
		case c.Chart == nil:
			v.undecided = true
			continue
		}
		v.grant.Components = append(v.grant.Components, c.Request.Granted(*c.Chart))
		note := ""
		if c.Request.MoreValues {
			note = "; resource requirements that are set only through valuesFrom are not counted"
		}
		v.step("deploy component %s as %s from chart %s %s%s", c.Request.Name, names.ComponentRelease(d.Tenant, c.Request.Name), c.Chart.Repository, c.Chart.Version, note)
	}
	if a.Granted == nil {
		return nil
	}
	for _, g := range a.Granted.Grant.Components {
		if !asked[g.Name] {
			v.step("uninstall component %s", g.Name)
		}
	}
	return nil
}
