package update

import (
	"cmp"
	"fmt"
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// setStatus adds status.updates, the condition Updated, and an event for each change of that condition.
func (u *Updates) setStatus(wanted steading.Power, out *compose.Output, st *steading.EnvironmentStatus) {
	st.Updates = &steading.UpdatesStatus{Request: u.status.Request}
	var c xpv2.Condition
	if u.upgrade != nil {
		c = u.upgrade.setStatus(u.env.Planned() || wanted == steading.PowerStopped && !u.IsRollingBack(), out, st)
	} else {
		st.Updates.Parts = u.parts()
		c = u.condition(st.Updates)
	}
	out.Conditions = append(out.Conditions, c)
	switch {
	case u.IsRollingBack():
		out.Ready = false
		st.Message = cmp.Or(c.Message, "restoring the data from before the upgrade")
	case u.Unpinned && u.env.Refusal() == nil:
		out.Ready = false
		st.Message = cmp.Or(c.Message, "querying the registry for the image's digest")
	case c.Status == "False":
		st.Message = cmp.Or(st.Message, c.Message)
	}
	out.Events = append(out.Events, events(u.env.Status, c, st.Updates.Parts)...)
}

func (u *Updates) parts() (all []steading.PartUpdate) {
	for _, t := range u.targets {
		if part := u.status.Part(t.Name(), t.Claimed); part != nil {
			all = append(all, withGrantedDigest(part.PartUpdate, u.env.Grant()))
		}
	}
	return all
}

// withGrantedDigest sets a component's digest to the one that admission has pinned, which is the digest that runs.
func withGrantedDigest(p steading.PartUpdate, grant *runtimev1.Grant) steading.PartUpdate {
	if g := grant.Component(p.Component); g != nil && g.Chart.Version == p.Version && p.State != steading.UpdateUpdating {
		p.Digest = g.Chart.Digest
	}
	return p
}

// condition returns the condition Updated, which describes the part whose state has the highest priority.
func (u *Updates) condition(st *steading.UpdatesStatus) xpv2.Condition {
	const t = steading.ConditionUpdated
	if o := u.env.Updater; o != nil {
		if why, failed := compose.Failure(o); failed {
			return compose.False(t, steading.ReasonUpdatesUnknown, why.Message)
		}
	}
	parts := st.Parts
	if a := u.status.Attempt; a != nil && st.Part(a.Name()) != nil {
		parts = append([]steading.PartUpdate{*st.Part(a.Name())}, parts...)
	}
	for _, kind := range []struct {
		state steading.UpdateState
		says  xpv2.Condition
	}{
		{steading.UpdateUpdating, compose.False(t, steading.ReasonUpdating, "")},
		{steading.UpdateFailed, compose.False(t, steading.ReasonUpdateFailed, "")},
		{steading.UpdateUnknown, compose.False(t, steading.ReasonUpdatesUnknown, "")},
		{steading.UpdateAvailable, compose.True(t, steading.ReasonUpdateAvailable, "")},
	} {
		if i := slices.IndexFunc(parts, func(p steading.PartUpdate) bool { return p.State == kind.state }); i >= 0 {
			return kind.says.WithMessage(parts[i].Subject() + ": " + parts[i].Message)
		}
	}
	if len(st.Parts) < len(u.targets) {
		return compose.False(t, steading.ReasonUpdating, "")
	}
	return compose.True(t, steading.ReasonCurrent, "")
}

func events(before steading.EnvironmentStatus, updated xpv2.Condition, parts []steading.PartUpdate) (all []compose.Event) {
	if updated.Message != "" && updated.Message != before.GetCondition(updated.Type).Message {
		warning := updated.Reason == steading.ReasonUpdateFailed || updated.Reason == steading.ReasonUpdatesUnknown
		all = append(all, compose.Event{Warning: warning, Reason: string(updated.Reason), Message: updated.Message})
	}
	for _, now := range parts {
		was := before.Updates.Part(now.Name())
		if was != nil && was.State == steading.UpdateUpdating && was.Claimed == now.Claimed && was.Build != now.Build {
			all = append(all, compose.Event{Reason: "Updated", Message: fmt.Sprintf("%s was updated from %s to %s", now.Subject(), was.Build, now.Build)})
		}
	}
	return all
}
