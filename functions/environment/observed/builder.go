package observed

import steading "github.com/steading-dev/steading/apis/v1alpha1"

// builderVersion names a builder's deployment in its status and its usage events.
const builderVersion = "buildkit"

// spellOutBuilder gives a builder the spec of a runtime without an address. Its image and its size come with the grant.
func spellOutBuilder(spec *steading.EnvironmentSpec) {
	if spec.Builder == nil {
		return
	}
	spec.Version = builderVersion
	spec.Runtime = &steading.Runtime{}
	spec.Expose = steading.Expose{Enabled: new(false)}
}
