package observed

import steading "github.com/steading-dev/steading/apis/v1alpha1"

// builderVersion names a builder's deployment in its status and its usage events.
const builderVersion = "buildkit"

// expandBuilderSpec expands a builder's spec into that of a runtime that exposes nothing. The grant provides its image and its size.
func expandBuilderSpec(spec *steading.EnvironmentSpec) {
	if spec.Builder == nil {
		return
	}
	spec.Version = builderVersion
	spec.Runtime = &steading.Runtime{}
	spec.Expose = steading.Expose{Enabled: new(false)}
}
