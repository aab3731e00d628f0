package environment

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/distribution/reference"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// updater is the name of the child that says which builds to run.
const updater = "updater"

// updates holds what is known of an environment's updates. It is zero for a claim without a policy.
type updates struct {
	observed *runtimev1.Updater
	status   runtimev1.UpdaterObservation
	targets  []runtimev1.UpdateTarget
	// unpinned is true until the registry was asked for the digest of runtime.image. Deploying the tag would cost a second restart.
	unpinned bool
}

// takeUpdates puts the builds that the Updater asks for in place of the claim's. All stages then treat them as claimed.
func (s *stages) takeUpdates() (err error) {
	if !s.env.Spec.Updates() {
		return nil
	}
	u := &s.updates
	if u.observed, err = compose.DecodeChild[runtimev1.Updater](s.in, updater); err != nil {
		return err
	}
	if u.observed != nil {
		u.status = u.observed.Status.AtProvider
	}
	u.targets = s.updateTargets()
	for _, t := range u.targets {
		if part := u.status.Part(t.Component, t.Claimed); part != nil {
			s.env.Spec.Take(t.Component, u.status.Wanted(part))
		} else if t.Source == runtimev1.SourceImage && t.Repository != "" {
			u.unpinned = true
		}
	}
	return nil
}

// updateTargets returns the components before the runtime, which may need their newer versions.
func (s *stages) updateTargets() (all []runtimev1.UpdateTarget) {
	spec := s.env.Spec
	for _, c := range spec.Components {
		if c.Update == nil {
			continue
		}
		settings := c
		settings.Update = nil
		t := runtimev1.UpdateTarget{
			Component: c.Name, Claimed: spec.Claimed(c.Name), From: steading.Build{Version: c.Version},
			Source: runtimev1.SourceChart, Settings: settingsOf(settings), Policy: *c.Update,
		}
		if g := s.grant().Component(c.Name); g != nil && g.ChartName == c.Chart {
			t.Repository = g.Chart.Repository
		}
		all = append(all, t)
	}
	if spec.Update == nil {
		return all
	}
	t := runtimev1.UpdateTarget{Claimed: spec.Claimed(""), Settings: settingsOf(spec.Runtime, spec.Size), Policy: *spec.Update}
	if spec.Runtime == nil || spec.Runtime.Image == "" {
		t.Source, t.From, t.Repository = runtimev1.SourceDefaultImage, steading.Build{Version: spec.Version}, s.defaultRepository()
		return append(all, t)
	}
	name, from := steading.SplitImage(spec.Runtime.Image)
	t.Source, t.From, t.Repository = runtimev1.SourceImage, from, s.allowedRepository(name)
	if part := s.updates.status.Part("", t.Claimed); from.Digest == "" && (part == nil || part.Digest == "") {
		t.Ran = s.runningDigest(name, from.Version)
	}
	return append(all, t)
}

// settingsOf is given what may mend a build that has failed. The policy cannot, so a new window brings no second failure.
func settingsOf(settings ...any) string {
	raw, _ := json.Marshal(settings) //nolint:errchkjson // They were read from JSON.
	return fmt.Sprintf("%.8x", sha256.Sum256(raw))
}

// repositoryOf returns an image's name with its host, or "".
func repositoryOf(image string) string {
	named, err := reference.ParseNormalizedNamed(image)
	if err != nil {
		return ""
	}
	return named.Name()
}

// allowedRepository returns "" unless the operator allows the image, so that no claim has the provider ask another host.
func (s *stages) allowedRepository(image string) string {
	repository := repositoryOf(image)
	if t := s.tenant(); slices.ContainsFunc(t.AllowedImages, func(place string) bool { return strings.HasPrefix(repository+"/", place+"/") }) {
		return repository
	}
	return ""
}

func (s *stages) tenant() runtimev1.TenantSettings {
	if s.placement == nil || s.placement.Status.AtProvider.Tenant == nil {
		return runtimev1.TenantSettings{}
	}
	return *s.placement.Status.AtProvider.Tenant
}

// defaultRepository returns where the default image was chosen from. A Release forgets its choice while the version changes.
func (s *stages) defaultRepository() string {
	var chosen *steading.ChosenImage
	if g := s.grant(); g.OnMachine() {
		chosen = g.Image
	} else if s.release != nil {
		chosen = s.release.Status.AtProvider.Image
	}
	if chosen != nil && chosen.Choice != steading.ImageClaim {
		return repositoryOf(chosen.Ref)
	}
	if o := s.updates.observed; o != nil {
		for _, t := range o.Spec.ForProvider.Targets {
			if t.Source == runtimev1.SourceDefaultImage {
				return t.Repository
			}
		}
	}
	return ""
}

// runningDigest returns the digest with which a node runs a tag, or "". Pinning that one changes nothing but the name.
func (s *stages) runningDigest(name, tag string) string {
	if s.workload != nil {
		if pinned, b := steading.SplitImage(s.workload.Status.AtProvider.PinnedImage); repositoryOf(pinned) == repositoryOf(name) && b.Version == tag {
			return b.Digest
		}
	}
	if s.release == nil {
		return ""
	}
	o := s.release.Status.AtProvider
	return cmp.Or(o.RunningDigest(repositoryOf(name)+":"+tag), o.RunningDigest(name+":"+tag))
}

// emitUpdater completes an output that has all other stages. An environment that is only planned gets no Updater.
func (s *stages) emitUpdater(out *compose.Output) error {
	u := s.updates
	status, _ := out.Status.(*steading.EnvironmentStatus)
	if len(u.targets) == 0 || status == nil || status.Phase == steading.EnvironmentExpired || u.observed == nil && !s.hasPlace() {
		out.Conditions = append(out.Conditions, s.note(steading.ConditionUpdated, "", "")...)
		return nil
	}
	report, err := s.updateReport(*out)
	if err != nil {
		return err
	}
	p := runtimev1.UpdaterParameters{
		Identity: s.id, Claim: s.claim, Targets: u.targets, Request: s.env.AskedUpdate(), OnMachine: s.onMachine(), Report: report,
		PullSecretRef: cmp.Or(s.tenant().Registry, &steading.Registry{}).PullSecretRef,
	}
	if check := s.runtime().Check(); check != nil {
		p.ReadyWithinSeconds = check.WithinSeconds
	}
	// Each change of the child would make the claim unready for a moment, so it counts as ready once it has answered at all.
	out.Add(updater, compose.Child{
		Object: &runtimev1.Updater{TypeMeta: typeMeta(runtimev1.UpdaterKind), ObjectMeta: s.meta(), Spec: runtimev1.UpdaterSpec{ForProvider: p}},
		Ready:  u.observed != nil && u.observed.GetCondition(xpv2.TypeReady).Status == "True",
	})
	s.showUpdates(out, status)
	return nil
}

// showUpdates adds status.updates, the condition Updated, and an event for each change of that.
func (s *stages) showUpdates(out *compose.Output, st *steading.EnvironmentStatus) {
	u := s.updates
	st.Updates = &steading.UpdatesStatus{Request: u.status.Request}
	for _, t := range u.targets {
		if part := u.status.Part(t.Component, t.Claimed); part != nil {
			st.Updates.Parts = append(st.Updates.Parts, s.withGrantedDigest(part.PartUpdate))
		}
	}
	c := s.updated(st.Updates)
	out.Conditions = append(out.Conditions, c)
	switch {
	case u.status.Attempt.GoesBack():
		out.Ready, st.Message = false, c.Message
	case u.unpinned && s.refusal() == nil:
		out.Ready, st.Message = false, cmp.Or(c.Message, "asking the registry for the image's digest")
	case c.Status == "False":
		st.Message = cmp.Or(st.Message, c.Message)
	}
	if before := s.env.Status.GetCondition(c.Type); c.Message != "" && c.Message != before.Message {
		warning := c.Reason == steading.ReasonUpdateFailed || c.Reason == steading.ReasonUpdatesUnknown
		out.Events = append(out.Events, compose.Event{Warning: warning, Reason: string(c.Reason), Message: c.Message})
	}
	for _, now := range st.Updates.Parts {
		if was := s.env.Status.Updates.Part(now.Component); was != nil && was.State == steading.UpdateUpdating && was.Claimed == now.Claimed && was.Build != now.Build {
			out.Events = append(out.Events, compose.Event{Reason: "Updated", Message: fmt.Sprintf("%s was updated from %s to %s", now.Subject(), was.Build, now.Build)})
		}
	}
}

// withGrantedDigest gives a component the digest that admission has pinned, which is the one that runs.
func (s *stages) withGrantedDigest(p steading.PartUpdate) steading.PartUpdate {
	if g := s.grant().Component(p.Component); g != nil && g.Chart.Version == p.Version && p.State != steading.UpdateUpdating {
		p.Digest = g.Chart.Digest
	}
	return p
}

// updated returns the condition Updated, which tells of the part that matters most.
func (s *stages) updated(st *steading.UpdatesStatus) xpv2.Condition {
	const t = steading.ConditionUpdated
	if o := s.updates.observed; o != nil {
		if why, failed := compose.Failure(o); failed {
			return compose.False(t, steading.ReasonUpdatesUnknown, why.Message)
		}
	}
	parts := st.Parts
	if a := s.updates.status.Attempt; a != nil && st.Part(a.Component) != nil {
		parts = append([]steading.PartUpdate{*st.Part(a.Component)}, parts...)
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
	if len(st.Parts) < len(s.updates.targets) {
		return compose.False(t, steading.ReasonUpdating, "")
	}
	return compose.True(t, steading.ReasonCurrent, "")
}
