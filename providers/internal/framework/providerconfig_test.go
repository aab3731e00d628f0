package framework

import (
	"context"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// byDefault returns the reference to the default config.
func byDefault() *xpv2.ProviderConfigReference {
	return &xpv2.ProviderConfigReference{Kind: v1alpha1.ClusterProviderConfigKind, Name: names.DefaultProviderConfig}
}

// using sets a managed resource's name and config reference.
func using[T resource.ModernManaged](mg T, name string, ref *xpv2.ProviderConfigReference) T {
	mg.SetNamespace(names.SystemNamespace)
	mg.SetName(name)
	mg.SetFinalizers([]string{"example.com/hold"})
	mg.SetProviderConfigReference(ref)
	return mg
}

// TestAConfigStaysUntilItsUsersAreGone checks that a deleted config outlives its users. They need its settings, such as an allowed cluster
// address, until they are gone, and the garbage collector deletes their usages first.
func TestAConfigStaysUntilItsUsersAreGone(t *testing.T) {
	config := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
	other := &xpv2.ProviderConfigReference{Kind: v1alpha1.ClusterProviderConfigKind, Name: "other"}
	namespaced := &xpv2.ProviderConfigReference{Kind: v1alpha1.ProviderConfigKind, Name: names.DefaultProviderConfig}
	release := using(&v1alpha1.Release{}, "acme-dev", byDefault())
	cluster := using(&v1alpha1.Cluster{}, "acme-edge", byDefault())
	updates := 0
	c := kube(t, interceptor.Funcs{SubResourceUpdate: counted(&updates)}, config, release, cluster,
		using(&v1alpha1.Boundary{}, "acme-other", other), using(&v1alpha1.Boundary{}, "acme-namespaced", namespaced))
	events := &recorded{}
	r := configs{kind: kindOf(c, config), client: c, record: events}
	now := func() (*v1alpha1.ClusterProviderConfig, error) {
		t.Helper()
		for range 2 {
			must(r.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(config)}))(t)
		}
		read := &v1alpha1.ClusterProviderConfig{}
		return read, c.Get(t.Context(), client.ObjectKeyFromObject(config), read)
	}
	kept := func(users int64, message string) {
		t.Helper()
		config, err := now()
		if err != nil {
			t.Fatalf("it is gone: %v", err)
		}
		have := config.GetCondition("Terminating")
		if have.Reason != "InUse" || !strings.Contains(have.Message, message) || config.Status.Users != users {
			t.Errorf("%d users, condition %+v", config.Status.Users, have)
		}
	}
	deleted := func(o client.Object) {
		t.Helper()
		if err := c.Delete(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}

	if config, err := now(); err != nil || len(config.Finalizers) != 1 || len(config.Status.Conditions) != 0 {
		t.Fatalf("nobody deletes it: %+v, %v", config, err)
	}
	for _, o := range []client.Object{config, release, cluster} {
		deleted(o)
	}
	updates = 0
	kept(2, "2 remaining, such as Cluster steading-system/acme-edge")
	kept(2, "2 remaining, such as Cluster steading-system/acme-edge")
	if must(r.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(config)}))(t).RequeueAfter == 0 {
		t.Error("its users are not counted again, though no usage is left to tell when they go")
	}
	if updates != 1 {
		t.Errorf("its status is written %d times, and has one thing to say", updates)
	}
	gone(t, c, cluster)
	kept(1, "1 remaining, such as Release steading-system/acme-dev")
	if len(*events) != 1 || !strings.HasPrefix((*events)[0], "InUse ") {
		t.Errorf("events %q, want one", *events)
	}
	gone(t, c, release)
	if config, err := now(); !kerrors.IsNotFound(err) {
		t.Errorf("nobody uses it any more: %+v, %v", config, err)
	}
}

// TestANamespacedConfigIsRetainedOnlyForItsOwnUsers checks that a namespaced config is retained only for its own users, and not for those
// of another namespace's config or of the cluster's.
func TestANamespacedConfigIsRetainedOnlyForItsOwnUsers(t *testing.T) {
	own := using(&v1alpha1.Edge{}, "own", &xpv2.ProviderConfigReference{Name: names.DefaultProviderConfig})
	c := kube(t, interceptor.Funcs{}, own, using(&v1alpha1.Edge{}, "cluster", byDefault()))
	k := configs{kind: v1alpha1.GroupVersion.WithKind(v1alpha1.ProviderConfigKind), client: c}
	for namespace, want := range map[string][]string{names.SystemNamespace: {"Edge steading-system/own"}, "elsewhere": nil} {
		req := reconcile.Request{NamespacedName: client.ObjectKey{Namespace: namespace, Name: names.DefaultProviderConfig}}
		if have, err := k.users(t.Context(), req.NamespacedName); err != nil || !cmp.Equal(want, have) {
			t.Errorf("users in %s: %v, %v, want %v", namespace, have, err, want)
		}
	}
}

func TestConfigOf(t *testing.T) {
	spec := func(image string) v1alpha1.ProviderConfigSpec {
		return v1alpha1.ProviderConfigSpec{CanonicalImage: image}
	}
	c := kube(t, interceptor.Funcs{},
		&v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "default"}, Spec: spec("default")},
		&v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "other"}, Spec: spec("cluster")},
		&v1alpha1.ProviderConfig{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "other"}, Spec: spec("namespaced")})
	for want, ref := range map[string]*xpv2.ProviderConfigReference{
		"default":    nil,
		"cluster":    {Kind: clusterConfigKind, Name: "other"},
		"namespaced": {Kind: configKind, Name: "other"},
		"":           {Kind: configKind, Name: "missing"},
	} {
		have, err := ConfigOf[v1alpha1.ProviderConfigSpec](t.Context(), c, using(&v1alpha1.Edge{}, "acme-dev", ref))
		if have.CanonicalImage != want || kerrors.IsNotFound(err) != (want == "") {
			t.Errorf("%+v gives %q, %v, want %q", ref, have.CanonicalImage, err, want)
		}
	}
}

// counted returns an interceptor that counts status updates.
func counted(n *int) func(context.Context, client.Client, string, client.Object, ...client.SubResourceUpdateOption) error {
	return func(ctx context.Context, c client.Client, sub string, obj client.Object, opts ...client.SubResourceUpdateOption) error {
		*n++
		return c.SubResource(sub).Update(ctx, obj, opts...)
	}
}

// gone lets a terminating object disappear by removing its finalizers.
func gone(t *testing.T, c client.Client, o client.Object) {
	t.Helper()
	if err := c.Get(t.Context(), client.ObjectKeyFromObject(o), o); err != nil {
		t.Fatal(err)
	}
	o.SetFinalizers(nil)
	if err := c.Update(t.Context(), o); err != nil {
		t.Fatal(err)
	}
}
