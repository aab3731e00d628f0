// Package apirequest describes API requests for table tests. The client that runs a request determines the user, and whether the request
// is a dry run.
package apirequest

import (
	"context"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// A Deed is a request to attempt.
type Deed = func(context.Context, client.Client) error

// Create returns a request that creates an object from YAML.
func Create(manifest string) Deed {
	return func(ctx context.Context, c client.Client) error {
		o, err := parse(manifest)
		if err != nil {
			return err
		}
		return c.Create(ctx, o)
	}
}

// Apply returns a request that applies an object from YAML and forces field ownership, as provider-runtime does.
func Apply(manifest string) Deed {
	return func(ctx context.Context, c client.Client) error {
		o, err := parse(manifest)
		if err != nil {
			return err
		}
		return c.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("test"), client.ForceOwnership)
	}
}

// Change returns a request that applies a YAML merge patch to the object "Kind.group/version namespace/name".
func Change(id, patch string) Deed {
	return func(ctx context.Context, c client.Client) error {
		b, err := yaml.YAMLToJSON([]byte(patch))
		if err != nil {
			return err
		}
		return c.Patch(ctx, Object(id), client.RawPatch(types.MergePatchType, b))
	}
}

// ChangeStatus is like Change, for the status subresource.
func ChangeStatus(id, patch string) Deed {
	return func(ctx context.Context, c client.Client) error {
		b, err := yaml.YAMLToJSON([]byte(patch))
		if err != nil {
			return err
		}
		return c.Status().Patch(ctx, Object(id), client.RawPatch(types.MergePatchType, b))
	}
}

// Replace returns a request that reads, edits and updates an object, as kubectl replace and typed clients do.
func Replace(id string, edit func(*unstructured.Unstructured)) Deed {
	return func(ctx context.Context, c client.Client) error {
		o := Object(id)
		if err := c.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
			return err
		}
		edit(o)
		return c.Update(ctx, o)
	}
}

// Remove returns a request that deletes an object.
func Remove(id string) Deed {
	return func(ctx context.Context, c client.Client) error { return c.Delete(ctx, Object(id)) }
}

// Read returns a request that gets an object. NotFound counts as success, because the request was allowed.
func Read(id string) Deed {
	return func(ctx context.Context, c client.Client) error {
		o := Object(id)
		return client.IgnoreNotFound(c.Get(ctx, client.ObjectKeyFromObject(o), o))
	}
}

// List returns a request that lists objects. The id is "Kind.group/version namespace/" for one namespace, or "Kind.group/version /" for all
// namespaces.
func List(id string) Deed {
	return func(ctx context.Context, c client.Client) error {
		o := Object(id)
		l := &unstructured.UnstructuredList{}
		l.SetGroupVersionKind(o.GroupVersionKind())
		return c.List(ctx, l, client.InNamespace(o.GetNamespace()))
	}
}

// Token returns a request for a token of the ServiceAccount "namespace/name".
func Token(id string) Deed {
	return func(ctx context.Context, c client.Client) error {
		namespace, name, _ := strings.Cut(id, "/")
		sa := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
		return c.SubResource("token").Create(ctx, sa, &authenticationv1.TokenRequest{})
	}
}

// Object returns an empty object for "Kind.group/version namespace/name", or "Kind.group/version name" if it is cluster-scoped.
func Object(id string) *unstructured.Unstructured {
	kind, key, _ := strings.Cut(id, " ")
	namespace, name, namespaced := strings.Cut(key, "/")
	if !namespaced {
		namespace, name = "", namespace
	}
	o := &unstructured.Unstructured{}
	kind, apiVersion, _ := strings.Cut(kind, ".")
	o.SetKind(kind)
	o.SetAPIVersion(apiVersion)
	o.SetNamespace(namespace)
	o.SetName(name)
	return o
}

func parse(manifest string) (*unstructured.Unstructured, error) {
	o := &unstructured.Unstructured{}
	return o, yaml.Unmarshal([]byte(manifest), &o.Object)
}
