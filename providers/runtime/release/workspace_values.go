package release

import (
	"cmp"
	"encoding/base64"
	"path"
	"slices"

	"github.com/distribution/reference"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
)

// workspaceValues returns the runtime chart's values for a workspace, apart from its pods. It returns nil without a workspace.
func workspaceValues(w *v1alpha1.Workspace, s settings) map[string]any {
	if w == nil {
		return nil
	}
	r, repository := cmp.Or(w.Runtime, &steading.Runtime{}), cmp.Or(w.Repository, &steading.Repository{})
	resources := stackpods.RuntimeResources(w.Share)
	amounts := func(l corev1.ResourceList) map[string]any {
		return map[string]any{"cpu": l.Cpu().String(), "memory": l.Memory().String()}
	}
	return map[string]any{
		"home":    map[string]any{"size": w.Share.Storage.String()},
		"runtime": map[string]any{"resources": map[string]any{"limits": amounts(resources.Limits), "requests": amounts(resources.Requests)}},
		"workspace": map[string]any{
			"enabled":  true,
			"ordinary": r.Image != "" || w.GetStack().Alone,
			"ports": list(r.Ports, func(p steading.Port) any {
				return map[string]any{"name": p.Name, "port": p.Port, "exposed": slices.Contains(w.Exposed, p.Name)}
			}),
			"repository": map[string]any{"url": repository.URL, "ref": repository.Ref},
			"variables":  encoded(s.variables),
			"credential": encoded(s.credential),
		},
	}
}

// claimedImage returns the image that the Environment specifies for the runtime, or nil. It adds the tag latest if the image has neither a
// tag nor a digest.
func claimedImage(p v1alpha1.ReleaseParameters) *steading.ChosenImage {
	ref := p.Workspace.Image()
	if ref == "" {
		return nil
	}
	// Check only the last path element, because reference.Parse rejects some image names that an Environment accepts, such as very long
	// ones.
	if last := path.Base(ref); reference.NameRegexp.FindString(last) == last {
		ref += ":latest"
	}
	return &steading.ChosenImage{Ref: ref, Choice: steading.ImageClaim, Reason: imageRequested}
}

func list[T any](all []T, value func(T) any) []any {
	out := make([]any, len(all))
	for i, one := range all {
		out[i] = value(one)
	}
	return out
}

func encoded(data map[string][]byte) map[string]any {
	out := make(map[string]any, len(data))
	for key, value := range data {
		out[key] = base64.StdEncoding.EncodeToString(value)
	}
	return out
}
