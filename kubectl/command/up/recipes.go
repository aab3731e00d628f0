package up

import (
	"maps"
	"slices"
)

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
		if obstacle := p.stack.Dumps[name].Obstacle; obstacle != "" {
			all.addf("%s", missingDump(name, obstacle))
		}
	}
	return all
}
