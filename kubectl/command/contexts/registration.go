package contexts

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// A registration is a Context and its Secret on the platform.
type registration struct {
	platform *client.Client
	// claim is the desired Context. stored is the existing Context, or nil.
	claim, stored *steading.Context
	// trust and account are read from the cluster to register.
	trust   trust
	account account
	// superseded lists the Secrets of the account's earlier tokens. credential identifies the new token in the Context's status.
	superseded []client.Ref
	credential string
}

func readRegistration(ctx context.Context, platform *client.Client, text string) (*registration, error) {
	claim, err := contextNamed(ctx, platform, text)
	if err != nil {
		return nil, err
	}
	stored, err := client.Get[steading.Context](ctx, platform, client.RefOf(claim))
	switch {
	case kerrors.IsNotFound(err):
		claim.Spec.Credentials.SecretRef = &steading.LocalSecretReference{Name: secretName(claim)}
	case err != nil:
		return nil, err
	case stored.Spec.Machine != nil, stored.Spec.Credentials.SecretRef == nil:
		return nil, fmt.Errorf("the Context %s exists, and is not a cluster with spec.credentials.secretRef: choose another name, or edit its manifest", claim.Name)
	default:
		claim.Spec = *stored.Spec.DeepCopy()
	}
	return &registration{platform: platform, claim: claim, stored: stored}, nil
}

// contextNamed returns a Context with only the namespace and the name that an argument selects.
func contextNamed(ctx context.Context, platform *client.Client, text string) (*steading.Context, error) {
	name, err := client.ParseName(text)
	if err != nil {
		return nil, err
	}
	if !name.Resource.Empty() && name.Resource != client.Contexts {
		return nil, fmt.Errorf("%s does not name a Context: write context/TENANT/NAME", text)
	}
	namespace, err := platform.NamespaceFor(ctx, name)
	return &steading.Context{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name.Name}}, err
}

// secretName returns the name of the Secret that context add creates for a new Context.
func secretName(claim *steading.Context) string { return "context-" + claim.Name }

func (r *registration) isNew() bool { return r.stored == nil }

// keepsCluster reports whether the Context exists, and already registers the kubeconfig's cluster.
func (r *registration) keepsCluster() bool {
	return !r.isNew() && (r.trust.identifies(r.stored.Spec.CABundle) || r.account.bound && r.trust.connects(r.stored.Spec.CABundle))
}

func (r *registration) secret() client.Ref {
	return secrets.Named(r.claim.Namespace, r.claim.Spec.Credentials.SecretRef.Name)
}

// check sends both writes as dry runs.
func (r *registration) check(ctx context.Context) error {
	claim, secret := client.RefOf(r.claim), r.secret()
	claim.DryRun, secret.DryRun = true, true
	if err := r.writeClaim(ctx, claim); err != nil {
		return err
	}
	return r.writeSecret(ctx, secret, []byte("dry-run"))
}

// save writes the Secret first, so that the Context never reports a missing credential, and a new URL never gets the previous
// token.
func (r *registration) save(ctx context.Context, token []byte) error {
	if err := r.writeSecret(ctx, r.secret(), token); err != nil {
		return err
	}
	written, err := client.Get[metav1.PartialObjectMetadata](ctx, r.platform, r.secret())
	if err == nil {
		r.credential = names.CredentialVersion(r.claim.Namespace, r.secret().Name, written.ResourceVersion)
		err = r.writeClaim(ctx, client.RefOf(r.claim))
	}
	if err != nil && r.isNew() { // A remaining Secret would block the next attempt.
		return errors.Join(err, r.platform.Discard(ctx, r.secret()))
	}
	return err
}

// writeSecret overwrites only a Secret that the Context already uses. Any other Secret might be mounted in an environment.
func (r *registration) writeSecret(ctx context.Context, ref client.Ref, token []byte) error {
	data := map[string][]byte{corev1.ServiceAccountTokenKey: token}
	switch err := r.platform.Create(ctx, ref, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: ref.Name}, Data: data}); {
	case !kerrors.IsAlreadyExists(err):
		return err
	case r.isNew():
		return fmt.Errorf("the Secret %s already exists. Choose another name for the Context, or run: kubectl delete secret %[1]s -n %s", ref.Name, ref.Namespace)
	}
	data[corev1.TLSCertKey], data[corev1.TLSPrivateKeyKey] = nil, nil // The token replaces a client certificate.
	return r.platform.Patch(ctx, ref, map[string]any{"data": data})
}

func (r *registration) writeClaim(ctx context.Context, ref client.Ref) error {
	if r.isNew() {
		return r.platform.Create(ctx, ref, manifestOf(r.claim))
	}
	before, errBefore := json.Marshal(manifestOf(r.stored))
	after, errAfter := json.Marshal(manifestOf(r.claim))
	patch, errPatch := jsonpatch.CreateMergePatch(before, after)
	if err := errors.Join(errBefore, errAfter, errPatch); err != nil {
		return fmt.Errorf("cannot compute the change of the Context: %w", err)
	}
	return r.platform.Patch(ctx, ref, json.RawMessage(patch))
}

// A manifest is a Context in the form that is stored in git.
type manifest struct {
	metav1.TypeMeta `json:",inline"`
	Metadata        metav1.ObjectMeta    `json:"metadata"`
	Spec            steading.ContextSpec `json:"spec"`
}

func manifestOf(c *steading.Context) *manifest {
	return &manifest{
		TypeMeta: metav1.TypeMeta{APIVersion: steading.GroupVersion.String(), Kind: steading.ContextKind},
		Metadata: metav1.ObjectMeta{Namespace: c.Namespace, Name: c.Name},
		Spec:     *c.Spec.DeepCopy(),
	}
}
