package secrets

import (
	"bytes"
	"context"
	"maps"
	"slices"
	"unicode/utf8"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/manifests"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

const (
	kindSecret = "Secret"
	// typeAnnotation on the copy of a Secret holds the type of the original.
	typeAnnotation = "backup.steading.dev/secret-type"
)

// Copies maintains copies, in steading-system, of the Secrets and ConfigMaps that an Environment from a manifest refers to. A prune deletes
// those objects together with the claim, before the last backup can read them.
//
// The copies have no owner reference, because the garbage collector would delete them as soon as the claim's deletion begins.
type Copies struct {
	Client   client.Client
	Uncached client.Reader
	Claims   *framework.ClaimReporter
	// Watch sets the objects whose changes enqueue the named FinalExport.
	Watch func(ctx context.Context, name string, subjects ...tenantrefs.Subject)
}

// Update brings the copies for a FinalExport up to date. The copy of a deleted object stays while the environment refers to that object.
func (c Copies) Update(ctx context.Context, mg *v1alpha1.FinalExport) error {
	referenced, err := c.referenced(ctx, mg.Spec.ForProvider)
	if err != nil {
		return err
	}
	unused, err := c.list(ctx, mg)
	switch {
	case err != nil:
		return err
	case len(referenced) == 0 && len(unused) == 0:
		c.Watch(ctx, mg.Name)
		return nil
	case len(referenced) == 0:
		return c.Delete(ctx, mg)
	}
	if err := c.follow(ctx, mg, referenced); err != nil {
		return err
	}
	for _, obj := range referenced {
		name := copyName(mg.Spec.ForProvider.Identity, obj)
		if err := c.update(ctx, mg.Spec.ForProvider, obj, unused[name]); err != nil {
			return errors.Wrapf(err, "cannot copy %s for the last backup", ensure.Describe(obj))
		}
		delete(unused, name)
	}
	return c.deleteAll(ctx, unused)
}

// Delete deletes the copies for a FinalExport, and the provider's permission to read the originals.
func (c Copies) Delete(ctx context.Context, mg *v1alpha1.FinalExport) error {
	c.Watch(ctx, mg.Name)
	all, err := c.list(ctx, mg)
	if err != nil {
		return err
	}
	if err := c.permissions().Revoke(ctx, readerBinding(mg.Spec.ForProvider)); err != nil {
		return err
	}
	return c.deleteAll(ctx, all)
}

// referenced returns the objects to copy. They include the values of a removed component, until its Release is gone.
func (c Copies) referenced(ctx context.Context, p v1alpha1.FinalExportParameters) ([]*saved, error) {
	claim, releases := &steading.Environment{}, &runtimev1.ReleaseList{}
	if err := c.Uncached.Get(ctx, client.ObjectKey(p.Claim), claim); err != nil || !manifests.IsApplied(claim) {
		return nil, errors.Wrap(client.IgnoreNotFound(err), "cannot read the Environment")
	}
	err := c.Client.List(ctx, releases, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelComposite: string(p.Identity.UID)})
	for _, r := range releases.Items {
		if component := r.Spec.ForProvider.Component; component != nil {
			claim.Spec.Components = append(claim.Spec.Components, steading.Component{ValuesFrom: component.ValuesFrom})
		}
	}
	return named(claim), errors.Wrap(err, "cannot list Releases")
}

// list returns an environment's copies by name, including any that an earlier environment with the same name has left.
func (c Copies) list(ctx context.Context, mg *v1alpha1.FinalExport) (map[string]*corev1.Secret, error) {
	id, l := mg.Spec.ForProvider.Identity, &corev1.SecretList{}
	err := c.Uncached.List(ctx, l, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelTenant: id.Tenant, names.LabelEnvironment: id.Environment})
	all := map[string]*corev1.Secret{}
	for i := range l.Items {
		if s := &l.Items[i]; s.Type == names.ReferenceCopyType {
			all[s.Name] = s
		}
	}
	return all, errors.Wrap(err, "cannot list the copies of the environment's Secrets")
}

func (c Copies) permissions() tenantrefs.Permissions {
	return tenantrefs.Permissions{Provider: names.ProviderBackup, Client: c.Client, Reader: c.Uncached, Uncached: c.Uncached, Claims: c.Claims}
}

func readerBinding(p v1alpha1.FinalExportParameters) *rbacv1.RoleBinding {
	return tenantrefs.Binding(names.ProviderBackup, p.Claim.Namespace, names.ReferenceReader(p.Claim.Name), names.BackupSecretsRole, p.Identity)
}

// follow obtains the permission to read the objects, and watches them.
func (c Copies) follow(ctx context.Context, mg *v1alpha1.FinalExport, objects []*saved) error {
	p := mg.Spec.ForProvider
	if err := c.permissions().Grant(ctx, readerBinding(p), p.Identity, framework.EnvironmentClaim(p.Claim)); err != nil {
		return err
	}
	var subjects []tenantrefs.Subject
	for _, obj := range objects {
		s := tenantrefs.Subject{Resource: tenantrefs.ConfigMaps, Key: client.ObjectKey{Namespace: p.Claim.Namespace, Name: obj.GetName()}}
		if obj.GetKind() == kindSecret {
			s.Resource = tenantrefs.Secrets
		}
		subjects = append(subjects, s)
	}
	c.Watch(ctx, mg.Name, subjects...)
	return nil
}

// update creates or replaces the copy of one object. have is nil if there is no copy.
func (c Copies) update(ctx context.Context, p v1alpha1.FinalExportParameters, obj *saved, have *corev1.Secret) error {
	want, err := c.copyOf(ctx, p, obj)
	if err != nil {
		return client.IgnoreNotFound(err)
	}
	if have != nil {
		if framework.Stamped(have, p.Identity) && have.Annotations[typeAnnotation] == want.Annotations[typeAnnotation] && maps.EqualFunc(have.Data, want.Data, bytes.Equal) {
			return nil
		}
		if err := ensure.Delete(ctx, c.Client, have); err != nil { // The provider may not update Secrets.
			return err
		}
	}
	return c.Client.Create(ctx, want)
}

// copyOf reads an object, and returns its copy. Each object gets its own Secret with the same keys, so that the size limit is the same.
func (c Copies) copyOf(ctx context.Context, p v1alpha1.FinalExportParameters, obj *saved) (*corev1.Secret, error) {
	key := client.ObjectKey{Namespace: p.Claim.Namespace, Name: obj.GetName()}
	result := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: copyName(p.Identity, obj)}, Type: names.ReferenceCopyType}
	framework.Stamp(result, p.Identity)
	if obj.GetKind() == kindSecret {
		original := &corev1.Secret{}
		err := c.Uncached.Get(ctx, key, original)
		result.Data = original.Data
		result.Annotations[typeAnnotation] = string(original.Type)
		return result, err
	}
	original := &corev1.ConfigMap{}
	err := c.Uncached.Get(ctx, key, original)
	result.Data = map[string][]byte{}
	maps.Copy(result.Data, original.BinaryData)
	for name, text := range original.Data {
		result.Data[name] = []byte(text)
	}
	return result, err
}

func (c Copies) deleteAll(ctx context.Context, copies map[string]*corev1.Secret) error {
	for _, name := range slices.Sorted(maps.Keys(copies)) {
		if err := ensure.Delete(ctx, c.Client, copies[name]); err != nil {
			return err
		}
	}
	return nil
}

func copyName(id runtimev1.Identity, obj *saved) string {
	return names.ReferenceCopy(id.Tenant, id.Environment, obj.GetKind(), obj.GetName())
}

// readOrCopy reads an object that the Environment refers to. For a last backup, it falls back to the copy of a deleted object.
func readOrCopy(ctx context.Context, r *reconciliation.Run, obj *saved) error {
	missing := r.Uncached.Get(ctx, client.ObjectKey{Namespace: r.Claim.Namespace, Name: obj.GetName()}, obj)
	if export, ok := r.Owner.(*v1alpha1.TenantExport); !kerrors.IsNotFound(missing) || !ok || export.Spec.Trigger != v1alpha1.TriggerDeletion {
		return missing
	}
	id, retained := r.Runtime.Spec.ForProvider.Identity, &corev1.Secret{}
	if err := r.Uncached.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: copyName(id, obj)}, retained); err != nil {
		return err
	}
	if !framework.Stamped(retained, id) {
		return missing
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(originalOf(obj.GetKind(), retained))
	copyContent(obj, &saved{Object: content})
	return err
}

// originalOf returns an object of the given kind with the content of a copy.
func originalOf(kind string, retained *corev1.Secret) client.Object {
	if kind == kindSecret {
		return &corev1.Secret{Type: corev1.SecretType(retained.Annotations[typeAnnotation]), Data: retained.Data}
	}
	original := &corev1.ConfigMap{Data: map[string]string{}, BinaryData: map[string][]byte{}}
	for name, value := range retained.Data {
		if utf8.Valid(value) {
			original.Data[name] = string(value)
		} else {
			original.BinaryData[name] = value
		}
	}
	return original
}
