package cluster

import (
	_ "embed" // The guard's manifests.
	"slices"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/internal/yamlstream"
)

// guardManifests are the parts of cluster/install that registered clusters need too: the deployer and owner roles, and the admission
// policies that protect Steading's objects.
//
//go:embed zz_generated_guard.yaml
var guardManifests []byte

// manifests returns the roles and policies in creation order. Callers must copy an object before changing it.
func manifests() ([]*unstructured.Unstructured, error) {
	all, err := parsed()
	return slices.Clone(all), err
}

var parsed = sync.OnceValues(func() ([]*unstructured.Unstructured, error) {
	all, err := yamlstream.Objects(guardManifests)
	return all, errors.Wrap(err, "cannot read the manifests of the admission policies")
})
