package decide

import (
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Declared are a claim's hooks, by the name of their component or container.
type Declared = map[string]steading.ComponentHooks

// HooksBeforeBackup returns the hooks that run as the pause of an export begins. Servers come last, since an app's hook may need its database.
func HooksBeforeBackup(in Inventory, declared Declared) (calls []runtimev1.HookCall) {
	for _, h := range slices.Backward(serversFirst(in)) {
		if !in.Stopped && len(declared[h.Of].BeforeBackup) > 0 {
			calls = append(calls, runtimev1.HookCall{HookReference: runtimev1.HookReference{Of: h.Of, Event: steading.BeforeBackup}})
		}
	}
	return calls
}

// InMaintenance returns the first hook afterBackup that an export still waits for once its pause is lifted, or nil.
func InMaintenance(seen *runtimev1.TaskObservation) *runtimev1.HookReference {
	for _, h := range seen.AllHooks() {
		if h.Event == steading.BeforeBackup && h.Tries > 0 && !seen.Hook(h.Of, steading.AfterBackup).Ended() {
			return &runtimev1.HookReference{Of: h.Of, Event: steading.AfterBackup}
		}
	}
	return nil
}

// A RestoreHook is a hook after a restore, and the workloads that run meanwhile.
type RestoreHook struct {
	runtimev1.HookReference
	Up []string
}

// HooksAfterRestore returns the hooks that follow the checks of a restore, in their order. Those of servers come first, so that a hook which
// removes personal data from a database ends before any app starts. AfterBackup precedes afterRestore, since the data was saved in maintenance.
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

// serversFirst returns the hooks that can run. A server has a store, or is needed by another's hooks.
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

// resumes reports whether an export has all its stores, and waits for its hooks.
func resumes(p v1alpha1.Progress, task *runtimev1.Task) bool {
	return len(task.Spec.ForProvider.Hooks) > 0 && NextStore(p.Stores) == nil
}
