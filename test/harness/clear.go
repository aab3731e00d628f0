package harness

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Clear deletes all claims and waits until the tenants and the environments' namespaces are gone.
// It is for tests that inspect a whole platform.
func (s *Suite) Clear(t *testing.T) {
	t.Helper()
	Eventually(t, "no tenant is left", func(ctx context.Context) error {
		tenants := &steading.TenantList{}
		if err := s.Admin.List(ctx, tenants); err != nil || len(tenants.Items) == 0 {
			return err
		}
		var left []error
		for i := range tenants.Items {
			x := &tenants.Items[i]
			left = append(left, fmt.Errorf("tenant %s is %s: %s", x.Name, x.Status.Phase, x.Status.GetCondition(steading.ConditionDeletionBlocked).Message))
			if x.DeletionTimestamp != nil {
				continue
			}
			// Delete the tenant's claims explicitly, because a tenant with the deletion policy Retain would wait for them.
			for _, kind := range []client.Object{&steading.Environment{}, &steading.RunnerPool{}, &steading.Context{}} {
				if err := s.Admin.DeleteAllOf(ctx, kind, client.InNamespace(names.TenantNamespace(x.Name))); err != nil {
					return err
				}
			}
			left = append(left, s.Admin.Delete(ctx, x))
		}
		return errors.Join(left...)
	})
	awaitTerminatingNamespaces(t, s.Plane.Config(), names.LabelEnvironment)
}
