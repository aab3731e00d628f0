package export

import (
	"cmp"
	"context"
	"slices"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
)

// resume runs the Resume step. The Task runs afterBackup on its own. The export only waits, so that it can report the results of the hooks.
func (c copier) resume(ctx context.Context) error {
	e, seen := c.Export, c.Task.Seen()
	restarted := e.Restarted
	c.notePause()
	e.Restarted = cmp.Or(e.Restarted, restarted)
	c.Task.Want().Hold = nil
	if hook := decide.InMaintenance(seen); hook != nil {
		c.Status.Wait("running " + hook.Describe())
		return nil
	}
	if seen.Frozen() {
		c.Status.Wait("unfreezing the environment")
		return nil
	}
	for _, h := range seen.AllHooks() {
		switch {
		case h.State != runtimev1.HookFailed:
		case h.Event == steading.BeforeBackup:
			c.omitHook(h.HookReference, h.Message)
		default:
			c.Status.Note("%s failed, so the application may still be in maintenance mode: %s", h.Describe(), h.Message)
		}
	}
	return c.Next(ctx)
}

// reportRunningHook sets the status message to the running beforeBackup hook, which the pause waits for. The home's mover reports only a
// byte count during that time.
func (c copier) reportRunningHook() {
	for _, h := range c.Task.Seen().AllHooks() {
		if h.Event == steading.BeforeBackup && h.State == runtimev1.HookRunning {
			c.Status.Wait("running " + h.Describe())
		}
	}
}

// omitHook records that the bundle is created although a hook did not succeed. The export continues, because the pause still makes the
// bundle consistent, and such a bundle is better than no backup. The schedule does not count the bundle as good.
func (c copier) omitHook(hook runtimev1.HookReference, why string) {
	o := runtimev1.Omission{Name: hook.Describe(), Reason: string(steading.ReasonHookFailed), Message: why + "; the data was copied without the hook's changes"}
	if !slices.Contains(c.Export.NotIncluded, o) {
		c.Export.NotIncluded = append(c.Export.NotIncluded, o)
	}
}

// requestHooks requests that the Task run the beforeBackup hooks when its hold begins.
func (c copier) requestHooks() {
	in, want := c.Inventory(), c.Task.Want()
	want.Hooks = decide.HooksBeforeBackup(in, want.DeclaredHooks)
	for _, h := range in.Hooks {
		if h.Problem != "" && !in.Stopped && len(want.DeclaredHooks[h.Of].BeforeBackup) > 0 {
			c.omitHook(runtimev1.HookReference{Of: h.Of, Event: steading.BeforeBackup}, h.Problem)
		}
	}
}
