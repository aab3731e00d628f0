package transfer

import (
	"context"
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/stores"
)

func (r *run) rehearses() bool { return r.claim.Labels[names.LabelRehearsal] != "" }

// onlyAsks reports whether a server that came back as files is asked, without failing the restore: that must also bring back the
// cold copy of a broken database. A rehearsal fails instead.
func (r *run) onlyAsks(f runtimev1.FoundStore) bool {
	filled := slices.ContainsFunc(r.Stores, func(s v1alpha1.StoreProgress) bool { return r.found(s.StoreReference).CoveredBy == f.Workload })
	return f.Host != "" && filled && !r.rehearses() && !r.restores(f.StoreReference) && f.Kind != stores.Command && !stores.TraitsOf(f.Kind).StaysUp
}

// checks returns the steps that check the restored components, file checks first.
func (r *run) checks() []step {
	var files, servers []step
	for _, f := range r.task.Status.AtProvider.Inventory.Stores {
		filled := slices.ContainsFunc(r.Stores, func(s v1alpha1.StoreProgress) bool { return s.Component == f.Component })
		due := r.restores(f.StoreReference) || filled && (f.Kind == stores.Check || r.rehearses() && !withoutVolume(f)) || r.onlyAsks(f)
		s := step{action: mover.Check, store: &f, doing: "checking " + f.Describe()}
		if f.Kind == stores.Check {
			s.doing = "running " + f.Describe()
		}
		switch declared := len(f.Declaration.Check) > 0; {
		case due && f.Host == "" && declared:
			files = append(files, s)
		case due && f.Host != "" && (declared || f.Kind != stores.Command):
			servers = append(servers, s)
		}
	}
	return slices.Concat(files, servers)
}

// check reports whether all checks have passed. It resumes at the Task's current step, because all earlier checks have passed.
func (r *run) check(ctx context.Context) (bool, error) {
	all := r.checks()
	current := slices.IndexFunc(all, r.ordered)
	for i, s := range all {
		if i >= current {
			if s.store.Host != "" && (r.rehearses() || r.onlyAsks(*s.store)) {
				r.pause(r.catalog.Config.MaxRestore, r.allStores())
			}
			switch report, err := r.take(ctx, s); {
			case ofServer(err) && r.onlyAsks(*s.store):
				if r.note("the files are back, and their server does not work with them: %v", err) {
					return false, nil // The note reaches the status before the next step is ordered.
				}
			case !report.Done:
				return false, err
			}
		}
		for j := range r.Stores {
			if r.Stores[j].StoreReference == s.store.StoreReference {
				r.Stores[j].State = v1alpha1.StoreChecked
			}
		}
	}
	return true, nil
}

// unchecked returns the restored components that no check covers.
func (r *run) unchecked() (components []string) {
	checks := r.checks()
	for _, s := range r.Stores {
		checked := slices.ContainsFunc(checks, func(c step) bool { return c.store.Component == s.Component })
		if !checked && s.Component != names.RuntimeContainer && !slices.Contains(components, s.Component) {
			components = append(components, s.Component)
		}
	}
	return components
}
