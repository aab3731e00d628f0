package placement

import (
	"errors"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/admission"
	"github.com/steading-dev/steading/providers/runtime/charts"
	"github.com/steading-dev/steading/providers/runtime/minresources"
)

// maxValues limits a component's inline values, in bytes. Larger values belong in valuesFrom.
const maxValues = 32 << 10

// candidates resolves an applicant's components without blocking. A pending lookup enqueues the tenant when it ends.
func (p *reconciliation) candidates(a admission.Applicant) []admission.Candidate {
	if admission.IsRecord(a.Request) {
		return nil
	}
	var granted *v1alpha1.Grant
	if a.Granted != nil {
		granted = &a.Granted.Grant
	}
	all := make([]admission.Candidate, 0, len(a.Request.Components))
	for _, r := range a.Request.Components {
		all = append(all, p.candidate(r, r.Pin(granted.Component(r.Name))))
	}
	return all
}

// candidate looks up a component's chart in the first allowed repository that has the chart. A registry error stops the search, because a
// later repository may hold a different chart of the same name.
func (p *reconciliation) candidate(r v1alpha1.ComponentRequest, pin *v1alpha1.Chart) admission.Candidate {
	c := admission.Candidate{Request: r}
	if n := len(r.CanonicalValues()); n > maxValues {
		c.Refuse(steading.ReasonComponentRefused, "the values are %d bytes long, but the limit is %d: move some values to a ConfigMap and reference it in valuesFrom", n, maxValues)
		return c
	}
	sources := p.componentSources(r, pin)
	private := ""
	for _, s := range sources {
		chart, err := p.charts.Resolve(p.tenant, s)
		var absent *charts.AbsentError
		switch {
		case errors.Is(err, errLookupPending):
			return c
		case errors.As(err, &absent):
			if absent.Hidden {
				private = "; if " + s.Repository + " is private, its pullSecretRef needs a credential with read access"
			}
			continue
		case errors.As(err, new(*charts.IncompatibleError)):
			c.Refuse(steading.ReasonComponentRefused, "%s", framework.CleanMessage(err.Error()))
			return c
		case err != nil:
			c.Refuse(steading.ReasonChartNotResolved, "%s", framework.CleanMessage(err.Error()))
			return c
		}
		pinChart(&c, p.tenant, s, chart)
		return c
	}
	c.Refuse(steading.ReasonComponentRefused, "chart %s version %s is in none of the repositories that the operator allows (%s): correct the chart or version. If both are correct, ask the operator to publish the chart there or to allow its repository in spec.components of the ClusterProviderConfig%s",
		r.Chart, r.Version, triedIn(sources), private)
	return c
}

// componentSources returns the repositories to search, in order. For a pinned chart, it returns only the pinned repository, as long as the
// operator still allows that repository.
func (p *reconciliation) componentSources(r v1alpha1.ComponentRequest, pin *v1alpha1.Chart) []charts.Source {
	if p.config == nil {
		return nil
	}
	var all []charts.Source
	for _, allowed := range p.config.Components {
		s := charts.SourceIn(p.config, v1alpha1.ChartSource{Repository: names.ComponentChart(allowed.Prefix, r.Chart), Version: r.Version})
		s.Values = r.CanonicalValues()
		if pin != nil && pin.Repository == s.Repository {
			s.Pinned = pin.Digest
			return []charts.Source{s}
		}
		all = append(all, s)
	}
	return all
}

func triedIn(sources []charts.Source) string {
	if len(sources) == 0 {
		return "none"
	}
	tried := make([]string, 0, len(sources))
	for _, s := range sources {
		tried = append(tried, s.Repository)
	}
	return strings.Join(tried, ", ")
}

// pinChart completes a candidate whose chart was found.
func pinChart(c *admission.Candidate, tenant string, s charts.Source, chart charts.Resolved) {
	switch {
	case chart.NeedsProblem == "":
		c.Needs = &chart.Needs
	case !c.Request.MoreValues:
		// The cached lookup result is shared among tenants, so its message has a placeholder release name. Substitute the real name.
		problem := strings.ReplaceAll(chart.NeedsProblem, minresources.Release, names.ComponentRelease(tenant, c.Request.Name))
		c.Refuse(steading.ReasonComponentRefused, "%s", framework.CleanMessage(problem))
		return
	}
	c.Chart = &v1alpha1.Chart{Repository: s.Repository, Version: s.Version, Digest: chart.Digest}
}
