package helm

import (
	"bytes"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// A manifest is the YAML to install. As Helm's post-renderer it replaces Helm's own output, because package render has already
// rendered the chart.
type manifest []byte

// Run returns the manifest, ignoring Helm's rendered output.
func (m manifest) Run(*bytes.Buffer) (*bytes.Buffer, error) {
	return bytes.NewBuffer(bytes.Clone(m)), nil
}

func manifestOf(objs []*unstructured.Unstructured) (manifest, error) {
	out := &bytes.Buffer{}
	for _, obj := range objs {
		raw, err := yaml.Marshal(obj.Object)
		if err != nil {
			return nil, errors.Wrapf(err, "cannot write %s", describe(obj))
		}
		out.WriteString("---\n")
		out.Write(raw)
	}
	return out.Bytes(), nil
}

func describe(obj *unstructured.Unstructured) string {
	return fmt.Sprintf("%s %q", obj.GetKind(), obj.GetName())
}
