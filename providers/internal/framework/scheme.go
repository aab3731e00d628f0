package framework

import (
	"context"
	"reflect"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// empty returns a new object of the pointer type T.
func empty[T client.Object]() T {
	obj, _ := reflect.TypeAssert[T](reflect.New(reflect.TypeFor[T]().Elem()))
	return obj
}

// kindOf returns an object's kind. It panics if the type is missing from the provider's scheme, which is a programming error.
func kindOf(c client.Client, obj client.Object) schema.GroupVersionKind {
	return resource.MustGetKind(obj, c.Scheme())
}

// create returns a new object of a kind. It panics like kindOf.
func create[T any](c client.Client, kind schema.GroupVersionKind) T {
	return resource.MustCreateObject(kind, c.Scheme()).(T) //nolint:forcetypeassert // A wrong type is a programming error.
}

// list returns the objects of a kind that are a T.
func list[T client.Object](ctx context.Context, c client.Client, kind schema.GroupVersionKind, opts ...client.ListOption) (all []T, _ error) {
	l := create[client.ObjectList](c, kind.GroupVersion().WithKind(kind.Kind+"List"))
	if err := c.List(ctx, l, opts...); err != nil {
		return nil, errors.Wrapf(err, "cannot list the kind %s", kind.Kind)
	}
	items, err := apimeta.ExtractList(l)
	for _, item := range items {
		if obj, ok := item.(T); ok {
			all = append(all, obj)
		}
	}
	return all, err
}
