package up

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/databases"
	"github.com/steading-dev/steading/internal/databases/serverconfig"
)

// deploysCurrentChart reports whether a plan changes a field that makes the platform deploy its current runtime chart.
func (p *deployPlan) deploysCurrentChart() bool {
	fields := func(s steading.EnvironmentSpec) []any {
		return []any{s.Services, s.Volumes, s.Runtime, s.Repository, s.Size}
	}
	return !equality.Semantic.DeepEqual(fields(p.stored.Spec), fields(p.claim.Spec))
}

// noteUpgrade notes the restarts of the first change after an upgrade of Steading. The user does not expect them, because the new plugin
// may translate unchanged files differently, and the new runtime chart replaces every pod.
func (pl *planner) noteUpgrade(p *deployPlan) {
	hasRecords := pl.recordsSources && pl.project.Compose != nil && len(p.stored.Spec.Services) > 0
	if !hasRecords || p.stored.Status.Power != steading.PowerRunning || !p.deploysCurrentChart() || pl.hasChanged(p.stored) {
		return
	}
	p.notes.addf("This version of the plugin changes %s for the first time. After an upgrade, all of its services may restart.", p.claim.Name)
	var servers []string
	for _, s := range p.claim.Spec.Services {
		if was := containerOf(p.stored, s.Name); was.Image == s.Image && holdsDataInMemory(s) && !power.IsStopped(p.stored, s.Name) &&
			!slices.Contains(p.restarts.containers, s.Name) {
			servers = append(servers, s.Name)
		}
	}
	if len(servers) > 0 {
		p.losesMemory = true
		p.notes.addf("Warning: a restart of %s loses the data that is only in memory.", abbreviateList(servers))
	}
}

// hasChanged reports whether this version of the plugin has already deployed a change of an environment.
func (pl *planner) hasChanged(e *steading.Environment) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(sourcesOf(e))), func(s source) bool { return s.Plugin == pl.plugin })
}

func holdsDataInMemory(s steading.Service) bool {
	product := databases.OfImage(s.Image)
	return (product.InMemory || product.Transient) && !s.Once && serverconfig.OfService(s).Server().Runs()
}
