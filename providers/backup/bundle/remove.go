package bundle

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"github.com/steading-dev/steading/apis/names"
)

// Remove is like [Delete], but fails if another complete bundle refers to this one.
func Remove(ctx context.Context, s Storage, id string) error {
	if _, err := DeletionOrder(ctx, s, []string{id}); err != nil {
		return err
	}
	return Delete(ctx, s, id)
}

// DeletionOrder sorts bundles of one tenant so that each comes before the bundles that it depends on. An interrupted deletion in that order
// leaves no incremental backup without its base. DeletionOrder fails if a complete bundle that is not in ids depends on one that is. It
// needs no keys, so it also protects bundles that this platform cannot open.
func DeletionOrder(ctx context.Context, s Source, ids []string) (ordered []string, _ error) {
	dependents, err := dependentsOf(ctx, s, ids)
	if err != nil {
		return nil, err
	}
	for _, id := range ids {
		for _, dependent := range dependents[id] {
			if _, included := dependents[dependent]; !included {
				return nil, refuse(BundleNeeded, "bundle %s is an incremental backup that depends on %s: delete the incremental backup first", dependent, id)
			}
		}
	}
	visited := map[string]bool{}
	var visit func(id string)
	visit = func(id string) {
		if visited[id] {
			return
		}
		visited[id] = true
		for _, dependent := range dependents[id] {
			visit(dependent)
		}
		ordered = append(ordered, id)
	}
	for _, id := range slices.Sorted(maps.Keys(dependents)) {
		visit(id)
	}
	return ordered, nil
}

// dependentsOf returns an entry for each of the given bundles, with the complete bundles that refer to it.
func dependentsOf(ctx context.Context, s Source, ids []string) (map[string][]string, error) {
	dependents, environments := map[string][]string{}, map[string]bool{}
	for _, id := range ids {
		dependents[id] = nil
		environments[environmentOf(id)] = true
	}
	if len(ids) == 0 {
		return dependents, nil
	}
	entries, err := List(ctx, s, tenantOf(ids[0]))
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		if !e.Complete || !environments[environmentOf(e.ID)] {
			continue
		}
		text, err := read(ctx, s, Key(e.ID, infoFile), maxDocument)
		if err != nil && ReasonOf(err) == "" {
			return nil, err
		}
		var info Info
		if json.Unmarshal(text, &info) != nil {
			continue
		}
		for _, base := range info.Needs {
			if others, included := dependents[base]; included {
				dependents[base] = append(others, e.ID)
			}
		}
	}
	return dependents, nil
}

func environmentOf(id string) string {
	_, environment, _ := names.BundleOf(id)
	return environment
}
