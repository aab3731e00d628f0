package bundle

import (
	"crypto/sha256"
	"fmt"
	"slices"
)

// An Object describes a Secret or ConfigMap in a bundle, so that retention can compare bundles without decrypting their data.
type Object struct {
	// Name is the object's kind and name, such as "Secret app-key".
	Name string `json:"name"`
	// Keys holds a short digest of the name of each key. Nothing is derived from the values, because a digest can reveal a weak password.
	Keys []string `json:"keys,omitempty"`
}

// NewObject describes an object that has the given keys.
func NewObject(name string, keys []string) Object {
	o := Object{Name: name}
	for _, key := range keys {
		o.Keys = append(o.Keys, fmt.Sprintf("%.4x", sha256.Sum256([]byte(key))))
	}
	slices.Sort(o.Keys)
	return o
}
