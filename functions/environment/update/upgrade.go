package update

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// claimedVersions is the value of Claimed for the target of spec.backupBeforeUpgrade. It is constant, because the Updater discards its
// record of a target when that value changes.
const claimedVersions = "spec"

// maxSummary limits the list of versions that names a build in messages.
const maxSummary = 120

// An upgrade implements spec.backupBeforeUpgrade. It presents the versions in the claim to the Updater as the newest build of a single
// target. All parts thus share one backup, and are deployed and rolled back together.
type upgrade struct {
	target runtimev1.UpdateTarget
	// record is the Updater's record of the target, or nil.
	record *runtimev1.UpdatedPart
	// claimed is the claim's spec. accepted is the same spec with the last definition whose versions have run successfully.
	claimed, accepted steading.EnvironmentSpec
}

func upgradeOf(e *observed.Environment, status runtimev1.UpdaterObservation) (*upgrade, error) {
	claimed := definitionOf(e.Spec)
	raw, err := json.Marshal(claimed)
	if err != nil {
		return nil, fmt.Errorf("cannot encode the versions of the claim: %w", err)
	}
	u := &upgrade{
		target: runtimev1.UpdateTarget{
			Claimed:    claimedVersions,
			Source:     runtimev1.SourceClaim,
			From:       buildOf(e.Spec),
			Definition: string(raw),
			Settings:   settingsOf(claimed, e.Spec.Size),
		},
		record:   status.Part("", claimedVersions),
		claimed:  *e.Spec.DeepCopy(),
		accepted: e.Spec,
	}
	if u.record == nil && e.Updater != nil {
		// Keep the first target until the Updater has recorded it, so that a change that follows immediately gets its backup too.
		if all := e.Updater.Spec.ForProvider.Targets; len(all) == 1 && all[0].Source == runtimev1.SourceClaim {
			u.target = all[0]
		}
	}
	if !u.isPending() {
		return u, nil
	}
	stored := u.target.Definition
	if u.record != nil {
		stored = u.record.Definition
	}
	var accepted definition
	if err := json.Unmarshal([]byte(stored), &accepted); err != nil {
		return nil, fmt.Errorf("cannot read the previous versions from the Updater: %w; remove spec.backupBeforeUpgrade to deploy the claim without a backup", err)
	}
	u.accepted = accepted.replacing(e.Spec)
	return u, nil
}

// isPending reports whether the versions in the claim differ from the last versions that have run successfully.
func (u *upgrade) isPending() bool {
	if u.record == nil {
		return u.target.From != buildOf(u.claimed)
	}
	return u.record.Build != u.target.From
}

// failure returns the message of the failure of the claim's current definition, or "".
func (u *upgrade) failure() string {
	if u.record == nil || u.record.Failure == nil || u.record.Failure.Settings != u.target.Settings {
		return ""
	}
	return u.record.Failure.Message
}

// setStatus reports a pending upgrade. The claim is not ready until its versions run, unless it is stopped.
func (u *upgrade) setStatus(stopped bool, out *compose.Output, st *steading.EnvironmentStatus) xpv2.Condition {
	if !u.isPending() {
		return compose.True(steading.ConditionUpdated, steading.ReasonCurrent, "")
	}
	state := steading.UpdateUpdating
	c := compose.False(steading.ConditionUpdated, steading.ReasonUpdating, "the new versions are waiting for a backup")
	switch {
	case u.failure() != "":
		state = steading.UpdateFailed
		c = compose.False(c.Type, steading.ReasonUpdateFailed, u.failure())
	case stopped:
		state = steading.UpdateAvailable
		c = compose.True(c.Type, steading.ReasonUpdateAvailable, "the new versions will be deployed after a backup, once the environment is running")
	case u.record != nil && u.record.State == steading.UpdateUpdating:
		c.Message = u.record.Message
	}
	st.Updates.Parts = u.changedParts(state, c.Message)
	if c.Status == "True" {
		return c
	}
	out.Ready = false
	st.Message = c.Message
	// Updated does not affect the claim's health, so repeat it in Deployed, which would otherwise describe the previous versions.
	for i, other := range out.Conditions {
		if other.Type == steading.ConditionDeployed && other.Status == "True" {
			out.Conditions[i] = compose.False(other.Type, c.Reason, c.Message)
		}
	}
	return c
}

// changedParts returns a status entry for each part that has another version in the claim than in the accepted definition.
func (u *upgrade) changedParts(state steading.UpdateState, message string) (changed []steading.PartUpdate) {
	accepted := partsOf(u.accepted)
	for _, p := range partsOf(u.claimed) {
		i := slices.IndexFunc(accepted, func(old steading.PartUpdate) bool { return old.Component == p.Component && old.Service == p.Service })
		if i < 0 || accepted[i].Claimed == p.Claimed {
			continue
		}
		p.Available = new(p.Build)
		p.Build = accepted[i].Build
		p.State = state
		p.Message = message
		changed = append(changed, p)
	}
	return changed
}

// A definition is the part of a spec that is deployed together with its versions. A new image often needs a new command or new variables.
type definition struct {
	Version    string               `json:"version,omitempty"`
	Runtime    *steading.Runtime    `json:"runtime,omitempty"`
	Services   []steading.Service   `json:"services,omitempty"`
	Components []steading.Component `json:"components,omitempty"`
	Volumes    []steading.Volume    `json:"volumes,omitempty"`
}

func definitionOf(s steading.EnvironmentSpec) definition {
	return definition{Version: s.Version, Runtime: s.Runtime, Services: s.Services, Components: s.Components, Volumes: s.Volumes}
}

// replacing returns a spec with the definition in place of its own. The spec keeps its volumes, because a volume cannot shrink, and gets
// those that only the definition has.
func (d definition) replacing(s steading.EnvironmentSpec) steading.EnvironmentSpec {
	s.Version = d.Version
	s.Runtime = d.Runtime
	s.Services = d.Services
	s.Components = d.Components
	s.Volumes = slices.Concat(s.Volumes, slices.DeleteFunc(d.Volumes, func(old steading.Volume) bool {
		return slices.ContainsFunc(s.Volumes, func(v steading.Volume) bool { return v.Name == old.Name })
	}))
	return s
}

// partsOf returns the runtime, the services and the components of a spec with their versions, sorted by name.
func partsOf(s steading.EnvironmentSpec) (parts []steading.PartUpdate) {
	if runtime := cmp.Or(s.Runtime, &steading.Runtime{}); runtime.Image != "" {
		_, build := steading.SplitImage(runtime.Image)
		parts = append(parts, steading.PartUpdate{Claimed: runtime.Image, Build: build})
	} else if s.Version != "" {
		parts = append(parts, steading.PartUpdate{Claimed: s.Version, Build: steading.Build{Version: s.Version}})
	}
	for _, service := range s.Services {
		_, build := steading.SplitImage(service.Image)
		parts = append(parts, steading.PartUpdate{Service: service.Name, Claimed: service.Image, Build: build})
	}
	for _, c := range s.Components {
		parts = append(parts, steading.PartUpdate{Component: c.Name, Claimed: s.Claimed(c.Name), Build: steading.Build{Version: c.Version}})
	}
	slices.SortFunc(parts, func(a, b steading.PartUpdate) int { return cmp.Compare(a.Name(), b.Name()) })
	return parts
}

// buildOf returns a build that identifies all versions in a spec. Its version is a summary for messages, such as "shop:1.4, redis:8".
func buildOf(s steading.EnvironmentSpec) steading.Build {
	parts := partsOf(s)
	var short []string
	for _, p := range parts {
		reference, _, _ := strings.Cut(p.Claimed, "@")
		if name := path.Base(reference); !slices.Contains(short, name) {
			short = append(short, name)
		}
	}
	summary := strings.Join(short, ", ")
	if len(summary) > maxSummary {
		summary = summary[:maxSummary] + "..."
	}
	return steading.Build{Version: summary, Digest: settingsOf(parts)}
}
