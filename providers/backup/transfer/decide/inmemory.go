package decide

import (
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/databases/serverconfig"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// KeysInMemory is the reason of an omission for a server whose files may be missing its recent keys, and that has no dump.
const KeysInMemory = "KeysInMemory"

// InMemory describes how a backup treats the running services that keep their data in memory, and that it does not dump.
type InMemory struct {
	// Stop and Spare are the values for the Task's hold.
	Stop, Spare []string
	NotIncluded []runtimev1.Omission
}

// PlanInMemory returns the treatment of the in-memory servers among the services and the components. planned holds the stores of the backup.
// isFailing reports whether a volume of spec.volumes is among in.Failing.
func PlanInMemory(in Inventory, services []steading.Container, planned []v1alpha1.StoreProgress, isFailing func(volume string) bool) (plan InMemory) {
	for _, c := range services {
		if in.Stopped || c.IsRuntime() || isDumped(c, planned) {
			continue
		}
		pause := serverconfig.PauseOf(c.Service)
		if pause.Method == serverconfig.Stop && slices.ContainsFunc(c.Mounts, func(m steading.Mount) bool { return isFailing(m.Volume) }) {
			pause = serverconfig.Pause{Method: serverconfig.NeverStop, Loss: "a stop could discard them, since its volume is nearly full or read-only"}
		}
		switch pause.Method {
		case serverconfig.Stop:
			plan.Stop = append(plan.Stop, c.Name)
		case serverconfig.NeverStop:
			plan.Spare = append(plan.Spare, c.Name)
			plan.NotIncluded = append(plan.NotIncluded, runtimev1.Omission{
				Name: "recent keys of " + c.Name, Reason: KeysInMemory, Message: "they may be only in memory, because the server is not dumped, and " + pause.Loss,
			})
		case serverconfig.FreezeOrStop:
		}
	}
	for _, w := range in.Workloads {
		dumped := slices.ContainsFunc(planned, func(s v1alpha1.StoreProgress) bool { return in.Find(s.StoreReference).Workload == w.Ref })
		if !in.Stopped && w.Role == runtimev1.RoleInMemory && w.Component != names.RuntimeContainer && !dumped {
			plan.NotIncluded = append(plan.NotIncluded, runtimev1.Omission{
				Name: "recent keys of " + w.Ref, Reason: KeysInMemory,
				Message: "they may be only in memory, because the server is not dumped: declare a store with a recipe for component " + w.Component,
			})
		}
	}
	return plan
}

func isDumped(c steading.Container, planned []v1alpha1.StoreProgress) bool {
	return slices.ContainsFunc(c.Stores, func(s steading.Store) bool {
		ref := runtimev1.StoreReference{Component: names.RuntimeContainer, Name: names.ServiceStore(c.Name, s.Name), Kind: datastores.Store(s).Kind()}
		return !s.External() && Includes(planned, ref)
	})
}

// mayNotSave reports whether a store is a Redis server that may be unable to write its keys to disk when it stops.
func mayNotSave(in Inventory, s runtimev1.FoundStore) bool {
	return s.Kind == datastores.Redis && slices.ContainsFunc(in.Stores, func(v runtimev1.FoundStore) bool {
		return slices.Contains(in.Failing, v.VolumeClaim) && slices.Contains(v.Users, s.Workload)
	})
}
