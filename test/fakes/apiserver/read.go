package apiserver

import (
	"context"
	"reflect"
	"slices"
	"strings"

	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// Typed objects are copied directly from the tracker, as a cache does. The fake client would encode and decode everything that it reads.

func resourceOf(obj runtime.Object) (schema.GroupVersionResource, schema.GroupVersionKind, error) {
	kind, err := apiutil.GVKForObject(obj, scheme())
	kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	plural, _ := apimeta.UnsafeGuessKindToResource(kind)
	return plural, kind, err
}

func (s *Server) get(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	plural, _, err := resourceOf(obj)
	if err != nil {
		return err
	}
	stored, err := s.tracker.Get(plural, key.Namespace, key.Name)
	if err != nil {
		return err
	}
	if reflect.TypeOf(stored) != reflect.TypeOf(obj) {
		return c.Get(ctx, key, obj, opts...)
	}
	reflect.ValueOf(obj).Elem().Set(reflect.ValueOf(stored).Elem())
	return nil
}

func (s *Server) list(_ context.Context, _ client.WithWatch, l client.ObjectList, opts ...client.ListOption) error {
	options := (&client.ListOptions{LabelSelector: labels.Everything()}).ApplyOptions(opts)
	plural, kind, err := resourceOf(l)
	if err != nil {
		return err
	}
	stored, err := s.tracker.List(plural, kind, options.Namespace)
	if err != nil {
		return err
	}
	var items []client.Object
	err = apimeta.EachListItem(stored, func(item runtime.Object) error {
		if obj, ok := item.(client.Object); ok && options.LabelSelector.Matches(labels.Set(obj.GetLabels())) {
			items = append(items, obj)
		}
		return nil
	})
	if err != nil {
		return err
	}
	slices.SortFunc(items, func(a, b client.Object) int { return strings.Compare(a.GetName(), b.GetName()) })
	sorted := make([]runtime.Object, len(items))
	for i, obj := range items {
		sorted[i] = obj
	}
	return apimeta.SetList(l, sorted)
}
