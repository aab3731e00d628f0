package decide

import (
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// VolumeInUse is the reason of an omission for a volume that only a stop of its workload would make readable.
const VolumeInUse = "VolumeInUse"

// BackupScope returns the workloads that a backup may stop: those that lose nothing, and those of the components that are being removed.
func BackupScope(in Inventory, removed []string) *runtimev1.HoldScope {
	scope := &runtimev1.HoldScope{}
	for _, w := range in.Workloads {
		if w.Role == runtimev1.RoleRestartable || slices.Contains(removed, w.Component) {
			scope.Stoppable = append(scope.Stoppable, w.Ref)
		}
	}
	return scope
}

// StopsUsers reports whether a scope includes all workloads that mount a volume. A nil scope includes every workload.
func StopsUsers(scope *runtimev1.HoldScope, volume runtimev1.FoundStore) bool {
	return scope == nil || !slices.ContainsFunc(volume.Users, func(user string) bool { return !slices.Contains(scope.Stoppable, user) })
}

// WithoutUnmountable omits the volumes that a backup pod cannot mount, because their workloads keep running.
func (d Dump) WithoutUnmountable(in Inventory, scope *runtimev1.HoldScope) Dump {
	kept := Dump{NotIncluded: slices.Clone(d.NotIncluded)}
	for _, s := range d.Stores {
		found := *in.Find(s.StoreReference)
		if !found.SinglePod || StopsUsers(scope, found) {
			kept.Stores = append(kept.Stores, s)
			continue
		}
		kept.NotIncluded = append(kept.NotIncluded, runtimev1.Omission{
			Name: "volume " + found.VolumeClaim, Reason: VolumeInUse, DataMissing: true,
			Message: "only one pod can mount the volume (ReadWriteOncePod). To let backups restart its workload, " +
				`declare a store with "recipe: volume" and "down: true" for component ` + s.Component,
		})
	}
	return kept
}

// FilesChanged returns the omission for a volume whose files changed while they were copied.
func FilesChanged(volume runtimev1.FoundStore, seen runtimev1.TaskObservation, tenant string) runtimev1.Omission {
	running := slices.DeleteFunc(seen.Freezes(), func(f *runtimev1.FreezeObservation) bool {
		workload := names.Release(tenant)
		if f.Service != "" {
			workload = names.ServiceWorkload(tenant, f.Service)
		}
		return !f.Spared || !slices.Contains(volume.Users, deployment(workload))
	})
	message := "its files changed while they were copied"
	switch causes := refusals(running, true); {
	case volume.Component != names.RuntimeContainer:
		message += `, because a component cannot be frozen: declare a store with a recipe, or with "down: true", for component ` + volume.Component
	case causes != "":
		message += "; " + causes
	}
	return runtimev1.Omission{Name: "consistent copy of " + volume.Describe(), Reason: v1alpha1.OmissionFilesChanged, Message: framework.CleanMessage(message)}
}

func deployment(name string) string { return "Deployment/" + name }

// An Extent limits the pause of a restore. The zero value stops all workloads.
type Extent struct {
	Scope *runtimev1.HoldScope
	// Freeze is set if the services outside the scope are frozen, because they may be clients of a restored server.
	Freeze runtimev1.Freeze
}

// Confined reports whether the workloads that hold the data of the restored stores are known. A server without a volume may keep its data
// in any other server.
func Confined(in Inventory, restored []v1alpha1.StoreProgress) bool {
	return len(in.Workloads) > 0 && !slices.ContainsFunc(restored, func(s v1alpha1.StoreProgress) bool {
		return WithoutVolume(*in.Find(s.StoreReference)) && !datastores.TraitsOf(s.Kind).InMemory
	})
}

// RestoreExtent returns the pause for a restore of some of an environment's stores. It stops the users of the restored volumes, the
// restored servers with their dependents, and the given services.
func RestoreExtent(in Inventory, restored []v1alpha1.StoreProgress, tenant string, services []string) Extent {
	x := Extent{Scope: &runtimev1.HoldScope{}}
	for _, w := range in.Workloads {
		named := slices.ContainsFunc(services, func(name string) bool { return w.Ref == deployment(names.ServiceWorkload(tenant, name)) })
		if named || slices.ContainsFunc(restored, func(s v1alpha1.StoreProgress) bool { return uses(w, *in.Find(s.StoreReference)) }) {
			x.Scope.Stoppable = append(x.Scope.Stoppable, w.Ref)
		}
	}
	if slices.ContainsFunc(restored, func(s v1alpha1.StoreProgress) bool { return s.Kind != datastores.Volume }) {
		x.Freeze = runtimev1.FreezePossible
	}
	return x
}

// uses reports whether a workload has to stop while a store is restored.
func uses(w runtimev1.FoundWorkload, s runtimev1.FoundStore) bool {
	ofComponents := s.Component != names.RuntimeContainer && w.Component != names.RuntimeContainer
	switch {
	case ofComponents && w.Component == s.Component: // The component's Secrets are restored too.
		return true
	case s.Kind == datastores.Volume:
		return slices.Contains(s.Users, w.Ref)
	default: // Components cannot be frozen, and do not declare their dependencies, so each application counts as a client.
		return w.Ref == s.Workload || slices.Contains(w.Needs, s.Workload) || ofComponents && w.Role == ""
	}
}

// Affected returns the inventory with only the stores that a restore replaces, or whose servers it stops. The parameter "also" lists
// further stores to keep.
func Affected(in Inventory, restored []v1alpha1.StoreProgress, scope *runtimev1.HoldScope, also ...runtimev1.StoreReference) Inventory {
	holdsDump := func(volume runtimev1.FoundStore) bool {
		return volume.CoveredBy != "" && slices.ContainsFunc(restored, func(s v1alpha1.StoreProgress) bool {
			dump := in.Find(s.StoreReference) // A volume with other files may hold the data of several servers.
			return !dump.Declaration.External() && (dump.Workload == volume.CoveredBy || !volume.Covered && slices.Contains(volume.Users, dump.Workload))
		})
	}
	narrowed := in
	narrowed.Stores = slices.DeleteFunc(slices.Clone(in.Stores), func(s runtimev1.FoundStore) bool {
		return !Includes(restored, s.StoreReference) && !holdsDump(s) && !slices.Contains(scope.Stoppable, s.Workload) && !slices.Contains(also, s.StoreReference)
	})
	return narrowed
}
