// Package composetest builds inputs for tests of composers.
package composetest

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// Object converts o to the unstructured form that Crossplane passes to a function.
func Object(t *testing.T, o any) *unstructured.Unstructured {
	t.Helper()
	m, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	if err != nil {
		t.Fatal(err)
	}
	return &unstructured.Unstructured{Object: m}
}

// Composite returns a composite that has the claim's spec and status and is bound to the claim namespace/name.
func Composite(t *testing.T, kind string, claim any, namespace, name string) *unstructured.Unstructured {
	t.Helper()
	u := Object(t, claim)
	u.SetAPIVersion(steading.GroupVersion.String())
	u.SetKind(kind)
	u.SetName(name + "-x7k2p")
	u.SetUID("11111111-2222-3333-4444-555555555555")
	if err := unstructured.SetNestedMap(u.Object, map[string]any{"namespace": namespace, "name": name}, "spec", "claimRef"); err != nil {
		t.Fatal(err)
	}
	return u
}

// Observed returns an input with one observed child: the composer's first output, modified by edit. If edit is nil, the input has no
// children.
func Observed[T any](t *testing.T, composer compose.ComposerFunc, composite *unstructured.Unstructured, child string, edit func(*T)) compose.Input {
	t.Helper()
	in := compose.Input{Composite: composite, Children: map[string]*unstructured.Unstructured{}}
	if edit == nil {
		return in
	}
	first, err := composer(in)
	if err != nil {
		t.Fatal(err)
	}
	o, ok := any(first.Children[child].Object).(*T)
	if !ok {
		t.Fatalf("child %s is a %T", child, first.Children[child].Object)
	}
	edit(o)
	in.Children[child] = Object(t, o)
	return in
}
