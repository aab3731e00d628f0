package crossplane

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/toolchain"
	"github.com/steading-dev/steading/test/harness"
)

const extendingPage = "../../../docs/operate/extending.md"

// testAnOperatorsOwnClaim follows docs/operate/extending.md, in which an operator's own claim kind App wraps an Environment. The
// environment must get a Secret from another provider, and the tenant's quota, roles and deletion rules must apply to it.
func testAnOperatorsOwnClaim(t *testing.T) {
	tools, err := local.BuildTools(t.Context(), func(line string) { t.Log(line) }, toolchain.PatchAndTransform, toolchain.ProviderKubernetes)
	must(t, err)
	runPatchAndTransform(t, tools)
	runProviderKubernetes(t, tools)
	suite.NewTenant(t, "acme", steading.TenantSpec{Members: []steading.Subject{{Kind: "Group", Name: "developers"}}})
	reader := harness.Reader{Top: "../../..", Kubectl: suite.Kubectl(), Kubeconfig: suite.Plane.Kubeconfig()}
	reader.Run(t, harness.Documented(t, extendingPage, "## Install the example")...)
	ada, ben := developer(t, "ada"), developer(t, "ben")

	harness.Eventually(t, "the policy refuses an App in a colleague's name", func(ctx context.Context) error {
		return refused(ben.Create(ctx, newApp(t, "shop", "1"), client.DryRunAll), `spec.person is "ben"`)
	})
	shop := newApp(t, "shop", "1")
	must(t, ada.Create(t.Context(), shop))
	e := suite.WaitFor(t, environmentOf(t, shop), "ready", harness.Ready)
	token := tokenIn(t, e)
	if user := userOfJobs(t.Context(), t, token); user != "system:serviceaccount:jobs:"+e.Name {
		t.Errorf("on the cluster for jobs, the app is %q", user)
	}
	reader.Run(t, "kubectl wait app/shop -n tenant-acme --for=condition=Ready --timeout=5m")

	t.Run("people", func(t *testing.T) {
		stop := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"state": "Stopped"}}`))
		orphan := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"resourceRef": null}}`))
		must(t, refused(ben.Delete(t.Context(), shop), `spec.person is "ben"`))
		must(t, refused(ben.Patch(t.Context(), e, stop), "belongs to ada"))
		must(t, refused(ada.Patch(t.Context(), shop, orphan), "the other fields are Crossplane's"))
		thief := harness.Environment("acme", "thief")
		thief.Spec.Person, thief.Spec.Runtime = "ben", e.Spec.Runtime
		must(t, refused(ben.Create(t.Context(), thief), "is not accessible to you"))
		must(t, ada.Patch(t.Context(), e, stop))
		suite.WaitFor(t, e, "stopped", func(e *steading.Environment) bool { return harness.Ready(e) && e.Status.Power == steading.PowerStopped })
	})
	t.Run("quota", func(t *testing.T) {
		large := newApp(t, "large", "1000")
		must(t, ada.Create(t.Context(), large))
		harness.Eventually(t, "the App has the refusal", func(ctx context.Context) error {
			if message := statusOf(ctx, large, "message"); !strings.Contains(message, "1k") && !strings.Contains(message, "1000") {
				return fmt.Errorf("its message is %q", message)
			}
			return nil
		})
		if harness.Ready(environmentOf(t, large)) {
			t.Error("its environment is ready")
		}
		must(t, ada.Delete(t.Context(), large))
		suite.WantGone(t, large)
	})
	t.Run("deletion", func(t *testing.T) {
		uid := suite.CompositeUID(t, "acme", e.Name)
		must(t, ada.Delete(t.Context(), shop))
		suite.WantGone(t, shop)
		if err := suite.Reload(t.Context(), e); !kerrors.IsNotFound(err) {
			t.Errorf("the App went before its environment: %v", err)
		}
		harness.WantNothingOwned(t, suite.Plane.Config(), uid)
		suite.WantGone(t, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: "app." + e.Name}})
		harness.Eventually(t, "the token is void", func(ctx context.Context) error {
			if user := userOfJobs(ctx, t, token); user != "" {
				return fmt.Errorf("it is still that of %s", user)
			}
			return nil
		})
	})
}

// newApp returns an App claim that belongs to the user Ada.
func newApp(t *testing.T, name, cpu string) *unstructured.Unstructured {
	t.Helper()
	return parse(t, fmt.Sprintf(`{apiVersion: example.org/v1alpha1, kind: App, metadata: {namespace: tenant-acme, name: %s},
  spec: {person: ada, image: "nginx:1.28", cpu: %q}}`, name, cpu))
}

func developer(t *testing.T, name string) client.Client {
	t.Helper()
	cfg, err := suite.Plane.ConfigFor(name, "developers")
	must(t, err)
	c, err := harness.Client(cfg)
	must(t, err)
	return c
}

// refused returns nil if err is a rejection that contains the phrase.
func refused(err error, phrase string) error {
	if err == nil || !strings.Contains(err.Error(), phrase) {
		return errors.Join(fmt.Errorf("want a refusal with %q", phrase), err)
	}
	return nil
}

// statusOf returns a field of an App's current status, or "".
func statusOf(ctx context.Context, app *unstructured.Unstructured, field string) string {
	_ = suite.Admin.Get(ctx, client.ObjectKeyFromObject(app), app)
	value, _, _ := unstructured.NestedString(app.Object, "status", field)
	return value
}

func environmentOf(t *testing.T, app *unstructured.Unstructured) *steading.Environment {
	t.Helper()
	e := &steading.Environment{}
	harness.Eventually(t, "the App names its environment", func(ctx context.Context) error {
		key := client.ObjectKey{Namespace: app.GetNamespace(), Name: statusOf(ctx, app, "environment")}
		if key.Name == "" {
			return fmt.Errorf("its status is %v", app.Object["status"])
		}
		return suite.Admin.Get(ctx, key, e)
	})
	return e
}

// tokenIn waits for the value that the environment's container gets as JOBS_TOKEN. The environment can be ready earlier, because the
// provider may create the connection Secret before it has the token.
func tokenIn(t *testing.T, e *steading.Environment) string {
	t.Helper()
	namespace := names.EnvironmentNamespace("acme", e.Name)
	secret := &corev1.Secret{}
	harness.Eventually(t, "the container gets variables from a Secret", func(ctx context.Context) error {
		d := &appsv1.Deployment{}
		if err := suite.Admin.Get(ctx, client.ObjectKey{Namespace: namespace, Name: names.Release("acme")}, d); err != nil {
			return err
		}
		source := d.Spec.Template.Spec.Containers[0].EnvFrom[0]
		if source.SecretRef == nil {
			return fmt.Errorf("its first source is %v", source)
		}
		return suite.Admin.Get(ctx, client.ObjectKey{Namespace: namespace, Name: source.SecretRef.Name}, secret)
	})
	return string(secret.Data["JOBS_TOKEN"])
}

// userOfJobs returns the user of a token on the cluster "jobs", or "" if the token is invalid.
func userOfJobs(ctx context.Context, t *testing.T, token string) string {
	t.Helper()
	review := &authenticationv1.TokenReview{Spec: authenticationv1.TokenReviewSpec{Token: token}}
	must(t, suite.EdgeClient(t).Create(ctx, review))
	return review.Status.User.Username
}
