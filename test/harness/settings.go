package harness

import (
	"context"
	"testing"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// Configure edits provider-runtime's settings, until the test is over.
func (s *Suite) Configure(t *testing.T, edit func(*runtimev1.ProviderConfigSpec)) {
	t.Helper()
	s.restoreSettings(t, "runtime")
	c := &runtimev1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
	Change(t, s, c, func(c *runtimev1.ClusterProviderConfig) { edit(&c.Spec) })
}

// Set is like [Change], and reverts the edit when the test ends. It reverts only the fields that it changed, so parallel tests can use it.
func Set[T client.Object](t *testing.T, s *Suite, o T, edit func(T)) {
	t.Helper()
	var before, after client.Object
	Change(t, s, o, func(o T) {
		before = o.DeepCopyObject().(client.Object) //nolint:forcetypeassert // A deep copy has the same type.
		edit(o)
		after = o.DeepCopyObject().(client.Object) //nolint:forcetypeassert // A deep copy has the same type.
	})
	t.Cleanup(func() {
		if err := s.Admin.Patch(context.Background(), before, client.MergeFrom(after)); client.IgnoreNotFound(err) != nil {
			t.Errorf("cannot change %s back: %v", before.GetName(), err)
		}
	})
}

// restoreSettings restores the providers' current settings when the test ends. It skips a provider that has no settings.
func (s *Suite) restoreSettings(t *testing.T, providers ...string) {
	t.Helper()
	for _, provider := range providers {
		c := &unstructured.Unstructured{}
		c.SetAPIVersion(provider + ".steading.dev/v1alpha1")
		c.SetKind(runtimev1.ClusterProviderConfigKind)
		c.SetName(names.DefaultProviderConfig)
		switch err := s.Reload(t.Context(), c); {
		case err == nil:
			spec := c.Object["spec"]
			t.Cleanup(func() {
				if err := s.putSpec(context.Background(), c, spec); client.IgnoreNotFound(err) != nil {
					t.Errorf("cannot put the settings of provider-%s back: %v", provider, err)
				}
			})
		case client.IgnoreNotFound(err) != nil && !meta.IsNoMatchError(err):
			t.Fatalf("cannot read the settings of provider-%s: %v", provider, err)
		}
	}
}

func (s *Suite) putSpec(ctx context.Context, o *unstructured.Unstructured, spec any) error {
	if err := s.Reload(ctx, o); err != nil || equality.Semantic.DeepEqual(o.Object["spec"], spec) {
		return err
	}
	changed := client.MergeFrom(o.DeepCopy())
	o.Object["spec"] = spec
	return s.Admin.Patch(ctx, o, changed)
}
