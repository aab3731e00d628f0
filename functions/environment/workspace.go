package environment

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/distribution/reference"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// version returns spec.version, or else the image's tag, a prefix of its digest, or "latest". Services alone are named by their digest.
func (s *stages) version() string {
	spec := s.env.Spec
	if spec.ServicesAlone() {
		return s.workspaceDigest()[:7]
	}
	if spec.Version != "" || spec.Runtime == nil || spec.Runtime.Image == "" {
		return spec.Version
	}
	// reference.Parse rejects some names that a claim accepts, such as very long ones. The last element of each matches.
	parts := reference.ReferenceRegexp.FindStringSubmatch(path.Base(spec.Runtime.Image))
	if parts == nil {
		return "latest"
	}
	tag, digest := parts[2], strings.TrimPrefix(parts[3], "sha256:")
	return cmp.Or(tag, fmt.Sprintf("%.12s", digest), "latest")
}

// nothingToRun explains why a claim that describes its runtime stays Registered.
func (s *stages) nothingToRun() string {
	if s.release != nil || s.version() != "" || s.workspaceDigest() == "" {
		return ""
	}
	return "nothing runs: set spec.runtime.image, or spec.version for the default image"
}

// workspaceDigest identifies the claim's runtime, repository and services. It is empty if the claim has none of them.
func (s *stages) workspaceDigest() string {
	spec := s.env.Spec
	if spec.Runtime == nil && spec.Repository == nil && !hasStack(spec) {
		return ""
	}
	parts := []any{spec.Runtime, spec.Repository}
	if hasStack(spec) {
		parts = append(parts, spec.Services, spec.Volumes, spec.ServicesAlone())
	}
	raw, _ := json.Marshal(parts) //nolint:errchkjson // All were read from JSON.
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:16])
}

// requestWorkspace returns the workspace request for admission, or nil.
func (s *stages) requestWorkspace() *runtimev1.WorkspaceRequest {
	request := &runtimev1.WorkspaceRequest{Digest: s.workspaceDigest()}
	if request.Digest == "" {
		return nil
	}
	if r := s.env.Spec.Runtime; r != nil {
		request.Sized, request.Image = true, r.Image
		if r.Home != nil {
			request.Home = r.Home.Size
		}
	}
	if needsDockerLike(s.env.Spec) {
		request.Feature = runtimev1.FeatureDockerLike
	}
	if request.Services = s.requestServices(); request.Services != nil {
		request.Feature = runtimev1.FeatureServices
	}
	return request
}

// needsDockerLike reports whether the claim uses a setting that runtime charts before 0.3.0 lack.
func needsDockerLike(spec steading.EnvironmentSpec) bool {
	if r := spec.Runtime; r != nil && (r.Ready != nil || r.Init != nil || r.StopTimeoutSeconds != 0 || r.ShmSize != nil || len(r.Setup) > 0) {
		return true
	}
	r := spec.Repository
	return r != nil && !plainURL.MatchString(r.URL)
}

// plainURL is the one spelling of a repository that runtime charts before 0.3.0 know.
var plainURL = regexp.MustCompile(`^https?://[A-Za-z0-9.-]+(:[0-9]+)?(/[A-Za-z0-9_.~%+-]+)*/[A-Za-z0-9_][A-Za-z0-9_.-]*$`)

// workspace returns the granted workspace, or nil. The grant holds only a digest, so known is false if the claim has changed since.
func (s *stages) workspace() (w *runtimev1.Workspace, known bool) {
	switch g := s.grant(); {
	case g == nil, s.updates.unpinned:
		return nil, false
	case g.Workspace == nil:
		return nil, true
	case g.Workspace.Digest != s.workspaceDigest():
		return nil, false
	default:
		return &runtimev1.Workspace{Runtime: s.env.Spec.Runtime, Repository: s.env.Spec.Repository, Share: g.Workspace.Share, Stack: s.grantedStack(g.Workspace)}, true
	}
}

// shape sets the granted workspace on a Release. While the workspace is unknown, the Release keeps its parameters except for power,
// idle time and exposure. It returns false if there is no Release to keep.
func (s *stages) shape(p *runtimev1.ReleaseParameters) bool {
	w, known := s.workspace()
	switch {
	case known:
		p.Workspace = w
	case s.release == nil:
		return false
	default:
		*p = *s.release.Spec.ForProvider.DeepCopy()
		p.Power, p.StopAfterIdle, p.BehindLogin = s.power(), "", s.behindLogin()
	}
	if p.Workspace == nil {
		return true
	}
	p.Workspace.Exposed = s.exposedPorts()
	if schedule := s.schedule(); schedule != nil {
		p.StopAfterIdle = schedule.StopAfterIdle
	}
	return true
}

// runtime returns the deployed runtime, or else the requested one. The zero value means the unmodified default image.
func (s *stages) runtime() steading.Runtime {
	w, known := s.workspace()
	if !known {
		w = &runtimev1.Workspace{Runtime: s.env.Spec.Runtime}
		if s.release != nil {
			w = s.release.Spec.ForProvider.Workspace
		}
	}
	if w == nil || w.Runtime == nil {
		return steading.Runtime{}
	}
	return *w.Runtime
}

// services returns the services to expose. If a custom image has no port "mcp", that default means its first port, and with
// services alone it means none.
func (s *stages) services() []string {
	const mcp = "mcp"
	services, r := s.env.Spec.Expose.Services, s.runtime()
	switch stack := s.stack(); {
	case slices.ContainsFunc(stack.Services, func(service steading.Service) bool { return service.Name == mcp }):
		return services
	case stack.Alone && slices.Equal(services, []string{mcp}):
		return nil
	case r.Image == "", !slices.Equal(services, []string{mcp}), slices.ContainsFunc(r.Ports, func(p steading.Port) bool { return p.Name == mcp }):
		return services
	case len(r.Ports) == 0:
		return nil
	default:
		return []string{r.Ports[0].Name}
	}
}

// exposedPorts are the names of the runtime's ports that its network policy opens.
func (s *stages) exposedPorts() []string {
	if s.env.Spec.State == steading.StatePlanned && s.release != nil && s.release.Spec.ForProvider.Workspace != nil {
		return s.release.Spec.ForProvider.Workspace.Exposed
	}
	if !s.exposes() {
		return nil
	}
	var exposed []string
	services := s.services()
	for _, p := range s.runtime().Ports {
		if slices.ContainsFunc(services, func(entry string) bool { return strings.HasPrefix(entry+":", p.Name+":") }) {
			exposed = append(exposed, p.Name)
		}
	}
	return exposed
}

// seen returns the provider's observation of the workspace.
func (s *stages) seen() runtimev1.WorkspaceObservation {
	if s.onMachine() {
		return s.seenOnMachine()
	}
	if s.release == nil || s.release.Status.AtProvider.Workspace == nil {
		return runtimev1.WorkspaceObservation{}
	}
	return *s.release.Status.AtProvider.Workspace
}

// workspaceConditions reports changes of the claim that the running workspace has not picked up. They do not affect readiness.
func (s *stages) workspaceConditions() []xpv2.Condition {
	seen, waiting := s.seen(), ""
	switch {
	case seen.VariablesWait && seen.Unmeasured != "":
		waiting = "changed variables wait until you stop and start the environment: " + seen.Unmeasured
	case seen.VariablesWait:
		waiting = "changed variables wait until nobody uses the runtime; stop and start the environment to get them now"
	}
	return append(s.note(steading.ConditionVariablesCurrent, steading.ReasonInUse, waiting),
		s.note(steading.ConditionRepositoryCurrent, steading.ReasonNotCheckedOut, seen.NotCheckedOut)...)
}

// note is a condition that is false while there is a problem. A claim that never had the problem does not get it.
func (s *stages) note(t xpv2.ConditionType, reason xpv2.ConditionReason, problem string) []xpv2.Condition {
	switch {
	case problem != "":
		return []xpv2.Condition{compose.False(t, reason, problem)}
	case s.env.Status.GetCondition(t).Reason != "":
		return []xpv2.Condition{compose.True(t, steading.ReasonCurrent, "")}
	default:
		return nil
	}
}
