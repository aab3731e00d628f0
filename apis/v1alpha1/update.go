package v1alpha1

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
)

// An UpdatePolicy says which newer versions are taken, and when.
//
// +kubebuilder:validation:XValidation:rule="has(self.window) == (has(self.when) && self.when == 'InWindow')",message="when: InWindow and window go together; set both or neither"
type UpdatePolicy struct {
	// Range of the versions that may be taken, such as 1.4.x, ^1.4 or ">=1.4 <3". An image's tag keeps its form: 16.2-alpine moves
	// to 16.3-alpine. With runtime.image, a new image under the same tag is an update too. Default: only that.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule="self.matches('^[-<>=!~^ ]*v?[0-9xX*][-0-9A-Za-z.+*<>=!~^|, ]*$')",message="write a range such as 1.4.x, ^1.4 or '>=1.4 <3'; to follow a tag such as latest, leave range out"
	Range string `json:"range,omitempty"`

	// When is Immediately, InWindow or OnRequest. OnRequest only shows an update in status.updates, until kubectl steading update or
	// a new value of the annotation steading.dev/update asks for it. Default OnRequest.
	// +optional
	When UpdateTime `json:"when,omitempty"`

	// Window in which an update may begin. A stopped environment is not started for it. Default: none.
	// +optional
	Window *Window `json:"window,omitempty"`
}

// UpdateTime says when an update begins.
// +kubebuilder:validation:Enum=Immediately;InWindow;OnRequest
type UpdateTime string

// Times of updates.
const (
	UpdateImmediately UpdateTime = "Immediately"
	UpdateInWindow    UpdateTime = "InWindow"
	UpdateOnRequest   UpdateTime = "OnRequest"
)

// A Build is a version of an image or a chart, with its content.
type Build struct {
	// Version is an image's tag or a chart's version.
	Version string `json:"version"`
	// Digest of the manifest. Absent while it is not known.
	// +optional
	Digest string `json:"digest,omitempty"`
}

// String returns the version with the start of the digest, which tells two images of one tag apart.
func (b Build) String() string {
	if b.Digest == "" {
		return b.Version
	}
	return fmt.Sprintf("%s (%.12s)", b.Version, strings.TrimPrefix(b.Digest, "sha256:"))
}

// UpdatesStatus says what runs and what is newer.
type UpdatesStatus struct {
	// Request is the last value of the annotation steading.dev/update for which the registries were asked, up to 64 characters.
	// +optional
	Request string `json:"request,omitempty"`
	// Parts are the components that have update, and then the runtime if spec.update is set.
	// +optional
	// +listType=atomic
	Parts []PartUpdate `json:"parts,omitempty"`
}

// Part returns the entry of a component, or of the runtime for "". It is nil if there is none.
func (s *UpdatesStatus) Part(component string) *PartUpdate {
	if s == nil {
		return nil
	}
	if i := slices.IndexFunc(s.Parts, func(p PartUpdate) bool { return p.Component == component }); i >= 0 {
		return &s.Parts[i]
	}
	return nil
}

// A PartUpdate is where the updates of the runtime or of one component stand.
type PartUpdate struct {
	// Component by name. Absent for the runtime.
	// +optional
	Component string `json:"component,omitempty"`
	// Claimed is the image or the version in the claim from which the updates began.
	Claimed string `json:"claimed"`

	// Build runs, or ran before the update that is under way.
	Build `json:",inline"`

	// Available is the newest build in the range, if that is another.
	// +optional
	Available *Build `json:"available,omitempty"`
	// State is Current, Available, Updating, Failed, or Unknown if the registry or the policy cannot be read.
	State UpdateState `json:"state"`
	// Message says what an update waits for, what it does, or why it failed.
	// +optional
	Message string `json:"message,omitempty"`
}

// Subject names the part in a sentence.
func (p PartUpdate) Subject() string {
	if p.Component == "" {
		return "the runtime"
	}
	return "component " + p.Component
}

// UpdateState is where the updates of a part stand.
// +kubebuilder:validation:Enum=Current;Available;Updating;Failed;Unknown
type UpdateState string

// States of updates.
const (
	UpdateCurrent   UpdateState = "Current"
	UpdateAvailable UpdateState = "Available"
	UpdateUpdating  UpdateState = "Updating"
	UpdateFailed    UpdateState = "Failed"
	UpdateUnknown   UpdateState = "Unknown"
)

// AskedUpdate returns the annotation steading.dev/update as status.updates.request repeats it.
func (e *Environment) AskedUpdate() string {
	return fmt.Sprintf("%.64s", e.Annotations[names.AnnotationUpdate])
}

// Updates reports whether the runtime or a component has an update policy.
func (s *EnvironmentSpec) Updates() bool {
	return s.Update != nil || slices.ContainsFunc(s.Components, func(c Component) bool { return c.Update != nil })
}

// Claimed returns what the spec names for a component, or for the runtime: an image or a version. It is empty without a policy.
func (s *EnvironmentSpec) Claimed(component string) string {
	if component == "" && s.Update != nil {
		return cmp.Or(cmp.Or(s.Runtime, &Runtime{}).Image, s.Version)
	}
	for _, c := range s.Components {
		if c.Name == component && c.Update != nil {
			return c.Chart + ":" + c.Version
		}
	}
	return ""
}

// Take puts a build in place of what the spec names for a component, or for the runtime. Only runtime.image takes the digest.
func (s *EnvironmentSpec) Take(component string, b Build) {
	switch {
	case component != "":
		for i := range s.Components {
			if s.Components[i].Name == component {
				s.Components[i].Version = b.Version
			}
		}
	case s.Runtime == nil || s.Runtime.Image == "":
		s.Version = b.Version
	default:
		image, before := SplitImage(s.Runtime.Image)
		if before.Version != b.Version {
			s.Version = "" // It would go on naming the deployment after the old tag.
		}
		if s.Runtime.Image = image + ":" + b.Version; b.Digest != "" {
			s.Runtime.Image += "@" + b.Digest
		}
	}
}

// TakeUpdates changes the spec to what runs by status.updates. A copy of the claim then fits the environment's data.
func (e *Environment) TakeUpdates() {
	if e.Status.Updates == nil {
		return
	}
	for _, p := range e.Status.Updates.Parts {
		if p.Claimed == e.Spec.Claimed(p.Component) {
			e.Spec.Take(p.Component, p.Build)
		}
	}
}

// SplitImage takes the tag and the digest off an image as runtime.image has it. The tag defaults to latest.
func SplitImage(image string) (name string, b Build) {
	name, b.Digest, _ = strings.Cut(image, "@")
	if i := strings.LastIndexAny(name, ":/"); i >= 0 && name[i] == ':' {
		return name[:i], Build{Version: name[i+1:], Digest: b.Digest}
	}
	return name, Build{Version: "latest", Digest: b.Digest}
}
