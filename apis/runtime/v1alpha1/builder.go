package v1alpha1

// DefaultBuilderImage is the upstream rootless BuildKit image.
const DefaultBuilderImage = "docker.io/moby/buildkit:v0.35.1-rootless"

// A GrantedBuilder contains the operator's settings for a builder's pod.
type GrantedBuilder struct {
	// Image of BuildKit.
	Image string `json:"image"`
	// InsecureRegistries are the registry hosts from which base images are pulled over plain HTTP.
	// +optional
	// +listType=atomic
	InsecureRegistries []string `json:"insecureRegistries,omitempty"`
}

// An ImageRequest looks up one of a builder's images. If digest is set, the provider first pushes that image from the builder.
type ImageRequest struct {
	// Name identifies the image among the builder's images, such as shop-web.
	// +kubebuilder:validation:MaxLength=100
	// +kubebuilder:validation:Pattern=`^[a-z0-9]+(-[a-z0-9]+)*$`
	Name string `json:"name"`
	// Tag of the image.
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9_][A-Za-z0-9._-]*$`
	Tag string `json:"tag"`
	// Digest of the image that the builder has built. If it is absent, nothing is pushed.
	// +optional
	// +kubebuilder:validation:MaxLength=71
	// +kubebuilder:validation:Pattern=`^sha256:[0-9a-f]{64}$`
	Digest string `json:"digest,omitempty"`
}

// A BuiltImage is a builder's image in the tenant's registry.
type BuiltImage struct {
	// Repository that the platform has chosen.
	Repository string `json:"repository"`
	// Digest of the tag in that repository. Absent if the registry does not have the tag.
	// +optional
	Digest string `json:"digest,omitempty"`
}
