package task

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// This file decides when each hook runs. No matter how the pause of the environment ends, the afterBackup hooks run before the Task is
// done.

// owner returns the service or component name under which the Environment declares the workload's hooks.
func (w workload) owner() string { return cmp.Or(w.service(), componentOf(w)) }

// findHooks determines the workloads in which the Environment's hooks run.
func findHooks(declared map[string]steading.ComponentHooks, all workloads) (found []v1alpha1.FoundHooks) {
	for _, name := range slices.Sorted(maps.Keys(declared)) {
		hooks, err := placeHooks(name, declared[name], all)
		if err != nil {
			hooks = v1alpha1.FoundHooks{Of: name, Problem: err.Error()}
		}
		found = append(found, hooks)
	}
	return found
}

func placeHooks(name string, declared steading.ComponentHooks, all workloads) (v1alpha1.FoundHooks, error) {
	found := v1alpha1.FoundHooks{Of: name}
	fit := all.where(func(w workload) bool {
		return w.owner() == name && cmp.Or(declared.Workload, w.GetName()) == w.GetName()
	})
	if len(fit) != 1 {
		return found, errors.Errorf("%d workloads match: specify one Deployment or StatefulSet in hooks.workload", len(fit))
	}
	found.Workload = fit[0].ref()
	for _, need := range declared.Needs {
		needed := all.where(func(w workload) bool { return w.owner() == need })
		if len(needed) == 0 {
			return found, errors.Errorf("hooks.needs refers to %s, which is not a component or service", need)
		}
		for _, w := range needed {
			found.Needs = append(found.Needs, w.ref())
		}
	}
	_, err := fit[0].container(declared.Container)
	return found, err
}

// environmentURL returns the environment's URL, and whether that URL is final. The caller waits for the final URL, because a hook would
// write a preliminary URL into the data.
func (e *external) environmentURL(ctx context.Context) (url string, final bool, _ error) {
	edge := &v1alpha1.Edge{}
	if err := e.system.Get(ctx, client.ObjectKeyFromObject(e.task), edge); err != nil {
		return "", true, errors.Wrap(client.IgnoreNotFound(err), "cannot read the environment's Edge")
	}
	o := edge.Status.AtProvider
	coming := o.URL == "" || !o.Certificate.OK && o.Certificate.Reason == string(steading.ReasonIssuing)
	needed := len(e.want.DeclaredHooks) > 0 && len(e.want.Expected) > 0
	return o.URL, !coming || !needed || e.now.Sub(e.task.CreationTimestamp.Time) > podStartTimeout, nil
}

// hookFor returns a hook with its observation, which it adds to the status if necessary.
func (e *external) hookFor(call v1alpha1.HookCall, all workloads) hook {
	if e.seen.Hook(call.Of, call.Event) == nil {
		e.seen.Hooks = cmp.Or(e.seen.Hooks, &[]v1alpha1.HookObservation{})
		*e.seen.Hooks = append(*e.seen.Hooks, v1alpha1.HookObservation{HookReference: call.HookReference, State: v1alpha1.HookWaiting, Since: metav1.NewTime(e.now)})
	}
	h := hook{external: e, state: e.seen.Hook(call.Of, call.Event), declared: e.want.DeclaredHooks[call.Of], variables: call.Variables, all: all}
	for _, found := range e.seen.Inventory.Hooks {
		if fit := all.where(func(w workload) bool { return found.Of == call.Of && w.ref() == found.Workload }); len(fit) > 0 {
			h.workload = fit[0]
		}
	}
	return h
}

// runHooks advances the requested hooks, and returns a message about what the Task is waiting for. Until the workloads are scaled, it
// advances only beforeBackup hooks and hooks that have to be killed.
func (e *external) runHooks(ctx context.Context, all workloads, scaled bool) (string, error) {
	for _, call := range e.want.Hooks {
		seen := e.seen.Hook(call.Of, call.Event)
		if seen.Ended() {
			continue
		}
		if !scaled && call.Event != steading.BeforeBackup && (seen == nil || seen.State != v1alpha1.HookStopping) {
			return "", nil
		}
		// Leave the next hook to the next reconcile, which sees this hook's changes to the workloads.
		return e.hookFor(call, all).advance(ctx)
	}
	return "", nil
}

// stopHooks stops a hook that is still running when the Task ends, and reports whether no hook is running any more. A hook that kept
// running could enable maintenance mode after the afterBackup hook has disabled it.
func (e *external) stopHooks(ctx context.Context) (stopped bool, _ error) {
	for _, call := range e.want.Hooks {
		seen := e.seen.Hook(call.Of, call.Event)
		if seen == nil || seen.Ended() || seen.State == v1alpha1.HookWaiting || call.Event == steading.AfterBackup {
			continue
		}
		all, err := e.workloads(ctx)
		if err == nil {
			_, err = e.hookFor(call, all).advance(ctx)
		}
		return false, err
	}
	return true, nil
}

// leaveMaintenance runs the pending afterBackup hooks once the hold is lifted, and reports whether all of them have finished.
func (e *external) leaveMaintenance(ctx context.Context) (left bool, _ error) {
	if len(e.want.Hooks) == 0 {
		return true, nil
	}
	all, err := e.workloads(ctx)
	if err != nil {
		return false, err
	}
	left = true
	for _, found := range e.seen.Inventory.Hooks {
		if !e.mayBeInMaintenance(found.Of) {
			continue
		}
		h := e.hookFor(v1alpha1.HookCall{HookReference: v1alpha1.HookReference{Of: found.Of, Event: steading.AfterBackup}}, all)
		_, failed := h.advance(ctx)
		err = errors.Join(err, failed)
		left = left && h.state.Ended()
		if h.state.State == v1alpha1.HookFailed {
			cause := fmt.Errorf("%s failed, so the application may still be in maintenance mode: %s", h.state.Describe(), h.state.Message)
			e.warn(ctx, event.Warning(event.Reason(steading.ReasonHookFailed), cause))
		}
	}
	return left, err
}

// mayBeInMaintenance reports whether a component or container may be in maintenance mode, so that its afterBackup hook still has to run.
// That is the case after its beforeBackup hook has started. It is also the case after a restore, because restored data may be in
// maintenance mode.
func (e *external) mayBeInMaintenance(of string) bool {
	before := e.seen.Hook(of, steading.BeforeBackup)
	entered := before != nil && before.Tries > 0 || e.restoresWithHooks()
	return entered && len(e.want.DeclaredHooks[of].AfterBackup) > 0 && !e.seen.Hook(of, steading.AfterBackup).Ended()
}

// restoresWithHooks reports whether a restore has written its data and is now running its hooks.
func (e *external) restoresWithHooks() bool {
	return slices.ContainsFunc(e.want.Hooks, func(c v1alpha1.HookCall) bool { return c.Event != steading.BeforeBackup })
}

// withoutSecrets removes the values of the namespace's Secrets from a hook's output. It returns "" if it cannot read the Secrets.
func (e *external) withoutSecrets(ctx context.Context, text string) string {
	const shortest = 6
	secrets := &corev1.SecretList{}
	if text == "" || e.list(ctx, secrets) != nil {
		return ""
	}
	for _, s := range secrets.Items {
		for _, value := range s.Data {
			if secret := strings.TrimSpace(string(value)); len(secret) >= shortest {
				text = strings.ReplaceAll(text, secret, "[redacted]")
			}
		}
	}
	return text
}
