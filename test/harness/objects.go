package harness

import (
	"context"
	"fmt"
	"reflect"
	"testing"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Create creates objects, and deletes them when the test ends, unless the test called [Keep].
func (s *Suite) Create(t *testing.T, objects ...client.Object) {
	t.Helper()
	for _, o := range objects {
		if err := s.Admin.Create(t.Context(), o); err != nil {
			t.Fatalf("cannot create %T %s: %v", o, o.GetName(), err)
		}
		if !keeps(t.Name(), o) {
			t.Cleanup(func() { _ = s.Admin.Delete(context.Background(), o) })
		}
	}
}

// Delete deletes an object, which may already be gone.
func (s *Suite) Delete(t *testing.T, o client.Object) {
	t.Helper()
	if err := s.Admin.Delete(t.Context(), o); client.IgnoreNotFound(err) != nil {
		t.Fatalf("cannot delete %T %s: %v", o, o.GetName(), err)
	}
}

// WantGone waits until an object is gone.
func (s *Suite) WantGone(t *testing.T, o client.Object) {
	t.Helper()
	Eventually(t, fmt.Sprintf("%T %s gone", o, o.GetName()), func(ctx context.Context) error {
		err := s.Admin.Get(ctx, client.ObjectKeyFromObject(o), o)
		if kerrors.IsNotFound(err) {
			return nil
		}
		if err != nil {
			return err
		}
		if e, ok := o.(*steading.Environment); ok {
			return fmt.Errorf("it is still there, %s", Describe(e))
		}
		return fmt.Errorf("it is still there, finalizers %v", o.GetFinalizers())
	})
}

// Reload clears an object and reads it again. Decoding over the old value would keep fields that were removed.
func (s *Suite) Reload(ctx context.Context, o client.Object) error {
	key, kind := client.ObjectKeyFromObject(o), o.GetObjectKind().GroupVersionKind()
	reflect.ValueOf(o).Elem().SetZero()
	o.GetObjectKind().SetGroupVersionKind(kind) // An unstructured object needs its kind to be read.
	o.SetNamespace(key.Namespace)
	o.SetName(key.Name)
	return s.Admin.Get(ctx, key, o)
}

// Get reloads an object, and returns it.
func Get[T client.Object](t *testing.T, s *Suite, o T) T {
	t.Helper()
	if err := s.Reload(t.Context(), o); err != nil {
		t.Fatalf("cannot get %T %s: %v", o, o.GetName(), err)
	}
	return o
}

// Change edits an object and retries until the API server accepts it. It sends a patch, because an update would drop the fields that our
// types do not have, such as a claim's reference to its composite.
func Change[T client.Object](t *testing.T, s *Suite, o T, edit func(T)) {
	t.Helper()
	Eventually(t, "change "+o.GetName(), func(ctx context.Context) error {
		if err := s.Reload(ctx, o); err != nil {
			return err
		}
		before := o.DeepCopyObject().(client.Object) //nolint:forcetypeassert // A deep copy has the same type.
		edit(o)
		return s.Admin.Patch(ctx, o, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	})
}
