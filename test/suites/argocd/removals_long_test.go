//go:build long

package argocd

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// removesClaim adds an environment and removes it again. While its deletion is blocked, and until it is completely gone, Argo CD must show
// the claim as pending, and the Application as neither in sync nor healthy.
func removesClaim(t *testing.T, w *world) {
	const folder = "tenants/globex/dev/"
	stage := w.platform.read(t, folder+"kustomization.yaml")
	w.platform.write(t, folder+"second.yaml", strings.Replace(w.platform.read(t, "tenants/globex/environment/environment.yaml"), "name: web", "name: second", 1))
	w.platform.edit(t, folder+"kustomization.yaml", "- ../environment\n", "- ../environment\n- second.yaml\n")
	revision := w.push(t, "One more")
	w.wait(t, "globex-dev", "has one more", func(a application) bool { return a.settled(revision) })

	pin := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "globex-second-dev", Name: "pin", Finalizers: []string{"example.com/pin"}}}
	if err := w.admin.Create(t.Context(), pin); err != nil {
		t.Fatal(err)
	}
	w.platform.write(t, folder+"kustomization.yaml", stage)
	w.platform.git(t, "rm", "--quiet", folder+"second.yaml")
	revision = w.push(t, "One less")
	w.wait(t, "globex-dev", "asks", func(a application) bool {
		return strings.Contains(a.text("operationState", "message"), "pruning confirmation")
	})
	w.confirm(t, "globex-dev", "globex", "second-dev")
	harness.Eventually(t, "the claim says what blocks it", func(context.Context) error {
		if e := w.environment(t, "globex", "second-dev"); e.Status.Phase != steading.EnvironmentDeletionBlocked {
			return errors.New(harness.Describe(e))
		}
		return nil
	})
	w.wait(t, "globex-dev", "waits", func(a application) bool {
		return a.text("sync", "revision") == revision && !a.synced() && a.text("health", "status") == progressing &&
			a.resource("Environment", "second-dev") == (health{progressing, "Pending deletion; blocked by finalizers: finalizer.apiextensions.crossplane.io"})
	})
	if err := w.admin.Patch(t.Context(), pin, client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"finalizers":null}}`))); err != nil {
		t.Fatal(err)
	}
	w.wait(t, "globex-dev", "is settled again", func(a application) bool { return a.settled(revision) })
	w.wantGone(t, &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-globex", Name: "second-dev"}})
	w.wantGone(t, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "globex-second-dev"}})
}

// removesTenant removes a tenant's directory from git, after removing the deletion protection of its prod environment. The environments and
// the Tenant must be deleted only after a user confirms.
func removesTenant(t *testing.T, w *world) {
	if err := w.admin.Delete(t.Context(), w.environment(t, "globex", "web-prod"), client.DryRunAll); !kerrors.IsForbidden(err) {
		t.Errorf("deleting prod gives %v", err)
	}
	w.platform.edit(t, "tenants/globex/prod/kustomization.yaml", `protected: "true"`, `protected: "false"`)
	revision := w.push(t, "No protection")
	w.wait(t, "globex-prod", "is settled", func(a application) bool { return a.settled(revision) })
	w.platform.edit(t, "tenants/kustomization.yaml", "- globex/application.yaml\n", "")
	w.platform.git(t, "rm", "--quiet", "-r", "tenants/globex")
	w.push(t, "No globex")
	for _, stage := range []string{"dev", "prod"} {
		w.wait(t, "globex-"+stage, "is being deleted", func(a application) bool { return a.GetDeletionTimestamp() != nil })
		w.confirm(t, "globex-"+stage, "globex", "web-"+stage)
	}
	tenant := &steading.Tenant{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "globex"}}
	w.wait(t, "globex-tenant", "is being deleted", func(a application) bool { return a.GetDeletionTimestamp() != nil })
	for _, stage := range []string{"dev", "prod"} {
		w.wantGone(t, &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-globex", Name: "web-" + stage}})
	}
	harness.Eventually(t, "Argo CD waits for a person", func(context.Context) error {
		b, err := os.ReadFile(filepath.Join(w.plane.Dir(), "logs", account+".log"))
		if err == nil && !strings.Contains(string(b), "Tenant steading-system globex} requires manual confirmation to delete") {
			err = errors.New("its log does not say so")
		}
		return err
	})
	if err := w.admin.Get(t.Context(), client.ObjectKeyFromObject(tenant), tenant); err != nil || tenant.DeletionTimestamp != nil {
		t.Fatalf("the Tenant went before a person said so: %v", err)
	}
	w.approve(t, "globex-tenant")
	for _, name := range []string{"globex-tenant", "globex"} {
		harness.Eventually(t, name+" is gone", func(ctx context.Context) error {
			if _, err := w.application(ctx, name); err == nil {
				return errors.New("it is still there")
			} else if !kerrors.IsNotFound(err) {
				return err
			}
			return nil
		})
	}
	w.wantGone(t, tenant)
}

// removesStage removes a stage and its Application from git. The environment's resources must be deleted first, then the environment, and
// then the Application.
func removesStage(t *testing.T, w *world) {
	const file = "tenants/acme/parts.yaml"
	parts := strings.Split(w.platform.read(t, file), "---\n")
	kept := slices.DeleteFunc(parts, func(p string) bool { return strings.Contains(p, "name: acme-dev\n") })
	w.platform.write(t, file, strings.Join(kept, "---\n"))
	w.platform.git(t, "rm", "--quiet", "-r", "tenants/acme/dev")
	revision := w.push(t, "No dev")
	w.wait(t, "acme-dev", "is being deleted", func(a application) bool { return a.GetDeletionTimestamp() != nil })
	w.confirm(t, "acme-dev", "acme", "shop-dev")
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "acme-shop-dev"}}
	edge, err := harness.Client(w.edge.Config())
	if err != nil {
		t.Fatal(err)
	}
	harness.Eventually(t, "the stage is gone", func(ctx context.Context) error {
		_, err := w.application(ctx, "acme-dev")
		if err == nil {
			return errors.New("its Application is still there")
		}
		return client.IgnoreNotFound(err)
	})
	w.wantGone(t, &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "shop-dev"}})
	if err := edge.Get(t.Context(), client.ObjectKeyFromObject(namespace), namespace); !kerrors.IsNotFound(err) && namespace.DeletionTimestamp == nil {
		t.Errorf("the Application is gone, but namespace %s is not being deleted: %v", namespace.Name, err)
	}
	for _, name := range []string{"acme", "acme-prod"} {
		w.wait(t, name, "is settled", func(a application) bool { return a.settled(revision) })
	}
}

// confirm allows an Application to delete an environment that is waiting for confirmation.
func (w *world) confirm(t *testing.T, app, tenant, environment string) {
	t.Helper()
	if w.environment(t, tenant, environment).DeletionTimestamp != nil {
		t.Fatalf("environment %s went before a person said so", environment)
	}
	w.approve(t, app)
}

// approve does what argocd app confirm-deletion does.
func (w *world) approve(t *testing.T, name string) {
	t.Helper()
	app, err := w.application(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{"argocd.argoproj.io/deletion-approved":%q}}}`, time.Now().UTC().Format(time.RFC3339))
	if err := w.plane.Client().Patch(t.Context(), app.Unstructured, client.RawPatch("application/merge-patch+json", patch)); err != nil {
		t.Fatal(err)
	}
}

// wantGone expects an object to have been deleted already.
func (w *world) wantGone(t *testing.T, o client.Object) {
	t.Helper()
	if err := w.admin.Get(t.Context(), client.ObjectKeyFromObject(o), o); !kerrors.IsNotFound(err) {
		t.Errorf("%T %s is still there: %v", o, o.GetName(), err)
	}
}
