package transfer

import (
	"cmp"
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/internal/keep"
	"github.com/steading-dev/steading/providers/internal/kit"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

// A saved Secret or ConfigMap of the tenant's namespace, as kubectl can apply it.
type saved = unstructured.Unstructured

// named returns empty objects for the Secrets and ConfigMaps that a claim names.
func named(claim *steading.Environment) (all []*saved) {
	add := func(kind, name string) {
		obj := &saved{Object: map[string]any{"apiVersion": "v1", "kind": kind, "metadata": map[string]any{"name": name}}}
		if !slices.ContainsFunc(all, sameAs(obj)) {
			all = append(all, obj)
		}
	}
	for _, from := range ptr.Deref(claim.Spec.Runtime, steading.Runtime{}).EnvFrom {
		add(from.Kind, from.Name)
	}
	for _, s := range claim.Spec.Services {
		for _, from := range s.References() {
			add(from.Kind, from.Name)
		}
	}
	if r := claim.Spec.Repository; r != nil && r.SecretRef != nil {
		add("Secret", r.SecretRef.Name)
	}
	for _, c := range claim.Spec.Components {
		for _, from := range c.ValuesFrom {
			add(from.Kind, from.Name)
		}
	}
	return all
}

func sameAs(a *saved) func(*saved) bool {
	return func(b *saved) bool { return a.GetKind() == b.GetKind() && a.GetName() == b.GetName() }
}

// copyContent leaves out metadata, which belongs to the cluster and its tools.
func copyContent(to, from *saved) {
	for _, field := range []string{"type", "data", "binaryData"} {
		if content, ok := from.Object[field]; ok {
			to.Object[field] = content
		}
	}
}

// forNamed calls use for each Secret and ConfigMap that the claim names. The provider has access to the tenant's Secrets only
// during the call.
func (r *run) forNamed(ctx context.Context, use func(*saved) error) error {
	all := named(r.claim)
	if len(all) == 0 {
		return nil
	}
	rights := tenantrefs.Rights{Provider: names.ProviderBackup, Client: r.client, Reader: r.uncached, Uncached: r.uncached, Claims: r.o.Claims}
	right := tenantrefs.Right(names.ProviderBackup, r.claim.Namespace, names.BackupSecrets(r.claim.Name), names.BackupSecretsRole, r.catalog.Tenant)
	err := rights.Give(ctx, right, r.catalog.Tenant, kit.TenantClaim(runtimev1.ClaimReference{Namespace: names.SystemNamespace, Name: r.catalog.Tenant.Tenant}))
	for _, obj := range all {
		if err == nil {
			err = errors.Wrapf(use(obj), "cannot copy %s", keep.Describe(obj))
		}
	}
	return cmp.Or(err, rights.Take(ctx, right))
}

// saveSecrets adds what the claim names to a bundle, and then what charts have rendered. Earlier versions read only the first.
func (r *run) saveSecrets(ctx context.Context, m *bundle.Manifest) error {
	if err := r.saveNamed(ctx, m); err != nil {
		return err
	}
	return r.saveChartSecrets(ctx, m)
}

func (r *run) saveNamed(ctx context.Context, m *bundle.Manifest) error {
	list := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": "v1", "kind": "List"}}
	err := r.forNamed(ctx, func(obj *saved) error {
		live := obj.DeepCopy()
		err := r.uncached.Get(ctx, client.ObjectKey{Namespace: r.claim.Namespace, Name: obj.GetName()}, live)
		if err != nil {
			m.NotIncluded = append(m.NotIncluded, bundle.Omission{Name: keep.Describe(obj), Reason: "NotFound", Message: "the claim names it, and it does not exist"})
			return client.IgnoreNotFound(err)
		}
		copyContent(obj, live)
		list.Items = append(list.Items, *obj)
		return nil
	})
	if err != nil || len(list.Items) == 0 {
		return err
	}
	plain, err := list.MarshalJSON()
	if err != nil {
		return err
	}
	return r.putSecrets(ctx, m, ofClaim, plain)
}

func (r *run) putSecrets(ctx context.Context, m *bundle.Manifest, name string, plain []byte) error {
	a := bundle.Artifact{Kind: catalog.SecretsKind, Name: name, Path: bundle.Path(catalog.SecretsKind, "", name)}
	a, err := bundle.PutArtifact(ctx, r.catalog.Bucket, m.ID, a, m.Recipients, plain)
	m.Artifacts = append(m.Artifacts, a)
	return err
}

// readSecrets returns nil if the bundle has no such artifact.
func readSecrets(ctx context.Context, b *bundle.Bundle, name string) ([]byte, error) {
	i := slices.IndexFunc(b.Artifacts, func(a bundle.Artifact) bool { return a.Kind == catalog.SecretsKind && a.Name == name })
	if i < 0 {
		return nil, nil
	}
	return b.ReadArtifact(ctx, b.Artifacts[i])
}

// restoreSecrets creates what the claim names and the bundle has. What exists stays as it is.
func (r *run) restoreSecrets(ctx context.Context, b *bundle.Bundle) error {
	if err := r.seedChartSecrets(ctx, b); err != nil {
		return err
	}
	plain, err := readSecrets(ctx, b, ofClaim)
	if err != nil || plain == nil {
		return err
	}
	list := &unstructured.UnstructuredList{}
	if list.UnmarshalJSON(plain) != nil { // Its error would quote the Secrets.
		return fail(xpv2.ConditionReason(bundle.BundleInvalid), "%s is no list of Secrets", bundle.Path(catalog.SecretsKind, "", ofClaim))
	}
	return r.forNamed(ctx, func(obj *saved) error {
		for _, item := range list.Items {
			if sameAs(obj)(&item) {
				copyContent(obj, &item)
				obj.SetNamespace(r.claim.Namespace)
				return client.IgnoreAlreadyExists(r.client.Create(ctx, obj))
			}
		}
		return nil
	})
}
