package install

import (
	"embed"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/internal/yamlstream"
)

// LabelTarget is "true" on the objects that the provider also installs on registered clusters.
const LabelTarget = "steading.dev/target"

//go:embed base/*.yaml
var base embed.FS

// Targets returns the objects that registered clusters need, in creation order: the roles of environments' deployers and owners,
// and the policies that protect Steading's objects. Command guard copies them into the provider.
func Targets() ([]*unstructured.Unstructured, error) {
	entries, err := base.ReadDir("base")
	if err != nil {
		return nil, fmt.Errorf("cannot list the manifests: %w", err)
	}
	var targets []*unstructured.Unstructured
	for _, e := range entries {
		b, err := base.ReadFile("base/" + e.Name())
		if err != nil {
			return nil, fmt.Errorf("cannot read the manifests: %w", err)
		}
		objects, err := yamlstream.Objects(b)
		if err != nil {
			return nil, fmt.Errorf("cannot read manifest %s: %w", e.Name(), err)
		}
		for _, u := range objects {
			if u.GetLabels()[LabelTarget] == "true" {
				targets = append(targets, u)
			}
		}
	}
	return targets, nil
}
