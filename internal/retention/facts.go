package retention

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Dependents holds the objects that can need a backup. Its zero value is invalid, and makes a [State] keep every backup.
type Dependents struct {
	claims   []steading.Environment
	releases []runtimev1.Release
	readers  []reader
	waits    []Wait
	valid    bool
}

// DependentsOf returns the dependents among the objects. Pass the restores and origins of all tenants, because a tenant can adopt another
// tenant's backups.
func DependentsOf(claims []steading.Environment, releases []runtimev1.Release, restores []v1alpha1.TenantRestore, origins []v1alpha1.Origin) Dependents {
	return Dependents{claims: claims, releases: releases, readers: readersOf(restores, origins), waits: waitsOf(claims, releases, origins), valid: true}
}

// Claims returns the Environments.
func (d Dependents) Claims() []steading.Environment { return d.claims }

// Releases returns the Releases of the Environments.
func (d Dependents) Releases() []runtimev1.Release { return d.releases }

// A Tenant is the tenant whose backups a controller deletes.
type Tenant struct {
	Name string
	// UID is the UID of the Tenant's composite.
	UID types.UID
	// NoOwnSchedule is true if the Tenant sets no cron schedule. The cause Rotation then deletes no backup from before v0.11.0.
	NoOwnSchedule bool
}

// ForController returns the state of one tenant for the causes Rotation, Expiry, Failure and Abandoned.
func ForController(now time.Time, tenant Tenant, exports []v1alpha1.TenantExport, d Dependents) *State {
	return &State{Now: now, Backups: BackupsOf(exports), Dependents: d, tenant: tenant, causes: []Cause{Rotation, Expiry, Failure, Abandoned}}
}

// ForAdvice returns the state of any number of tenants for [State.Leftovers] and [State.FreeSpace].
func ForAdvice(now time.Time, exports []v1alpha1.TenantExport, d Dependents) *State {
	return &State{Now: now, Backups: BackupsOf(exports), Dependents: d, causes: []Cause{Leftover, Space}}
}

// ForOperator returns the state for the cause Named, which only unfinished backups, clones and restores can prevent.
func ForOperator(now time.Time, exports []v1alpha1.TenantExport, restores []v1alpha1.TenantRestore, origins []v1alpha1.Origin) *State {
	return &State{Now: now, Backups: BackupsOf(exports), Dependents: DependentsOf(nil, nil, restores, origins), causes: []Cause{Named}}
}

// hasFactsFor reports whether the state was built for a cause, and has the listing of the bucket if the cause depends on it.
func (s *State) hasFactsFor(cause Cause) bool {
	switch {
	case !s.valid, !slices.Contains(s.causes, cause):
		return false
	case cause == Abandoned:
		return s.Stored != nil && s.Uploading != nil
	default:
		return true
	}
}
