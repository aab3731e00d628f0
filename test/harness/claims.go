package harness

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// NoBackups returns the settings with which a Tenant turns off the nightly backups and the last backups.
func NoBackups() *steading.TenantBackup {
	return &steading.TenantBackup{Schedule: steading.NoBackupSchedule, KeepDeleted: steading.NoLastBackup}
}

// Tenant returns a Tenant claim. Without spec.backup, it gets [NoBackups]: another test may add backup storage to the platform, and a
// deletion would then wait for a last backup, which simulated pods never complete.
func Tenant(name string, spec steading.TenantSpec) *steading.Tenant {
	spec.Backup = cmp.Or(spec.Backup, NoBackups())
	return &steading.Tenant{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: name}, Spec: spec}
}

// Environment returns an Environment claim that requests version 1.4.2, with 8 CPU, 20Gi and 40Gi.
func Environment(tenant, name string) *steading.Environment {
	return &steading.Environment{
		ObjectMeta: metav1.ObjectMeta{Namespace: names.TenantNamespace(tenant), Name: name},
		Spec: steading.EnvironmentSpec{
			Type: steading.TypeRuntime, Version: "1.4.2", State: steading.StateRunning,
			Size: steading.MustResources("8", "20Gi", "40Gi"),
		},
	}
}

// PublicByDefault returns a copy of a Tenant's spec that makes URLs public, unless the spec has settings for URLs. A test of the
// platform's default access therefore passes an empty [steading.ExposePolicy].
func PublicByDefault(spec steading.TenantSpec) steading.TenantSpec {
	policy := *cmp.Or(spec.Environments, &steading.EnvironmentPolicy{})
	policy.Expose = cmp.Or(policy.Expose, &steading.ExposePolicy{Access: steading.AccessPublic})
	spec.Environments = &policy
	return spec
}

// NewTenant creates a tenant with [PublicByDefault], and waits until it is ready. The test's cleanup deletes it.
func (s *Suite) NewTenant(t *testing.T, name string, spec steading.TenantSpec) *steading.Tenant {
	t.Helper()
	if spec.DeletionPolicy == "" {
		spec.DeletionPolicy = steading.DeletionDelete
	}
	x := Tenant(name, PublicByDefault(spec))
	s.Create(t, x)
	Eventually(t, "tenant "+name+" ready", func(ctx context.Context) error {
		if err := s.Reload(ctx, x); err != nil {
			return err
		}
		if x.Status.Phase != steading.TenantReady {
			return fmt.Errorf("phase %s, conditions %+v", x.Status.Phase, x.Status.Conditions)
		}
		return nil
	})
	return x
}

// WaitFor reloads an environment until check passes, and returns it.
func (s *Suite) WaitFor(t *testing.T, e *steading.Environment, what string, check func(*steading.Environment) bool) *steading.Environment {
	t.Helper()
	Eventually(t, "environment "+e.Name+" "+what, func(ctx context.Context) error {
		if err := s.Reload(ctx, e); err != nil {
			return err
		}
		if !check(e) {
			return errors.New(Describe(e))
		}
		return nil
	})
	return e
}

// Ready reports whether the environment is ready at its current generation.
func Ready(e *steading.Environment) bool {
	c := e.Status.GetCondition("Ready")
	return c.Status == corev1.ConditionTrue && c.ObservedGeneration == e.Generation
}

// Describe summarizes an environment in one line, for failure messages.
func Describe(e *steading.Environment) string {
	return fmt.Sprintf("phase %s, power %s, version %s, message %q, conditions %+v", e.Status.Phase, e.Status.Power, e.Status.DeployedVersion, e.Status.Message, e.Status.Conditions)
}

// Condition returns an environment's condition of the given type.
func Condition(e *steading.Environment, kind string) (status, reason, message string) {
	for _, c := range e.Status.Conditions {
		if string(c.Type) == kind {
			return string(c.Status), string(c.Reason), c.Message
		}
	}
	return "", "", ""
}
