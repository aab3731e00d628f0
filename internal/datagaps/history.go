package datagaps

import (
	"slices"
	"strings"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A History holds the completed restores and backups of an environment.
type History struct {
	spec     steading.EnvironmentSpec
	restores []restore
	backups  []backupv1.EnvironmentExport
}

// A restore is a completed restore of one environment. Its component and service are empty unless the user has selected one.
type restore struct {
	backupv1.Progress
	component, service string
}

// HistoryOf returns the history of an environment. The lists may contain the objects of other environments.
func HistoryOf(e *steading.Environment, restores []backupv1.TenantRestore, backups []backupv1.EnvironmentExport) History {
	h := History{spec: e.Spec}
	for _, r := range restores {
		if r.Spec.All == nil && r.Spec.Path == "" && r.Spec.EnvironmentUID == e.UID {
			h.restores = append(h.restores, restore{Progress: r.Status.Progress, component: r.Spec.Component, service: r.Spec.Service})
		}
		for _, one := range r.Status.Environments {
			if one.UID == e.UID {
				h.restores = append(h.restores, restore{Progress: one.Progress, component: r.Spec.Component})
			}
		}
	}
	h.restores = slices.DeleteFunc(h.restores, func(r restore) bool { return r.Phase != backupv1.Complete })
	h.backups = slices.DeleteFunc(slices.Clone(backups), func(b backupv1.EnvironmentExport) bool { return b.UID != e.UID || !b.Sealed() })
	return h
}

// Unresolved returns the result of a completed restore without the gaps that have been resolved since.
func (h History) Unresolved(p backupv1.Progress) backupv1.Progress {
	later := slices.DeleteFunc(slices.Clone(h.restores), func(r restore) bool { return !p.CompletedAt.Before(r.CompletedAt) })
	now := *p.DeepCopy()
	now.NotIncluded = slices.DeleteFunc(now.NotIncluded, func(o runtimev1.Omission) bool {
		return h.wasRemoved(o.Receiver) || slices.ContainsFunc(later, func(r restore) bool { return h.replaces(r, o) })
	})
	now.FailedChecks = slices.DeleteFunc(now.FailedChecks, func(c backupv1.FailedCheck) bool {
		checkedAgain := slices.ContainsFunc(later, func(r restore) bool { return h.checks(r, c.StoreReference) })
		return checkedAgain || h.dumpedSince(p, c.StoreReference) || Settings(h.spec, c.StoreReference) != c.Settings
	})
	if len(now.NotIncluded) == len(p.NotIncluded) && len(now.FailedChecks) == len(p.FailedChecks) {
		return p
	}
	now.Notes = slices.DeleteFunc(now.Notes, func(note string) bool {
		describes := func(c backupv1.FailedCheck) bool { return c.Message == note }
		return slices.ContainsFunc(p.FailedChecks, describes) && !slices.ContainsFunc(now.FailedChecks, describes)
	})
	return Reevaluated(now)
}

// OfRestores returns the results of the restores that still have gaps.
func (h History) OfRestores() (all []backupv1.Progress) {
	for _, r := range h.restores {
		if p := h.Unresolved(r.Progress); Has(p) {
			all = append(all, p)
		}
	}
	return all
}

// wasRemoved reports whether the environment no longer has the service or component that should have received omitted data.
func (h History) wasRemoved(receiver string) bool {
	return receiver != "" && !slices.ContainsFunc(h.spec.Containers(), func(c steading.Container) bool { return c.Name == receiver }) &&
		!slices.ContainsFunc(h.spec.Components, func(c steading.Component) bool { return c.Name == receiver })
}

// isWhole reports whether a restore has covered all of the environment's data, so that its own gaps replace all earlier gaps.
func (h History) isWhole(r restore) bool {
	return r.service == "" && (r.component == "" || r.component == names.RuntimeContainer && len(h.spec.Components) == 0)
}

// replaces reports whether a later restore has loaded omitted data, or has reported the omission again.
func (h History) replaces(r restore, o runtimev1.Omission) bool {
	if strings.HasPrefix(o.Name, dataPrefix) {
		return h.isWhole(r) || r.component == names.RuntimeContainer || strings.HasPrefix(o.Name, DataOf(r.service, ""))
	}
	return h.isWhole(r) || slices.ContainsFunc(r.Stores, func(s backupv1.StoreProgress) bool { return s.Describe() == o.Name }) ||
		slices.ContainsFunc(r.NotIncluded, func(again runtimev1.Omission) bool { return again.Name == o.Name })
}

// checks reports whether a later restore has replaced and checked the data of a store's server.
func (h History) checks(r restore, store runtimev1.StoreReference) bool {
	c, isContainer := containerOf(h.spec, store)
	return h.isWhole(r) || r.component == store.Component || isContainer && r.service == c.Name
}

// dumpedSince reports whether a backup after the restore has a store's dump, which shows that its server runs and accepts its password.
func (h History) dumpedSince(p backupv1.Progress, store runtimev1.StoreReference) bool {
	return slices.ContainsFunc(h.backups, func(b backupv1.EnvironmentExport) bool {
		return p.CompletedAt.Before(b.StartedAt) && slices.ContainsFunc(b.Stores, func(s backupv1.StoreProgress) bool { return s.StoreReference == store })
	})
}
