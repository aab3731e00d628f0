package export

import (
	"cmp"
	"context"
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/writebundle"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// A copier runs the Copy step. It pauses the environment for as short a time as the stores allow.
type copier struct {
	writebundle.Writer
	// scope limits the workloads that the pause may stop. It is nil if the pause may stop all of them.
	scope *runtimev1.HoldScope
}

// step first copies the volumes of components ahead of the pause. It then copies the home and the services' volumes until their movers wait
// for the pause, and copies the rest during the pause.
func (c copier) step(ctx context.Context) error {
	e := c.Export
	if len(e.Stores) == 0 {
		return nothingToCopy(e.NotIncluded)
	}
	if slices.ContainsFunc(e.Stores, c.Live) {
		c.Task.JobLimit = c.Catalog.Config.MaxRestore.Duration()
	}
	for i, s := range e.Stores {
		if c.Indexed() && c.Live(s) && !c.IsLiveHome(s) && !s.WithHome && s.Ahead == nil {
			return c.CopyAhead(ctx, &e.Stores[i])
		}
	}
	c.notePause()
	i := slices.IndexFunc(e.Stores, c.IsLiveHome)
	if i < 0 {
		return c.copyPaused(ctx)
	}
	// Move the home to the front, because its mover determines when the pause begins.
	home := e.Stores[i]
	e.Stores = slices.Insert(slices.Delete(e.Stores, i, i+1), 0, home)
	return c.copyLive(ctx)
}

// nothingToCopy returns the error for an export without stores. It distinguishes an environment that has lost its volumes from one that
// never had any.
func nothingToCopy(omitted []runtimev1.Omission) error {
	for _, o := range omitted {
		if bundle.Omission(o).OfMissingVolume() {
			return failure.New(xpv2.ConditionReason(o.Reason), "there is no %s to copy: %s", o.Name, o.Message)
		}
	}
	return failure.New(failure.NoData, "the environment has no volume yet")
}

// notePause copies the Task's observations of the pause into the status.
func (c copier) notePause() {
	e, seen := c.Export, c.Task.Seen()
	if e.DataAt == nil && seen.Still != "" {
		e.DataAt = c.Status.Time()
	}
	for _, f := range seen.Freezes() {
		e.FrozenMilliseconds = max(e.FrozenMilliseconds, f.Milliseconds)
	}
	if hold := c.Task.Want().Hold; hold == nil || hold.Freeze != "" { // Otherwise all workloads are stopped, and Restarted has the reason.
		e.Restarted = framework.CleanMessage(decide.Restarts(*seen, len(c.Claim.Spec.Services) > 0))
	}
}

// copyPaused continues an export that copies the whole home during the pause.
func (c copier) copyPaused(ctx context.Context) error {
	switch {
	case c.scope == nil:
		c.Export.Restarted = c.whyNotLive()
		c.hold("")
	case decide.NextStore(c.Export.Stores) != nil:
		c.hold(runtimev1.FreezeAll)
	case c.Task.Seen().Frozen(): // Only the thaw confirms that the freeze was not interrupted.
		c.Task.Want().Hold = nil
		c.Status.Wait("unfreezing the environment")
		return nil
	}
	return c.Next(ctx)
}

func (c copier) whyNotLive() string {
	switch {
	case c.Inventory().Stopped:
		return ""
	case c.Mode == writebundle.Incremental:
		return "the environment was not ready, or its volume can be mounted by only one pod"
	default:
		return "the first attempt failed (see the TenantExport's events)"
	}
}

// hold requests that the Task pauses the environment. If the argument is empty, the Task stops the workloads instead of freezing their
// processes. It does not stop the database servers that are needed for dumps.
func (c copier) hold(freeze runtimev1.Freeze) {
	in, limit := c.Inventory(), c.Catalog.Config.MaxPause
	if in.Stopped {
		limit = c.Catalog.Config.MaxRestore
	}
	servers := inMemory(c.Writer, c.Export.Stores)
	c.Task.Want().Hold = &runtimev1.Hold{
		Limit: metav1.Duration{Duration: limit.Duration()}, Up: decide.ServersForDump(in, c.Export.Progress), Freeze: freeze,
		Stop: servers.Stop, Spare: servers.Spare, Scope: c.scope,
	}
	c.requestHooks()
}

// copyLive continues an export whose first store is the home, which is copied while in use.
func (c copier) copyLive(ctx context.Context) error {
	live := decide.LiveExport{Home: c.Mover(c.Export.Stores[0]), Hold: c.Task.Want().Hold, Seen: *c.Task.Seen(), Scoped: c.scope != nil}
	for _, s := range c.Export.Stores[1:] {
		if s.WithHome {
			live.WithHome = append(live.WithHome, c.Mover(s))
		} else {
			live.Others = append(live.Others, c.Mover(s))
		}
	}
	if err := c.apply(ctx, live.Pause()); err != nil {
		return err
	}
	// Wait for the thaw before sealing the bundle. Only the thaw confirms that the freeze was not interrupted.
	if decide.NextStore(c.Export.Stores) == nil && live.Seen.Frozen() {
		c.Status.Wait("unfreezing the environment")
		return nil
	}
	if err := c.orderBeside(ctx, live.Home); err != nil {
		return err
	}
	if err := c.Next(ctx); err != nil {
		return err
	}
	if live.Home.Stage == mover.Waiting && c.Task.Want().Hold == nil {
		c.Status.Wait(cmp.Or(c.ProgressWithHome(), "preparing to copy the remaining volumes, databases and buckets: "+c.Task.Message()))
	}
	c.reportDelayedPause(live.Hold)
	c.reportRunningHook()
	return nil
}

// reportDelayedPause sets the status message to what the requested pause waits for, once the Task has seen the request.
func (c copier) reportDelayedPause(requested *runtimev1.Hold) {
	ready := c.Task.Object.GetCondition(xpv2.TypeReady)
	if requested != nil && c.Task.Seen().PausedAt == nil && ready.ObservedGeneration == c.Task.Object.Generation && ready.Message != "" {
		c.Status.Wait(ready.Message)
	}
}

func (c copier) apply(ctx context.Context, p decide.Pause) error {
	switch p.Action {
	case decide.Hold:
		c.hold(p.Freeze)
	case decide.Lift:
		c.Task.Want().Hold = nil
	case decide.Retry:
		return failure.New(runtimev1.ReasonInterrupted, "files kept changing while the environment was frozen")
	}
	c.Export.Restarted = cmp.Or(p.Restarted, c.Export.Restarted)
	if p.Postponed {
		c.Export.DataAt = nil
	}
	if p.Signal == "" {
		return nil
	}
	return c.Signal(ctx, p.Signal)
}

// orderBeside starts additional movers together with the home's mover. Once the home's mover has been started, it renews their presigned
// URLs instead.
func (c copier) orderBeside(ctx context.Context, home decide.Mover) error {
	if want := c.Task.Want(); home.Copied || home.Ordered {
		for i := range want.Beside {
			c.Task.RefreshURLs(ctx, &want.Beside[i])
		}
		return nil
	}
	for _, s := range decide.BesideHome(c.Inventory(), c.Export.Stores[1:]) {
		if err := c.OrderBeside(ctx, s); err != nil {
			return err
		}
	}
	return nil
}
