package framework_test

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/providermain"
)

// provider is the value that a binary's main runs. Its only controller maintains a ConfigMap "welcome" in the namespace of each Home, and
// deletes it after the tenant's last Boundary.
var provider = providermain.Provider{
	Name:         "provider-welcome",
	GroupVersion: v1alpha1.GroupVersion,
	Kinds:        []func(*runtime.Scheme) error{v1alpha1.AddToScheme},
	Outside:      []client.Object{&corev1.ConfigMap{}},
	Setup: func(mgr manager.Manager, o framework.Options) error {
		c := controller(mgr.GetClient(), mgr.GetAPIReader(), o)
		c.Watches = []source.Source{
			framework.Watch(mgr, &corev1.ConfigMap{}, framework.ToTenant, ensure.Drifted()),
			framework.Watch(mgr, &v1alpha1.Boundary{}, framework.ToTenant, framework.Gone()),
		}
		return c.Setup(mgr, o)
	},
}

func controller(c client.Client, uncached client.Reader, o framework.Options) framework.Managed[*v1alpha1.Home] {
	return framework.Managed[*v1alpha1.Home]{
		Claim: claimOf,
		Connect: func(ctx context.Context, h *v1alpha1.Home) (framework.External[*v1alpha1.Home], error) {
			config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, c, h)
			return &external{client: c, uncached: uncached, claims: o.Claims, image: config.CanonicalImage}, err
		},
	}
}

func claimOf(h *v1alpha1.Home) framework.Claim {
	return framework.TenantClaim(h.Spec.ForProvider.Claim)
}

// external implements framework.External, and holds the state of one reconcile.
type external struct {
	framework.Requeue
	client   client.Client
	uncached client.Reader // The cache holds only stamped objects, so it would hide a foreign ConfigMap.
	claims   *framework.ClaimReporter
	image    string

	change ensure.Change // from Observe, for Apply and Delete
}

func (e *external) Observe(ctx context.Context, h *v1alpha1.Home) (framework.State, error) {
	p := h.Spec.ForProvider
	want := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: p.Namespace, Name: "welcome"}, Data: map[string]string{"image": e.image}}
	framework.Stamp(want, p.Identity)
	e.change.Want = want

	have, found, err := ensure.Find(ctx, e.uncached, want)
	if !found {
		return framework.Missing, err // With an error, the state is ignored.
	}
	e.change.Have = have
	err = e.claims.Ours(ctx, have, p.Identity, claimOf(h))
	foreign := errors.As(err, new(*framework.NotOursError))
	switch {
	case foreign && meta.WasDeleted(h):
		return framework.Missing, nil // None of this resource's objects is left.
	case foreign:
		framework.MarkNotReady(h, steading.ReasonNotOurs, err.Error())
		return framework.Current, nil
	case err != nil:
		return framework.Unknown, err
	case ensure.Differs(want, have):
		return framework.Differs, nil
	case !meta.WasDeleted(h):
		framework.MarkReady(h)
	}
	return framework.Current, nil
}

func (e *external) Apply(ctx context.Context, _ *v1alpha1.Home) error {
	return e.change.Write(ctx, e.client)
}

func (e *external) Delete(ctx context.Context, h *v1alpha1.Home) error {
	first := framework.Dependents{Reader: e.uncached, Kinds: []schema.GroupVersionKind{v1alpha1.GroupVersion.WithKind(v1alpha1.BoundaryKind)}}
	standing, err := first.Standing(ctx, names.LabelTenant, h.Spec.ForProvider.Identity.Tenant)
	if err != nil {
		return err
	}
	if len(standing) > 0 {
		return e.claims.WaitingFor(ctx, claimOf(h), "waiting for "+standing.String()) // Waiting is not an error.
	}
	return ensure.Delete(ctx, e.client, e.change.Have)
}

// This example runs the controller through the lifecycle of one Home, as a unit test would.
func Example() {
	ctx := context.Background()
	h := &v1alpha1.Home{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme", UID: "home"}}
	h.Spec.ForProvider.Namespace, h.Spec.ForProvider.Identity = "tenant-acme", v1alpha1.Identity{Tenant: "acme", UID: "composite"}
	// Set the two fields that a real API server would default.
	h.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionAll})
	h.SetProviderConfigReference(&xpv2.ProviderConfigReference{Kind: v1alpha1.ClusterProviderConfigKind, Name: "default"})
	config := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "default"}}
	boundary := &v1alpha1.Boundary{ObjectMeta: metav1.ObjectMeta{
		Namespace: names.SystemNamespace, Name: "acme-dev", Labels: map[string]string{names.LabelTenant: "acme"},
	}}
	s, _ := provider.Scheme()
	c := fake.NewClientBuilder().WithScheme(s).WithStatusSubresource(h).WithObjects(h, config, boundary).Build()

	o := framework.Options{Log: logging.NewNopLogger(), Record: event.NewNopRecorder(), Claims: framework.NewClaimReporter(c, c, &record.FakeRecorder{})}
	r := controller(c, c, o).Reconciler(c, o)
	step := func() {
		_, err := r.Reconcile(ctx, framework.Requests("acme")[0])
		made := &corev1.ConfigMapList{}
		if err := errors.Join(err, c.List(ctx, made), c.Get(ctx, client.ObjectKeyFromObject(h), h)); err != nil {
			fmt.Println(kerrors.ReasonForError(err))
			return
		}
		fmt.Println(h.GetCondition(xpv2.TypeReady).Reason, "with", len(made.Items), "ConfigMap")
	}
	step()
	step()
	_ = c.Delete(ctx, h)
	step()
	_ = c.Delete(ctx, boundary)
	step()
	step()
	// Output:
	// Creating with 1 ConfigMap
	// Available with 1 ConfigMap
	// Deleting with 1 ConfigMap
	// Deleting with 0 ConfigMap
	// NotFound
}
