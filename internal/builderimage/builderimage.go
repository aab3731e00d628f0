// Package builderimage defines how a platform reports that the builders' image does not exist yet. Only the local platform that `make up`
// starts reports this. It compiles BuildKit when the first builder is created, and the plugin waits for it.
package builderimage

import "encoding/json"

// Annotation is set on Tenants until the image exists. Its value is a [Pending] as JSON.
const Annotation = "local.steading.dev/builder-image"

// Pending is the state of an image that does not exist yet.
type Pending struct {
	// Progress is the latest step of building the image. It is empty before the first builder is created.
	Progress string `json:"progress,omitempty"`
	// Error explains why building the image has failed.
	Error string `json:"error,omitempty"`
}

// Of returns the state in a Tenant's annotations, or nil if the image exists.
func Of(annotations map[string]string) *Pending {
	p := &Pending{}
	if json.Unmarshal([]byte(annotations[Annotation]), p) != nil {
		return nil
	}
	return p
}
