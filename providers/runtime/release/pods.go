package release

import (
	"context"
	"maps"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
	"github.com/steading-dev/steading/providers/runtime/charts"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/imagemounts"
	"github.com/steading-dev/steading/providers/runtime/legacychart"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
	"github.com/steading-dev/steading/providers/runtime/trustbundle"
)

// podValues returns the values from which the chart creates the pods.
func (e *external) podValues(ctx context.Context, p v1alpha1.ReleaseParameters, image string, archive []byte) (map[string]any, error) {
	features, err := charts.Features(archive)
	if err != nil {
		return nil, &helm.RefusedError{Err: err}
	}
	if p.Power != steading.PowerStopped && hasWritableMounts(p.Workspace) && !slices.Contains(features, v1alpha1.FeatureWritableMounts) {
		return nil, unusable("writable bind mounts without sync need runtime chart 0.11.0 or later: " +
			"ask the operator to raise runtimeChart.version of the ClusterProviderConfig, and then stop and start the environment")
	}
	in, err := e.podInput(ctx, p, image)
	if err != nil {
		return nil, err
	}
	in.Chart, err = charts.ForPods(archive, e.agentImage)
	if err != nil {
		return nil, err
	}
	in.Site, err = e.prepareSite(ctx, p)
	if err != nil {
		return nil, err
	}
	in.ImageVolumes = sync.OnceValue(func() bool { return e.runsImageVolumes(ctx, p, in.Chart) })
	var own []byte
	if p.Values != nil {
		own = p.Values.Raw
	}
	return legacychart.Values(in, features, own)
}

// runsImageVolumes reports whether the environment's pods can mount the agent's image.
func (e *external) runsImageVolumes(ctx context.Context, p v1alpha1.ReleaseParameters, chart stackpods.Chart) bool {
	trial := chart.ImageVolumeTrial()
	deployer, err := e.cluster.deployer(ctx, p)
	if err != nil || class.Pod(p.Class, &trial) != nil {
		return false
	}
	return imagemounts.Cluster{Provider: e.client, Deployer: deployer, Namespace: p.Namespace}.Runs(ctx, trial)
}

func hasWritableMounts(w *v1alpha1.Workspace) bool {
	return slices.ContainsFunc(w.Containers(), func(c steading.Container) bool { return slices.Contains(c.MountedVolumes(), names.MountsVolume) })
}

// prepareSite returns the site settings, and creates the CA bundle that the pods mount, if one is configured.
func (e *external) prepareSite(ctx context.Context, p v1alpha1.ReleaseParameters) (stackpods.Site, error) {
	site := e.site
	site.RuntimeVariables = slices.Collect(maps.Keys(e.settings.variables))
	if site.Outbound.CABundle == "" {
		return site, nil
	}
	deployer, err := e.cluster.deployer(ctx, p)
	if err != nil {
		return site, err
	}
	return site, trustbundle.Provide(ctx, deployer, p.Namespace, site.Outbound)
}

func (e *external) podInput(ctx context.Context, p v1alpha1.ReleaseParameters, image string) (stackpods.Input, error) {
	in := stackpods.Input{
		Tenant: p.Identity.Tenant, Environment: p.Identity.Environment, Namespace: p.Namespace, Version: p.Version, Workspace: p.Workspace,
		Image: image, Stopped: p.Power == steading.PowerStopped, StartsEarly: e.startsEarly(p), Docker: p.Docker,
		Settings: e.settings.containers, Generated: e.settings.generated, Credential: len(e.settings.credential) > 0, Claims: e.claims,
	}
	if p.Restarts != nil {
		in.Restarts = *p.Restarts
	}
	if p.Registry != nil && p.Registry.PullSecretRef != nil {
		in.PullSecrets = []corev1.LocalObjectReference{{Name: names.PullSecret}}
	}
	if p.Addresses != nil {
		in.Addresses = *p.Addresses
	}
	if len(e.settings.variables) > 0 {
		in.VariablesVersion = e.settings.version.variables()
	}
	if p.Workspace == nil {
		return in, nil
	}
	w, err := rollout.ReadContainers(ctx, e.client, p)
	if err != nil {
		return in, err
	}
	in.Starts = map[string]skipinit.State{}
	in.Renewals = map[string]string{}
	for _, c := range p.Workspace.Containers() {
		in.Starts[c.Name] = w.StartOf(c, e.claims)
		in.Renewals[c.Name] = w.RenewalOf(rollout.ServiceOf(c))
	}
	in.Facts = e.facts(ctx, p, w)
	return in, nil
}

// facts collects the imageconfig.Facts of the containers' images concurrently. If the environment is being stopped, it queries the registry
// only about new images whose containers a restore may start.
func (e *external) facts(ctx context.Context, p v1alpha1.ReleaseParameters, w rollout.Workloads) map[string]imageconfig.Facts {
	containers := slices.DeleteFunc(p.Workspace.Containers(), func(c steading.Container) bool { return c.Image == "" })
	found := make([]imageconfig.Facts, len(containers))
	var asking sync.WaitGroup
	for i, c := range containers {
		image := c.Image
		if c.IsRuntime() {
			image = claimedImage(p).Ref
		}
		known := w.FactsOf(rollout.ServiceOf(c))
		isNew := known.Image != image
		if isNew {
			known = imageconfig.Facts{Image: image}
		}
		found[i] = known
		if p.Power != steading.PowerStopped || isNew && restoreMayStart(c) {
			asking.Go(func() { found[i] = e.source.facts(ctx, p, known) })
		}
	}
	asking.Wait()
	all := map[string]imageconfig.Facts{}
	for i, c := range containers {
		all[c.Name] = found[i]
	}
	return all
}

// restoreMayStart reports whether a backup or a restore may start the container while the environment is stopped, to access a data store or
// to run a hook.
func restoreMayStart(c steading.Container) bool {
	return !c.IsRuntime() || len(c.Stores) > 0 || c.Hooks != nil
}

// quickPods returns the pod template annotation of each service whose pod is running after a quick start, keyed by service name. A rollback
// to the same template does not restart these pods.
func (e *external) quickPods(ctx context.Context, p v1alpha1.ReleaseParameters) (map[string]string, error) {
	all := map[string]string{}
	if p.Workspace == nil {
		return all, nil
	}
	w, err := rollout.ReadContainers(ctx, e.client, p)
	for _, c := range p.Workspace.Containers() {
		if s := w.StartOf(c, nil); s.Quick && s.Running != "" {
			all[rollout.ServiceOf(c)] = s.Running
		}
	}
	return all, err
}
