package secrets

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

// reasonNotFound is the reason of the omission of an object that did not exist at the time of a backup.
const reasonNotFound = "NotFound"

// saved is a Secret or ConfigMap of the tenant's namespace, in a form that kubectl can apply.
type saved = unstructured.Unstructured

// named returns empty objects for the Secrets and ConfigMaps that an Environment refers to.
func named(claim *steading.Environment) (all []*saved) {
	add := func(kind, name string) {
		obj := emptyObject(kind, name)
		if !slices.ContainsFunc(all, sameAs(obj)) {
			all = append(all, obj)
		}
	}
	for _, c := range claim.Spec.Containers() {
		for _, from := range c.References() {
			add(from.Kind, from.Name)
		}
	}
	if r := claim.Spec.Repository; r != nil && r.SecretRef != nil {
		add("Secret", r.SecretRef.Name)
	}
	for _, h := range cmp.Or(claim.Spec.Network.GetEgress(), &steading.Egress{}).Hosts {
		if h.Credential != nil {
			add("Secret", h.Credential.SecretKeyRef.Name)
		}
	}
	for _, c := range claim.Spec.Components {
		for _, from := range c.ValuesFrom {
			add(from.Kind, from.Name)
		}
	}
	return all
}

func emptyObject(kind, name string) *saved {
	return &saved{Object: map[string]any{"apiVersion": "v1", "kind": kind, "metadata": map[string]any{"name": name}}}
}

func sameAs(a *saved) func(*saved) bool {
	return func(b *saved) bool { return a.GetKind() == b.GetKind() && a.GetName() == b.GetName() }
}

// copyContent copies the type and data, but not the metadata, which belongs to the cluster and its tools.
func copyContent(to, from *saved) {
	for _, field := range []string{"type", "data", "binaryData"} {
		if content, ok := from.Object[field]; ok {
			to.Object[field] = content
		}
	}
}

// describe returns an object's entry in the manifest.
func describe(obj *saved) bundle.Object {
	var keys []string
	for _, field := range []string{"data", "binaryData"} {
		entries, _ := obj.Object[field].(map[string]any)
		keys = slices.AppendSeq(keys, maps.Keys(entries))
	}
	return bundle.NewObject(ensure.Describe(obj), keys)
}

// forNamed calls use for each of the Secrets and ConfigMaps. The provider has access to the tenant's Secrets only during the call.
func forNamed(ctx context.Context, r *reconciliation.Run, all []*saved, use func(*saved) error) error {
	if len(all) == 0 {
		return nil
	}
	rights := tenantrefs.Permissions{Provider: names.ProviderBackup, Client: r.Client, Reader: r.Uncached, Uncached: r.Uncached, Claims: r.Options.Claims}
	right := tenantrefs.Binding(names.ProviderBackup, r.Claim.Namespace, names.BackupSecrets(r.Claim.Name), names.BackupSecretsRole, r.Catalog.Tenant)
	err := rights.Grant(ctx, right, r.Catalog.Tenant, framework.TenantClaim(runtimev1.ClaimReference{Namespace: names.SystemNamespace, Name: r.Tenant()}))
	for _, obj := range all {
		if err == nil {
			err = errors.Wrapf(use(obj), "cannot copy %s", ensure.Describe(obj))
		}
	}
	return cmp.Or(err, rights.Revoke(ctx, right))
}

// formerlyNamed returns the objects that an earlier version of a claim refers to, and the current version does not.
func formerlyNamed(earlier, current *steading.Environment) []*saved {
	still := named(current)
	return slices.DeleteFunc(named(earlier), func(obj *saved) bool { return slices.ContainsFunc(still, sameAs(obj)) })
}

// Unavailable describes the objects that only an earlier version of the Environment refers to, and that a backup cannot include.
func Unavailable(ctx context.Context, r *reconciliation.Run, earlier *steading.Environment) (problems []string, _ error) {
	people := r.Claim.Spec.People
	err := forNamed(ctx, r, formerlyNamed(earlier, r.Claim), func(obj *saved) error {
		// The reference may have been removed in order to hide the object from the members who can now read the backup.
		if len(people.SharedWith) > 0 || people.Person != "" && !isOf(people.Person, obj) {
			problems = append(problems, ensure.Describe(obj)+" is no longer shared with the environment's users")
			return nil
		}
		err := r.Uncached.Get(ctx, client.ObjectKey{Namespace: r.Claim.Namespace, Name: obj.GetName()}, obj.DeepCopy())
		if kerrors.IsNotFound(err) {
			problems = append(problems, ensure.Describe(obj)+" no longer exists")
		}
		return client.IgnoreNotFound(err)
	})
	return problems, err
}

func saveNamed(ctx context.Context, r *reconciliation.Run, savedClaim *steading.Environment, m *bundle.Manifest) error {
	list := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": "v1", "kind": "List"}}
	err := forNamed(ctx, r, slices.Concat(named(r.Claim), formerlyNamed(savedClaim, r.Claim)), func(obj *saved) error {
		live := obj.DeepCopy()
		if err := readOrCopy(ctx, r, live); err != nil {
			m.NotIncluded = append(m.NotIncluded, bundle.Omission{Name: ensure.Describe(obj), Reason: reasonNotFound, Message: "the claim refers to this object, but it does not exist"})
			return client.IgnoreNotFound(err)
		}
		copyContent(obj, live)
		list.Items = append(list.Items, *obj)
		m.Objects = append(m.Objects, describe(obj))
		return nil
	})
	if err != nil || len(list.Items) == 0 {
		return err
	}
	plain, err := list.MarshalJSON()
	if err != nil {
		return err
	}
	return put(ctx, r, m, catalog.ClaimSecrets, plain)
}

// CreateNamed creates the missing Secrets and ConfigMaps that the Environment refers to and the bundle contains. An existing object only
// gets the missing keys. If a member requested the restore, it writes only that member's personal objects, so that objects and keys that an
// owner has deleted stay deleted.
func CreateNamed(ctx context.Context, r *reconciliation.Run, b *bundle.Bundle, from steading.BackupSource) error {
	copies, err := readNamed(ctx, b)
	if err != nil || len(copies) == 0 {
		return err
	}
	return forNamed(ctx, r, named(r.Claim), func(obj *saved) error {
		i := slices.IndexFunc(copies, func(item saved) bool { return sameAs(obj)(&item) })
		if who := from.Requester; i < 0 || who != nil && !isOf(who.User, obj) {
			return nil
		}
		obj.SetNamespace(r.Claim.Namespace)
		if from.Requester == nil && !from.RestorePersonalSecrets && names.IsPersonal(obj.GetName()) && !isOf(r.Claim.Spec.Person, obj) {
			return withhold(ctx, r, obj)
		}
		copyContent(obj, &copies[i])
		switch err := r.Client.Create(ctx, obj); {
		case kerrors.IsAlreadyExists(err):
			return restoreKeys(ctx, r, &copies[i])
		case err != nil:
			return err
		}
		r.Status.Note("%s %s did not exist, and was created from the backup", obj.GetKind(), obj.GetName())
		return nil
	})
}

// RequireOmitted refuses a new environment that refers to a Secret or ConfigMap that the bundle omits, unless the object exists again.
// Without the object, the pods that load the data could not start.
func RequireOmitted(ctx context.Context, r *reconciliation.Run, m bundle.Manifest) error {
	omitted := slices.DeleteFunc(named(r.Claim), func(obj *saved) bool {
		return !slices.ContainsFunc(m.NotIncluded, func(o bundle.Omission) bool { return o.Name == ensure.Describe(obj) && o.Reason == reasonNotFound })
	})
	var missing []string
	err := forNamed(ctx, r, omitted, func(obj *saved) error {
		err := r.Uncached.Get(ctx, client.ObjectKey{Namespace: r.Claim.Namespace, Name: obj.GetName()}, obj.DeepCopy())
		if kerrors.IsNotFound(err) {
			missing = append(missing, ensure.Describe(obj))
		}
		return client.IgnoreNotFound(err)
	})
	if err != nil || len(missing) == 0 {
		return err
	}
	return failure.New(failure.ClaimDiffers, "the claim refers to %s, which is neither in the backup nor in the tenant's namespace: create it, or use an earlier backup",
		strings.Join(missing, " and "))
}

// readNamed returns a bundle's copies of the Secrets and ConfigMaps that its Environment referred to.
func readNamed(ctx context.Context, b *bundle.Bundle) ([]saved, error) {
	plain, err := read(ctx, b, catalog.ClaimSecrets)
	if err != nil || plain == nil {
		return nil, err
	}
	list := &unstructured.UnstructuredList{}
	if list.UnmarshalJSON(plain) != nil { // Do not wrap the error: it would quote the Secrets.
		return nil, failure.New(xpv2.ConditionReason(bundle.BundleInvalid), "%s is not a list of Secrets", bundle.Path(catalog.SecretsKind, "", catalog.ClaimSecrets))
	}
	return list.Items, nil
}

func isOf(person string, obj *saved) bool {
	return person != "" && strings.HasPrefix(obj.GetName(), names.PersonalPrefix(person))
}

// withhold handles another user's personal Secret, which is not recreated if it was deleted, because that user may have left. If the Secret
// is missing, a restore into a new environment fails, because the environment could not be installed without it. A restore in place only
// adds a note.
func withhold(ctx context.Context, r *reconciliation.Run, obj *saved) error {
	err := r.Uncached.Get(ctx, client.ObjectKeyFromObject(obj), obj)
	if !kerrors.IsNotFound(err) {
		return err
	}
	const remedy = "Create it, remove it from the claim, or pass --restore-personal-secrets (from.restorePersonalSecrets)"
	if r.Kind == v1alpha1.OriginKind {
		return failure.New(failure.AnotherPerson, "the object is personal and was deleted, possibly because its user has left. %s", remedy)
	}
	r.Status.Note("%s %s belongs to another user, and was not recreated. %s", obj.GetKind(), obj.GetName(), remedy)
	return nil
}
