package compose

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
)

// A Composer computes the desired state of one kind of composite. It is pure: the same Input gives the same Output.
type Composer interface {
	// Compose returns the desired state. An error becomes a fatal result, and Crossplane changes nothing.
	Compose(in Input) (Output, error)
}

// ComposerFunc adapts a function to the Composer interface.
type ComposerFunc func(in Input) (Output, error)

// Compose calls f.
func (f ComposerFunc) Compose(in Input) (Output, error) { return f(in) }

// Input is the observed state.
type Input struct {
	Composite *unstructured.Unstructured
	// Children are the existing composed resources, by composition resource name.
	Children map[string]*unstructured.Unstructured
}

// DecodeComposite decodes the composite into a typed claim. Fields that the type does not declare, including Crossplane's own, are dropped.
func DecodeComposite[T any](in Input) (*T, error) {
	out := new(T)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(in.Composite.Object, out); err != nil {
		return nil, fmt.Errorf("cannot read composite %s %q: %w", in.Composite.GetKind(), in.Composite.GetName(), err)
	}
	return out, nil
}

// DecodeChild decodes an observed child into its type. It returns nil if there is no such child.
func DecodeChild[T any](in Input, name string) (*T, error) {
	u, ok := in.Children[name]
	if !ok {
		return nil, nil //nolint:nilnil // Nil means not found.
	}
	out := new(T)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, out); err != nil {
		return nil, fmt.Errorf("cannot read composed %s %q: %w", u.GetKind(), u.GetName(), err)
	}
	return out, nil
}
