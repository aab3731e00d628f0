//go:build node

package upgrade

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/harness"
)

// uninstallAsDocumented follows docs/reference/installation.md, with tenants of both deletion policies, and expects none of our objects to
// remain. This shows that this version removes the release's finalizers, and finds everything that the release created.
func uninstallAsDocumented(t *testing.T) {
	web, dev := suite.CompositeUID(t, "globex", "web"), suite.CompositeUID(t, "acme", "dev")
	turnOffBackups(t)
	setDeletionPolicy(t, "acme", steading.DeletionDelete)
	setDeletionPolicy(t, "globex", steading.DeletionRetain)
	reader := harness.Reader{Top: thisTree, Kubectl: suite.Kubectl(), Kubeconfig: suite.Plane.Kubeconfig()}
	commands := harness.Documented(t, filepath.Join(reader.Top, "docs", "reference", "installation.md"), "## Uninstalling by hand")
	commands = slices.DeleteFunc(commands, func(c string) bool { return strings.Contains(c, " -k ") })

	// An object that is deleted while still in use reports what it is waiting for.
	reader.Run(t,
		"kubectl delete tenants.steading.dev --all --namespace steading-system --wait=false",
		"kubectl delete clusterproviderconfigs.runtime.steading.dev,clusterproviderconfigs.forgejo.steading.dev --all --wait=false",
	)
	harness.Eventually(t, "a tenant that is to be kept says what it waits for", func(ctx context.Context) error {
		kept := harness.Tenant("globex", steading.TenantSpec{})
		if err := phaseIs(ctx, kept, steading.TenantDeletionBlocked); err != nil {
			return err
		}
		return says(kept.Status.GetCondition(steading.ConditionDeletionBlocked), "Environment ")
	})
	harness.Eventually(t, "a config that is in use says so", func(ctx context.Context) error {
		config := &runtimev1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
		if err := suite.Reload(ctx, config); err != nil {
			return err
		}
		return says(config.GetCondition("Terminating"), "until the managed resources that name it are gone")
	})
	harness.Eventually(t, "the other tenant deletes its claims", func(ctx context.Context) error {
		e := harness.Environment("acme", "dev")
		if err := suite.Reload(ctx, e); err != nil || e.DeletionTimestamp != nil {
			return client.IgnoreNotFound(err)
		}
		return errors.New(harness.Describe(e))
	})

	reader.Run(t, commands...)
	if fromPrevious() { // The login service runs locally, so Helm has not installed its RBAC objects.
		must(t, suite.Plane.Supervisor.Stop(platform.LoginAccount))
		reader.Run(t, "kubectl delete --filename cluster/install/login --ignore-not-found")
	}
	// The operator created these two objects, so uninstalling does not remove them.
	suite.Delete(t, &networkingv1.IngressClass{ObjectMeta: metav1.ObjectMeta{Name: "steading-local"}})
	suite.Delete(t, jobNamespace())
	harness.WantNothingOfOurs(t, suite.Plane.Config(), "globex-", "acme-", teamTenant, web)
	harness.WantNothingOwned(t, suite.Edge.Config(), dev)
	if volumes := list(t, suite.Admin, &corev1.PersistentVolumeList{}).Items; len(volumes) > 0 {
		t.Errorf("%d volumes are left", len(volumes))
	}
}

// turnOffBackups turns off the last backups of all tenants, because the edge cluster's simulated pods cannot take any.
func turnOffBackups(t *testing.T) {
	t.Helper()
	suite.WaitFor(t, harness.Environment("globex", "web"), "with the default last backup", func(e *steading.Environment) bool { return e.Status.KeepDeleted == "30d" })
	for _, tenant := range list(t, suite.Admin, &steading.TenantList{}).Items {
		harness.Change(t, &suite, &tenant, func(x *steading.Tenant) { x.Spec.Backup = harness.NoBackups() })
	}
	harness.Eventually(t, "no environment gets a last backup", func(context.Context) error {
		for _, e := range list(t, suite.Admin, &steading.EnvironmentList{}).Items {
			if e.Status.KeepDeleted != "" {
				return errors.New(e.Name + " still has status.keepDeleted")
			}
		}
		return nil
	})
}

// setDeletionPolicy waits until the policy has reached the provider.
func setDeletionPolicy(t *testing.T, tenant string, policy steading.DeletionPolicy) {
	t.Helper()
	harness.Change(t, &suite, harness.Tenant(tenant, steading.TenantSpec{}), func(x *steading.Tenant) { x.Spec.DeletionPolicy = policy })
	harness.Eventually(t, "the Home of "+tenant+" has the deletion policy", func(context.Context) error {
		homes := list(t, suite.Admin, &runtimev1.HomeList{}, client.MatchingLabels{names.LabelTenant: tenant}).Items
		if len(homes) != 1 || homes[0].Spec.ForProvider.Settings.DeletionPolicy != policy {
			return fmt.Errorf("the Homes are %+v", homes)
		}
		return nil
	})
}

// says returns an error unless a condition's message contains the word.
func says(c xpv2.Condition, word string) error {
	if !strings.Contains(c.Message, word) {
		return fmt.Errorf("the condition is %+v", c)
	}
	return nil
}
