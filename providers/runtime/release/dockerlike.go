package release

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/steading-dev/steading/agent/volumes"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/setupplan"
	"github.com/steading-dev/steading/providers/runtime/charts"
	"github.com/steading-dev/steading/providers/runtime/imagefacts"
	"github.com/steading-dev/steading/providers/runtime/oci"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

// dockerLike returns the values that make an image behave as under docker. It returns none for a chart that lacks the feature, since
// its schema would refuse them.
func (e *external) dockerLike(ctx context.Context, p v1alpha1.ReleaseParameters, chart func() ([]byte, error)) (map[string]any, error) {
	if p.Workspace == nil || p.Workspace.Runtime == nil {
		return map[string]any{}, nil
	}
	archive, err := chart()
	if err != nil {
		return nil, err
	}
	features, err := charts.Features(archive)
	if err != nil || !slices.Contains(features, v1alpha1.FeatureDockerLike) {
		return map[string]any{}, err
	}
	facts, err := e.facts(ctx, p)
	if r := *p.Workspace.Runtime; err == nil && len(r.Setup) > 0 && len(facts.CommandOf(r)) == 0 && p.Power != steading.PowerStopped {
		err = fmt.Errorf("spec.runtime.setup runs before the image's command, and the registry did not tell that of %s: "+
			"check the image's name, or set spec.runtime.command", r.Image)
	}
	return map[string]any{"workspace": dockerLikeValues(*p.Workspace.Runtime, facts)}, err
}

// facts gathers what is known of the claim's image. A stop asks no registry.
func (e *external) facts(ctx context.Context, p v1alpha1.ReleaseParameters) (imagefacts.Facts, error) {
	image := claimedImage(p)
	if image == nil {
		return imagefacts.Facts{}, nil
	}
	w, err := rollout.Read(ctx, e.client, p, p.Power)
	if err != nil {
		return imagefacts.Facts{}, err
	}
	facts := w.Facts()
	if facts.Image != image.Ref {
		facts = imagefacts.Facts{Image: image.Ref}
	}
	if p.Power != steading.PowerStopped {
		facts = e.source.facts(ctx, p, facts)
	}
	return facts, facts.Check()
}

// facts asks with the tenant's credential alone, as the kubelet does.
func (r registries) facts(ctx context.Context, p v1alpha1.ReleaseParameters, known imagefacts.Facts) imagefacts.Facts {
	if r.images == nil {
		return known
	}
	credentials, err := r.credentials(ctx, cmp.Or(p.Registry, &steading.Registry{}).PullSecretRef)
	if err != nil {
		return known
	}
	return r.images.Update(ctx, oci.Client{Credentials: credentials, Insecure: r.config.InsecureRegistries}, known)
}

func dockerLikeValues(r steading.Runtime, facts imagefacts.Facts) map[string]any {
	home := cmp.Or(cmp.Or(r.Home, &steading.HomeVolume{}).Path, volumes.DefaultHome)
	v := map[string]any{
		"init":    string(facts.InitFor(r)),
		"volumes": list(facts.Volumes, func(path string) any { return map[string]any{"path": path, "folder": volumes.Folder(home, path)} }),
	}
	if facts.Image != "" {
		v["imageFacts"] = facts.String()
	}
	if command := facts.CommandOf(r); len(r.Setup) > 0 && len(command) > 0 {
		v["setup"] = map[string]any{"plan": setupplan.Encode(home, r.Setup), "command": list(command, func(s string) any { return s })}
		if facts.InitFor(r) == imagefacts.Pause { // The steps have to be the first process.
			v["init"] = string(imagefacts.Agent)
		}
	}
	if check := r.Check(); check != nil {
		v["ready"] = map[string]any{"port": check.Port, "path": check.Path, "command": list(check.Command, func(s string) any { return s })}
	}
	if r.StopTimeoutSeconds > 0 {
		v["stopTimeoutSeconds"] = r.StopTimeoutSeconds
	}
	if r.ShmSize != nil {
		v["shmSize"] = r.ShmSize.String()
	}
	return v
}
