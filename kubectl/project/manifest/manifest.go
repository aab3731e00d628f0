// Package manifest reads and writes an Environment as a file.
package manifest

import (
	"fmt"
	"io"
	"maps"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/internal/textfile"
	"github.com/steading-dev/steading/internal/yamlstream"
)

var environmentType = metav1.TypeMeta{APIVersion: steading.GroupVersion.String(), Kind: steading.EnvironmentKind}

// A Manifest is an Environment in the form that is stored in git: without the status, empty sections, and metadata that tools have added.
type Manifest struct {
	metav1.TypeMeta `json:",inline"`
	Metadata        metav1.ObjectMeta `json:"metadata"`
	Spec            struct {
		steading.EnvironmentSpec `json:",inline"`
		Docker                   steading.Docker `json:"docker,omitzero"`
		Expose                   steading.Expose `json:"expose,omitzero"`
	} `json:"spec"`
}

// Of returns the manifest of an environment.
func Of(e *steading.Environment) *Manifest {
	e = e.DeepCopy()
	maps.DeleteFunc(e.Annotations, func(key, _ string) bool {
		return strings.HasPrefix(key, "kubectl.kubernetes.io/") || strings.HasPrefix(key, "crossplane.io/") || gitops.IsMark(key)
	})
	maps.DeleteFunc(e.Labels, func(key, _ string) bool { return gitops.IsMark(key) })
	m := &Manifest{TypeMeta: environmentType, Metadata: metav1.ObjectMeta{Namespace: e.Namespace, Name: e.Name, Labels: e.Labels, Annotations: e.Annotations}}
	m.Spec.EnvironmentSpec = e.Spec
	m.Spec.Docker = e.Spec.Docker
	m.Spec.Expose = e.Spec.Expose
	return m
}

// Read returns the only Environment in a stream of YAML documents. It skips other kinds, and rejects unknown fields.
func Read(r io.Reader) (*steading.Environment, error) {
	text, err := io.ReadAll(r)
	if err == nil {
		text, err = textfile.Decode(text)
	}
	if err != nil {
		return nil, err
	}
	e, err := parse(text)
	if err != nil {
		return nil, textfile.ExplainYAML(err, text)
	}
	return e, nil
}

func parse(text []byte) (*steading.Environment, error) {
	var found []*steading.Environment
	documents, err := yamlstream.Documents(text)
	if err != nil {
		return nil, err
	}
	for _, document := range documents {
		var kind metav1.TypeMeta
		if err := yaml.Unmarshal(document, &kind); err != nil {
			return nil, err
		}
		if kind != environmentType {
			continue
		}
		e := &steading.Environment{}
		if err := yaml.UnmarshalStrict(document, e); err != nil {
			return nil, err
		}
		found = append(found, e)
	}
	if len(found) != 1 {
		return nil, fmt.Errorf("the manifest has %d Environments of %s: give exactly one", len(found), steading.GroupVersion)
	}
	return found[0], nil
}
