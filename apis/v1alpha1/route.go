package v1alpha1

import "strings"

// RootPath is the path of a Route that applies to the whole host.
const RootPath = "/"

// A Route overrides the service or the access of one host of an environment, or of a path on that host.
type Route struct {
	// Host is the name of an entry of expose.services, without its port.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Host string `json:"host"`

	// Path matches whole segments: /api matches /api and /api/orders, but not /apis. The longest match applies, and the service receives
	// the path unchanged. Default /, which is the whole host.
	// +optional
	// +kubebuilder:default=/
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^/$|^(/[.]?[-A-Za-z0-9_~@][-A-Za-z0-9_~@.]*)+$`
	Path string `json:"path,omitempty"`

	// Service that serves the path, written as in expose.services: api or api:8080. It does not need its own host. Default: the service of
	// the parent path, or else of the host.
	// +optional
	// +kubebuilder:validation:MaxLength=127
	// +kubebuilder:validation:Pattern=`^[a-z]([-a-z0-9]{0,61}[a-z0-9])?(:[a-z0-9][-a-z0-9]*)?$`
	Service string `json:"service,omitempty"`

	// Access overrides spec.expose.access for a whole host. For a path other than /, the only allowed value is Public, such as for a
	// webhook. A Tenant that forbids public URLs also forbids public paths; status.addresses shows the effective access. Default: the
	// host's access, or else spec.expose.access.
	// +optional
	Access Access `json:"access,omitempty"`

	// Wake lets a request start the environment after it was stopped as idle. Default: false if the route sets access to Public. Otherwise
	// the host's setting applies, or else spec.expose.wake.
	// +optional
	Wake *bool `json:"wake,omitempty"`
}

// An Address is the URL and the access of one host of an environment.
type Address struct {
	// Name of the host's entry in expose.services.
	Name string `json:"name"`
	// URL of the host.
	URL string `json:"url"`
	// Access specifies who may open the URL, with the tenant's default and limit applied.
	Access Access `json:"access"`
	// PublicPaths are the paths that require no sign-in, although the host does.
	// +optional
	// +listType=atomic
	PublicPaths []string `json:"publicPaths,omitempty"`
}

// Hosts returns the names of the exposed services, without their ports.
func (x Expose) Hosts() (names []string) {
	for _, entry := range x.Services {
		name, _, _ := strings.Cut(entry, ":")
		names = append(names, name)
	}
	return names
}
