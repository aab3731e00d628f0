package render

import (
	"bytes"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/internal/yamlstream"
)

// Objects parses a manifest and flattens its Lists. It enforces no limits, so outside the renderer's child process it must be used only for
// manifests that the provider has written, or that [Renderer.CheckManifest] has accepted.
func Objects(manifest []byte) ([]*unstructured.Unstructured, error) {
	var objs []*unstructured.Unstructured
	docs, err := yamlstream.Documents(manifest)
	if err != nil {
		return nil, err
	}
	for _, doc := range docs {
		raw, err := yaml.YAMLToJSON(doc)
		if err != nil {
			return nil, err
		}
		if bytes.Equal(bytes.TrimSpace(raw), []byte("null")) {
			continue
		}
		obj := &unstructured.Unstructured{}
		if err := obj.UnmarshalJSON(raw); err != nil {
			return nil, err
		}
		if objs, err = flattened(objs, obj); err != nil {
			return nil, err
		}
	}
	return objs, nil
}

// flattened appends an object, or the items of a List.
func flattened(to []*unstructured.Unstructured, obj *unstructured.Unstructured) ([]*unstructured.Unstructured, error) {
	if !obj.IsList() {
		return append(to, obj), nil
	}
	err := obj.EachListItem(func(item runtime.Object) error {
		u, ok := item.(*unstructured.Unstructured)
		if !ok {
			return fmt.Errorf("%s %q contains items that are not objects", obj.GetKind(), obj.GetName())
		}
		var err error
		to, err = flattened(to, u)
		return err
	})
	return to, err
}

// A sizeBudget estimates the YAML size of objects, including indentation, against a budget.
type sizeBudget struct {
	left int
	// tooDeep means that maxDepth was exceeded.
	tooDeep bool
}

// weigh subtracts a value's size from the budget, and reports whether its size and depth fit.
func (s *sizeBudget) weigh(v any, depth int) bool {
	if depth > maxDepth {
		s.tooDeep = true
		return false
	}
	s.left -= 2*depth + 8
	switch v := v.(type) {
	case map[string]any:
		for k, inner := range v {
			if s.left -= len(k); !s.weigh(inner, depth+1) {
				return false
			}
		}
	case []any:
		for _, inner := range v {
			if !s.weigh(inner, depth+1) {
				return false
			}
		}
	case string:
		s.left -= len(v) + 2*depth*strings.Count(v, "\n")
	}
	return s.left >= 0
}
