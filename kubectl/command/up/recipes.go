package up

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// withoutStores returns a service without its stores, which do not affect its pod.
func withoutStores(s steading.Service) steading.Service {
	s.Stores = nil
	return s
}

// lacksPassword reports whether an earlier version of a service does not have the variable that the translation adds for its recipe.
func lacksPassword(earlier steading.Service, dump compose.Dump) bool {
	return dump.AddsPassword && earlier.Name != "" && len(dump.WithoutPassword(earlier).Env) == len(earlier.Env)
}

// postponeRecipes omits the recipes and ports that an earlier release did not write, unless a container changes too. Stores do not affect a
// pod, but any change of the services deploys the platform's current chart, which restarts all of them after an upgrade. It returns the
// affected services.
func (p *deployPlan) postponeRecipes() (postponed []string) {
	if len(changedContainers(p.stored, p.claim)) > 0 {
		return nil
	}
	sources := sourcesOf(p.stored)
	for i, s := range p.claim.Spec.Services {
		_, chosen := p.stack.Dumps[s.Name]
		stored, byUser := containerOf(p.stored, s.Name).Stores, sources[s.Name].OwnStores || sources[s.Name].NoDump
		if !chosen || byUser || len(s.Stores) == 0 || equality.Semantic.DeepEqual(s.Stores, stored) || slices.Contains(p.restarts.containers, s.Name) {
			continue
		}
		p.claim.Spec.Services[i].Stores = stored
		postponed = append(postponed, shown(s.Name))
	}
	return postponed
}

// postponePasswords omits a recipe and the variable with its password from each service that would restart only for that variable. It
// returns the affected services.
func (p *deployPlan) postponePasswords() (postponed []string) {
	sources := sourcesOf(p.stored)
	for i, s := range p.claim.Spec.Services {
		stored, dump := containerOf(p.stored, s.Name).Service, p.stack.Dumps[s.Name]
		without := withoutStores(dump.WithoutPassword(s))
		explains := func(set corrections) bool { return equality.Semantic.DeepEqual(set.removedFrom(without), stored) }
		sets := append(sources[s.Name].postponable(), nil)
		if !lacksPassword(stored, dump) || slices.Contains(p.restarts.containers, s.Name) || !slices.ContainsFunc(sets, explains) {
			continue
		}
		p.claim.Spec.Services[i] = without
		p.dropUnusedKeys(s, without)
		postponed = append(postponed, shown(s.Name))
	}
	return postponed
}

// hasOwnStores reports whether the compose file specifies a service's stores, which may be an empty list.
func hasOwnStores(stack *compose.Stack, service string) bool {
	_, chosen := stack.Dumps[service]
	return !chosen && containerIn(stack, service).Stores != nil
}

// dropUnusedKeys removes the keys from the plan's Secret that a translated service refers to, and that the written service does not.
func (p *deployPlan) dropUnusedKeys(translated, written steading.Service) {
	for _, v := range translated.Env {
		sameKey := func(kept steading.ServiceVariable) bool { return kept.From != nil && kept.From.Key == v.From.Key }
		if v.From != nil && !slices.ContainsFunc(written.Env, sameKey) {
			delete(p.stack.Secret, v.From.Key)
		}
	}
}

// noteMissingDumps explains why a known database gets no recipe, unless an earlier up has done so.
func (pl *planner) noteMissingDumps(p *deployPlan) {
	sources := sourcesOf(p.stored)
	for _, name := range slices.Sorted(maps.Keys(p.stack.Dumps)) {
		if obstacle := p.stack.Dumps[name].Obstacle; obstacle != "" && !sources[name].NoDump && p.selection.has(name) && pl.mode != modeRebuild {
			p.notes.addf("%s", missingDump(name, obstacle))
		}
	}
}

func missingDump(service, obstacle string) string {
	return "Note: backups have no dump of " + shown(service) + ", and only copy its files, because " + obstacle + "."
}

// exportNotes returns the notes about recipes for a manifest that is written.
func exportNotes(p *deployPlan) (all notes) {
	for _, name := range slices.Sorted(maps.Keys(p.stack.Dumps)) {
		dump, before, now := p.stack.Dumps[name], containerOf(p.stored, name).Service, containerOf(p.claim, name).Service
		switch {
		case dump.Obstacle != "":
			all.addf("%s", missingDump(name, dump.Obstacle))
		case lacksPassword(before, dump) && !lacksPassword(now, dump):
			all.addf("Note: %s gets a variable with its password for backups, so it restarts when the manifest is applied.", shown(name))
		}
	}
	return all
}

// withEarlierRecipes returns a generated claim without the recipes, ports and passwords that an earlier release did not write into the
// committed claim. It also returns the names of the affected services.
func withEarlierRecipes(generated, committed *steading.Environment, dumps map[string]compose.Dump) (_ *steading.Environment, affected []string) {
	e := generated.DeepCopy()
	for i, s := range e.Spec.Services {
		dump, chosen := dumps[s.Name]
		earlier := containerOf(committed, s.Name).Service
		switch {
		case !chosen, len(s.Stores) == 0:
			continue
		case len(earlier.Stores) == 0:
			s.Stores = nil
		case len(earlier.Stores[0].Options) == 0:
			s.Stores[0].Options = nil
		}
		if lacksPassword(earlier, dump) {
			s = dump.WithoutPassword(s)
		}
		e.Spec.Services[i] = s
		if !equality.Semantic.DeepEqual(s, generated.Spec.Services[i]) {
			affected = append(affected, shown(s.Name))
		}
	}
	return e, affected
}
