package decide

import (
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Declared holds an Environment's hooks, by the name of their component or container.
type Declared = map[string]steading.ComponentHooks

// HooksBeforeBackup returns the hooks that run as the pause of an export begins. The hooks of servers come last, because an app's hook may
// need its database.
func HooksBeforeBackup(in Inventory, declared Declared) (calls []runtimev1.HookCall) {
	for _, h := range slices.Backward(serversFirst(in)) {
		if !in.Stopped && len(declared[h.Of].BeforeBackup) > 0 {
			calls = append(calls, runtimev1.HookCall{HookReference: runtimev1.HookReference{Of: h.Of, Event: steading.BeforeBackup}})
		}
	}
	return calls
}

// InMaintenance returns the first afterBackup hook that an export still waits for after its pause has ended, or nil.
func InMaintenance(seen *runtimev1.TaskObservation) *runtimev1.HookReference {
	for _, h := range seen.AllHooks() {
		if h.Event == steading.BeforeBackup && h.Tries > 0 && !seen.Hook(h.Of, steading.AfterBackup).Ended() {
			return &runtimev1.HookReference{Of: h.Of, Event: steading.AfterBackup}
		}
	}
	return nil
}

// A RestoreHook is a hook that runs after a restore, with the workloads that must be running for it.
type RestoreHook struct {
	runtimev1.HookReference
	Up []string
}

// HooksAfterRestore returns the hooks that follow the checks of a restore, in order. The hooks of servers come first, so that a hook that
// removes personal data from a database finishes before any app starts. afterBackup precedes afterRestore, since the data was saved in
// maintenance mode.
func HooksAfterRestore(in Inventory, declared Declared) (hooks []RestoreHook) {
	up := AllServers(in)
	for _, h := range serversFirst(in) {
		for _, event := range []steading.HookEvent{steading.AfterBackup, steading.AfterRestore} {
			if len(declared[h.Of].Command(event)) > 0 {
				up = slices.Compact(slices.Sorted(slices.Values(slices.Concat(up, h.Needs, []string{h.Workload}))))
				hooks = append(hooks, RestoreHook{HookReference: runtimev1.HookReference{Of: h.Of, Event: event}, Up: up})
			}
		}
	}
	return hooks
}

// serversFirst returns the hooks that can run, with those of servers first. A server is a workload that has a store, or that another
// workload's hooks need.
func serversFirst(in Inventory) []runtimev1.FoundHooks {
	servers := AllServers(in)
	for _, h := range in.Hooks {
		servers = append(servers, h.Needs...)
	}
	var first, rest []runtimev1.FoundHooks
	for _, h := range in.Hooks {
		switch {
		case h.Problem != "":
		case slices.Contains(servers, h.Workload):
			first = append(first, h)
		default:
			rest = append(rest, h)
		}
	}
	return slices.Concat(first, rest)
}

// resumes reports whether an export has copied all its stores, and is waiting for its hooks.
func resumes(p v1alpha1.Progress, task *runtimev1.Task) bool {
	return len(task.Spec.ForProvider.Hooks) > 0 && NextStore(p.Stores) == nil
}
