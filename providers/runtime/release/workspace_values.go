package release

import (
	"cmp"
	"encoding/base64"
	"path"
	"slices"

	"github.com/distribution/reference"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// workspaceValues are the runtime chart's values for a workspace, none without one.
func workspaceValues(w *v1alpha1.Workspace, s settings) map[string]any {
	if w == nil {
		return nil
	}
	r, repository := cmp.Or(w.Runtime, &steading.Runtime{}), cmp.Or(w.Repository, &steading.Repository{})
	if w.GetStack().Alone { // What stands in for the runtime only keeps the clone.
		r = &steading.Runtime{Image: noImage, Command: []string{agent.Program, service.RestCommand}}
	}
	return map[string]any{
		"home":    map[string]any{"size": w.Share.Storage.String()},
		"runtime": map[string]any{"resources": resourcesOf(w.Share)},
		"workspace": map[string]any{
			"enabled":    true,
			"ordinary":   r.Image != "",
			"command":    list(r.Command, func(s string) any { return s }),
			"args":       list(r.Args, func(s string) any { return s }),
			"workingDir": r.WorkingDir,
			"homePath":   cmp.Or(r.Home, &steading.HomeVolume{}).Path,
			"env":        list(r.Env, func(v steading.Variable) any { return map[string]any{"name": v.Name, "value": v.Value} }),
			"ports": list(r.Ports, func(p steading.Port) any {
				return map[string]any{"name": p.Name, "port": p.Port, "exposed": slices.Contains(w.Exposed, p.Name)}
			}),
			"repository":       map[string]any{"url": repository.URL, "ref": repository.Ref},
			"variables":        encoded(s.variables),
			"variablesVersion": s.version.variables(),
			"credential":       encoded(s.credential),
		},
	}
}

// resourcesOf returns limits equal to the share. Requests are a quarter of that, capped at the default image's.
func resourcesOf(share steading.Resources) map[string]any {
	return map[string]any{
		"limits": map[string]any{"cpu": share.CPU.String(), "memory": share.Memory.String()},
		"requests": map[string]any{
			"cpu":    resource.NewMilliQuantity(min(share.CPU.MilliValue()/4, 250), resource.DecimalSI).String(),
			"memory": resource.NewQuantity(min(share.Memory.Value()/4, 1<<30), resource.BinarySI).String(),
		},
	}
}

// claimedImage is the image that the claim names, with a tag or digest. Nil: it names none.
func claimedImage(p v1alpha1.ReleaseParameters) *steading.ChosenImage {
	ref := p.Workspace.Image()
	if ref == "" {
		return nil
	}
	// reference.Parse rejects some names that a claim accepts, such as very long ones. The last element of each matches.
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
