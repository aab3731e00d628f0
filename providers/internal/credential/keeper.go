package credential

import (
	"bytes"
	"context"
	"maps"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const (
	// keepFinalizer protects the Secret while the credential may still be needed to delete the Context's resources.
	keepFinalizer = "runtime.steading.dev/context-credential"
	// AnnotationSource records where the credential came from.
	AnnotationSource = "steading.dev/credential-source"
	// annotationSince records when the credential's current content was first stored.
	annotationSince = "steading.dev/credential-since"
)

// A Keeper stores the last working credential of each Context in a Secret in steading-system.
type Keeper struct {
	// Type is the type of the Secrets. Each provider may write only Secrets of its own type.
	Type   corev1.SecretType
	Client client.Client
	// Reader does not cache.
	Reader client.Reader
	Claims *framework.ClaimReporter
}

// Kept returns the key of the Secret with the context's last working credential.
func (c Context) Kept() client.ObjectKey {
	return client.ObjectKey{Namespace: names.SystemNamespace, Name: names.ContextCredential(c.Identity.Tenant, c.Claim.Name)}
}

// Read returns the stored Secret, or nil. The Secret of an earlier Context of the same name is an error, unless an operator allows its
// adoption. A Context that is being deleted ignores such a Secret.
func (k Keeper) Read(ctx context.Context, c Context) (*corev1.Secret, error) {
	s := &corev1.Secret{}
	if err := k.Reader.Get(ctx, c.Kept(), s); err != nil {
		return nil, errors.Wrapf(client.IgnoreNotFound(err), "cannot read the stored credential, Secret %s", c.Kept())
	}
	err := k.Claims.Ours(ctx, s, c.Identity, framework.ContextClaim(c.Claim))
	if c.Owner.GetDeletionTimestamp() != nil && errors.As(err, new(*framework.NotOursError)) {
		return nil, nil //nolint:nilnil // The Secret belongs to another Context, so it counts as not found.
	}
	if err != nil {
		return nil, err
	}
	tracked.sawKept(c, s)
	return s, nil
}

// Keep stores a credential that worked. before is the currently stored Secret, or nil. If that Secret is being deleted, Keep recreates it,
// unless c.Owner is being deleted too.
func (k Keeper) Keep(ctx context.Context, c Context, before *corev1.Secret, of Offer) error {
	s := &corev1.Secret{Type: k.Type, Data: of.Data, ObjectMeta: metav1.ObjectMeta{
		Namespace:   c.Kept().Namespace,
		Name:        c.Kept().Name,
		Finalizers:  []string{keepFinalizer},
		Annotations: map[string]string{AnnotationSource: of.Version, annotationSince: since(before, of).UTC().Format(time.RFC3339)},
		Labels:      map[string]string{names.LabelContext: c.Claim.Name},
	}}
	framework.Stamp(s, c.Identity)
	// The Secret must not block the owner's deletion, because the owner needs the Secret until that deletion is complete.
	if err := controllerutil.SetControllerReference(c.Owner, s, k.Client.Scheme(), controllerutil.WithBlockOwnerDeletion(false)); err != nil {
		return errors.Wrap(err, "cannot store the credential")
	}
	if before != nil && (before.DeletionTimestamp == nil || c.Owner.GetDeletionTimestamp() != nil) {
		s.ResourceVersion, s.DeletionTimestamp = before.ResourceVersion, before.DeletionTimestamp
		return kept(c, s, k.Client.Update(ctx, s))
	}
	if before != nil {
		if err := k.release(ctx, before); err != nil {
			return err
		}
	}
	return kept(c, s, k.Client.Create(ctx, s))
}

func kept(c Context, s *corev1.Secret, err error) error {
	if err == nil {
		tracked.sawKept(c, s)
	}
	return errors.Wrap(err, "cannot store the credential")
}

// since returns the time since which the credential's content has been unchanged, even if its source was rewritten.
func since(before *corev1.Secret, of Offer) time.Time {
	if before != nil && maps.EqualFunc(before.Data, of.Data, bytes.Equal) {
		return keptSince(before)
	}
	return time.Now()
}

// keptSince returns the time in a Secret's annotation. For a Secret that an earlier release wrote, it returns the creation time.
func keptSince(s *corev1.Secret) time.Time {
	if t, err := time.Parse(time.RFC3339, s.Annotations[annotationSince]); err == nil {
		return t
	}
	return s.CreationTimestamp.Time
}

// Forget deletes the stored Secret and removes its finalizer.
func (k Keeper) Forget(ctx context.Context, s *corev1.Secret) error {
	defer tracked.forgetKept(s)
	if s.DeletionTimestamp == nil {
		err := k.Client.Delete(ctx, s, client.Preconditions{UID: &s.UID})
		if err != nil {
			return errors.Wrap(client.IgnoreNotFound(err), "cannot delete the stored credential")
		}
	}
	return k.release(ctx, s)
}

// release removes keepFinalizer.
func (k Keeper) release(ctx context.Context, s *corev1.Secret) error {
	now := &corev1.Secret{}
	if err := k.Reader.Get(ctx, client.ObjectKeyFromObject(s), now); err != nil {
		return errors.Wrap(client.IgnoreNotFound(err), "cannot read the stored credential")
	}
	if now.UID != s.UID || !controllerutil.RemoveFinalizer(now, keepFinalizer) {
		return nil
	}
	err := k.Client.Update(ctx, now)
	if kerrors.IsNotFound(err) {
		return nil
	}
	return errors.Wrap(err, "cannot remove the finalizer from the stored credential")
}
