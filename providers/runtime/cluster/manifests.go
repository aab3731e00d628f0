package cluster

import (
	"bytes"
	_ "embed" // The guard's manifests.
	"io"
	"slices"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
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
	var all []*unstructured.Unstructured
	for d := utilyaml.NewYAMLOrJSONDecoder(bytes.NewReader(guardManifests), 4096); ; {
		u := &unstructured.Unstructured{}
		err := d.Decode(&u.Object)
		if errors.Is(err, io.EOF) {
			return all, nil
		}
		if err != nil {
			return nil, errors.Wrap(err, "cannot read the manifests of the admission policies")
		}
		if len(u.Object) > 0 {
			all = append(all, u)
		}
	}
})
