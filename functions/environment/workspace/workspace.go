// Package workspace computes the runtime, repository and services to deploy for an environment, and their status.
package workspace

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"path"
	"strings"

	"github.com/distribution/reference"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// A Workspace gives access to an environment's runtime, repository, services and volumes.
type Workspace struct {
	env *observed.Environment
	// digest identifies the runtime, repository, services and volumes. It is empty if the claim has none.
	digest string
	// unpinned is true while the digest of an image has not been resolved yet. The workspace must not be deployed until then.
	unpinned bool
}

// Of returns the workspace of the current spec. An unpinned workspace does not count as granted.
func Of(e *observed.Environment, unpinned bool) Workspace {
	return Workspace{env: e, digest: digestOf(e.Spec), unpinned: unpinned}
}

func digestOf(spec steading.EnvironmentSpec) string {
	if spec.Runtime == nil && spec.Repository == nil && !hasStack(spec) {
		return ""
	}
	parts := []any{spec.Runtime, spec.Repository}
	if hasStack(spec) {
		parts = append(parts, spec.Services, spec.Volumes, spec.ServicesAlone())
	}
	raw, _ := json.Marshal(parts) //nolint:errchkjson // All parts were read from JSON.
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:16])
}

// hasStack reports whether the claim has services or volumes.
func hasStack(spec steading.EnvironmentSpec) bool { return len(spec.Services)+len(spec.Volumes) > 0 }

// Version returns spec.version, or else the image's tag, a prefix of the image's digest, or "latest". For an environment with only
// services, it returns a prefix of the workspace's digest.
func (w Workspace) Version() string {
	spec := w.env.Spec
	if spec.ServicesAlone() {
		return w.digest[:7]
	}
	if spec.Version != "" || spec.Runtime == nil || spec.Runtime.Image == "" {
		return spec.Version
	}
	// Match only the last path element of the image, which is valid in every name that a claim accepts. reference.Parse would reject some
	// of the full names, such as very long ones.
	parts := reference.ReferenceRegexp.FindStringSubmatch(path.Base(spec.Runtime.Image))
	if parts == nil {
		return "latest"
	}
	tag, digest := parts[2], strings.TrimPrefix(parts[3], "sha256:")
	return cmp.Or(tag, fmt.Sprintf("%.12s", digest), "latest")
}

// Deploys reports whether the environment is deployed, rather than only recorded.
func (w Workspace) Deploys() bool {
	g := w.env.Grant()
	return w.env.Spec.Type == steading.TypeRuntime && (w.Version() != "" || g != nil && g.Version != "")
}

// Granted returns the granted workspace, or nil. The grant holds only a digest of the workspace, so the workspace cannot be reconstructed
// if the claim has changed since the grant. In that case, known is false.
func (w Workspace) Granted() (_ *runtimev1.Workspace, known bool) {
	switch g := w.env.Grant(); {
	case g == nil, w.unpinned:
		return nil, false
	case g.Workspace == nil:
		return nil, true
	case g.Workspace.Digest != w.digest:
		return nil, false
	default:
		return w.claimed(g.Workspace), true
	}
}

// Undecided reports whether the claim's workspace differs from the granted one, and admission has not decided on it yet.
func (w Workspace) Undecided() bool {
	g := w.env.Grant()
	if g == nil || g.Workspace == nil || g.Workspace.Digest == w.digest || w.digest == "" || w.unpinned {
		return false
	}
	asked := w.env.Placement.Spec.ForProvider.Request.Workspace
	return asked == nil || asked.Digest != w.digest || w.env.Admission().DecidedGeneration < w.env.Placement.Generation
}

// claimed returns the claim's workspace, with the shares of spec.size that g grants to the runtime and the services.
func (w Workspace) claimed(g *runtimev1.GrantedWorkspace) *runtimev1.Workspace {
	spec := w.env.Spec
	claimed := &runtimev1.Workspace{Runtime: spec.Runtime, Repository: spec.Repository, Share: g.Share}
	if grant := w.env.Grant(); grant != nil && grant.Builder != nil {
		claimed.Builder = grant.Builder
		claimed.Runtime = &steading.Runtime{Image: grant.Builder.Image}
	}
	if hasStack(spec) {
		claimed.Stack = &runtimev1.Stack{Services: spec.Services, Volumes: spec.Volumes, Shares: g.GetServices(), Alone: spec.ServicesAlone()}
	}
	return claimed
}

// Runtime returns the deployed runtime, or else the requested one. The zero value means the unmodified default image.
func (w Workspace) Runtime() steading.Runtime {
	current := w.current()
	if current == nil || current.Runtime == nil {
		return steading.Runtime{}
	}
	return *current.Runtime
}

// Containers returns the containers that are deployed, or else the requested ones.
func (w Workspace) Containers() []steading.Container { return w.current().Containers() }

// current returns the claim's workspace if it is granted or if nothing is deployed. Otherwise it returns the Release's workspace. The
// result may be nil.
func (w Workspace) current() *runtimev1.Workspace {
	switch granted, known := w.Granted(); {
	case known:
		return granted
	case w.env.Release != nil:
		return w.env.Release.Spec.ForProvider.Workspace
	default:
		return w.claimed(&runtimev1.GrantedWorkspace{})
	}
}
