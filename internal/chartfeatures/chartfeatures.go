// Package chartfeatures declares the features of the runtime chart: the version that introduced each feature, and the claims that need it.
//
// The function records a claim's features on its Placement, and admission compares them with the features that the configured chart lists.
package chartfeatures

import (
	"regexp"
	"slices"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/generatedsecrets"
)

// A Feature describes one entry of the annotation steading.dev/supports in the runtime chart's Chart.yaml.
type Feature struct {
	Name runtimev1.ChartFeature
	// Since is the first version of Steading's runtime chart that has the feature.
	Since string
	// Settings names the settings of a claim that need the feature, for messages.
	Settings string
	// usedBy reports whether a claim needs the feature. It is nil if no setting needs the feature.
	usedBy func(steading.EnvironmentSpec) bool
}

// features lists all features, oldest first.
var features = []Feature{
	{
		Name: runtimev1.FeatureWorkspace, Since: "0.2.0", Settings: "spec.runtime, spec.repository and stopAfterIdle",
		// Admission also requires this feature for an idle timeout, which can come from the Tenant.
		usedBy: func(s steading.EnvironmentSpec) bool { return s.Runtime != nil || s.Repository != nil || hasStack(s) },
	},
	{
		Name: runtimev1.FeatureDockerLike, Since: "0.3.0",
		Settings: "the fields setup, ready, init, stopTimeoutSeconds and shmSize of spec.runtime, or a repository over SSH",
		usedBy:   needsDockerLike,
	},
	{
		Name: runtimev1.FeatureServices, Since: "0.3.0", Settings: "spec.services and spec.volumes",
		usedBy: hasStack,
	},
	{
		Name: runtimev1.FeatureWorkloads, Since: "0.4.0",
		Settings: "the fields hostname, extraHosts, spec.runtime.user, spec.runtime.files, spec.runtime.env[].from, spec.services[].setup and spec.services[].extendedResources",
		usedBy:   needsWorkloads,
	},
	{
		Name: runtimev1.FeatureComposeLike, Since: "0.5.0", Settings: "builders and generated secrets",
		usedBy: needsComposeLike,
	},
	{
		Name: runtimev1.FeatureUnsetEnv, Since: "0.6.0", Settings: "spec.services[].unsetEnv",
		usedBy: anyContainer(func(c steading.Container) bool { return len(c.UnsetEnv) > 0 }),
	},
	{
		Name: runtimev1.FeatureRetries, Since: "0.6.0", Settings: "spec.services[].retries",
		usedBy: anyContainer(func(c steading.Container) bool { return c.Retries != nil }),
	},
	{
		Name: runtimev1.FeatureLifecycleHooks, Since: "0.6.0", Settings: "postStart and preStop",
		usedBy: anyContainer(steading.Container.HasLifecycleHooks),
	},
	{
		Name: runtimev1.FeatureUlimits, Since: "0.7.0", Settings: "ulimits",
		usedBy: anyContainer(func(c steading.Container) bool { return len(c.Ulimits) > 0 }),
	},
	{
		Name: runtimev1.FeatureDockerResolver, Since: "0.7.0", Settings: "dockerResolver",
		usedBy: anyContainer(func(c steading.Container) bool { return c.DockerResolver }),
	},
	// These features only select the form of the pods. Every claim also runs without them.
	{Name: runtimev1.FeatureSingleCopy, Since: "0.8.0"},
	{Name: runtimev1.FeatureTrustStores, Since: "0.8.0"},
	{Name: runtimev1.FeatureRevisionKey, Since: "0.10.0"},
}

// UsedBy returns the features that a claim needs, oldest first.
func UsedBy(spec steading.EnvironmentSpec) (used []runtimev1.ChartFeature) {
	for _, f := range features {
		if f.usedBy != nil && f.usedBy(spec) {
			used = append(used, f.Name)
		}
	}
	return used
}

// Describe returns the named feature. During an upgrade, a newer function can request a feature that is not in the table, which gets a
// general description.
func Describe(name runtimev1.ChartFeature) Feature {
	if i := slices.IndexFunc(features, func(f Feature) bool { return f.Name == name }); i >= 0 {
		return features[i]
	}
	return Feature{Name: name, Since: "the version of this release", Settings: "the feature " + string(name)}
}

func anyContainer(uses func(steading.Container) bool) func(steading.EnvironmentSpec) bool {
	return func(spec steading.EnvironmentSpec) bool { return slices.ContainsFunc(spec.Containers(), uses) }
}

func hasStack(spec steading.EnvironmentSpec) bool { return len(spec.Services)+len(spec.Volumes) > 0 }

// plainURL matches the only form of repository URL that runtime charts before 0.3.0 support.
var plainURL = regexp.MustCompile(`^https?://[A-Za-z0-9.-]+(:[0-9]+)?(/[A-Za-z0-9_.~%+-]+)*/[A-Za-z0-9_][A-Za-z0-9_.-]*$`)

func needsDockerLike(spec steading.EnvironmentSpec) bool {
	if r := spec.Runtime; r != nil && (r.Ready != nil || r.Init != nil || r.StopTimeoutSeconds != 0 || r.ShmSize != nil || len(r.Setup) > 0) {
		return true
	}
	r := spec.Repository
	return r != nil && !plainURL.MatchString(r.URL)
}

func needsWorkloads(spec steading.EnvironmentSpec) bool {
	return slices.ContainsFunc(spec.Containers(), runtimev1.NeedsWorkloads) || steading.SyncedVolume(spec.Volumes) != nil
}

// needsComposeLike finds only the generated secrets in the claim itself. The Release checks those in Secrets and ConfigMaps.
func needsComposeLike(spec steading.EnvironmentSpec) bool {
	hasSecrets := func(c steading.Container) bool { return len(generatedsecrets.InContainer(c)) > 0 }
	return spec.Builder != nil || slices.ContainsFunc(spec.Containers(), hasSecrets)
}
