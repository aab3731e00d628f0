package credential

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	esv1 "github.com/external-secrets/external-secrets/apis/externalsecrets/v1"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

var externalSecretKind = schema.GroupKind{Group: esv1.Group, Kind: "ExternalSecret"}

// externalSecretVersions are the supported API versions, in order of preference.
var externalSecretVersions = []string{"v1", "v1beta1"}

// mapping finds the preferred ExternalSecret version that the cluster serves.
func (s Source) mapping() (*meta.RESTMapping, error) {
	for _, v := range externalSecretVersions {
		m, err := s.Mapper.RESTMapping(externalSecretKind, v)
		if err == nil {
			return m, nil
		}
		if !meta.IsNoMatchError(err) {
			return nil, errors.Wrap(err, "cannot find out whether ExternalSecrets are served")
		}
	}
	return nil, Problem(steading.ReasonCredentialMissing,
		"the External Secrets operator is not installed on the control plane: ask the platform's operator to install it, or use spec.credentials.secretRef or spec.credentials.age")
}

// externalSecret builds the ExternalSecret for a Context's credential. The Secret that it produces belongs to the tenant, so that Secret
// does not get Steading's ownership labels.
func externalSecret(c Context, m *meta.RESTMapping) *esv1.ExternalSecret {
	ref, name := c.Credentials.ExternalSecret, names.ExternalCredential(c.Claim.Name)
	es := &esv1.ExternalSecret{ObjectMeta: metav1.ObjectMeta{Namespace: c.Claim.Namespace, Name: name}, Spec: esv1.ExternalSecretSpec{
		RefreshInterval: &metav1.Duration{Duration: time.Minute},
		SecretStoreRef:  esv1.SecretStoreRef{Kind: esv1.SecretStoreKind, Name: ref.StoreRef.Name},
		Target: esv1.ExternalSecretTarget{
			Name: name, CreationPolicy: esv1.CreatePolicyOwner, DeletionPolicy: esv1.DeletionPolicyRetain,
			Template: &esv1.ExternalSecretTemplate{
				Metadata: esv1.ExternalSecretTemplateMetadata{Labels: map[string]string{names.LabelContext: c.Claim.Name}}, MergePolicy: esv1.MergePolicyMerge,
			},
		},
		DataFrom: []esv1.ExternalSecretDataFromRemoteRef{{Extract: &esv1.ExternalSecretDataRemoteRef{Key: ref.Key}}},
	}}
	es.SetGroupVersionKind(m.GroupVersionKind)
	framework.Stamp(es, c.Identity)
	return es
}

// stored holds an ExternalSecret in the API version that the cluster serves. It is read unstructured, because a typed client supports only
// one version per Go type. The fields used here are the same in v1 and v1beta1.
type stored struct {
	*unstructured.Unstructured
	typed esv1.ExternalSecret
}

// request creates or updates the Context's ExternalSecret.
func (s Source) request(ctx context.Context, c Context, m *meta.RESTMapping) error {
	want := externalSecret(c, m)
	have, err := s.externalSecret(ctx, c, m)
	if err != nil {
		return err
	}
	if have != nil {
		if err := s.Claims.Ours(ctx, have.Unstructured, c.Identity, framework.ContextClaim(c.Claim)); err != nil {
			return Problem(steading.ReasonCredentialMissing, "%s", err)
		}
		// Compare with Within, which ignores the defaults that the API server adds to the spec.
		if spec, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&want.Spec); err != nil || ensure.Within(spec, have.Object["spec"]) {
			return errors.Wrap(err, "cannot encode the ExternalSecret")
		}
	}
	return ensure.Apply(ctx, s.Client, want, s.Provider)
}

// externalSecret reads the Context's ExternalSecret. It returns nil if there is none.
func (s Source) externalSecret(ctx context.Context, c Context, m *meta.RESTMapping) (*stored, error) {
	es := &stored{Unstructured: &unstructured.Unstructured{}}
	es.SetGroupVersionKind(m.GroupVersionKind)
	key := client.ObjectKey{Namespace: c.Claim.Namespace, Name: names.ExternalCredential(c.Claim.Name)}
	err := s.Reader.Get(ctx, key, es.Unstructured)
	if kerrors.IsNotFound(err) {
		return nil, nil //nolint:nilnil // Nil means not found.
	}
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(es.Object, &es.typed)
	}
	return es, errors.Wrapf(err, "cannot read ExternalSecret %s", key)
}

// ready returns the Ready condition, which is zero until the External Secrets operator has set it.
func (es *stored) ready() esv1.ExternalSecretStatusCondition {
	for _, c := range es.typed.Status.Conditions {
		if c.Type == esv1.ExternalSecretReady {
			return c
		}
	}
	return esv1.ExternalSecretStatusCondition{}
}

// fetched returns nil once the ExternalSecret is ready.
func (s Source) fetched(ctx context.Context, c Context) error {
	m, err := s.mapping()
	if err != nil {
		return err
	}
	es, err := s.externalSecret(ctx, c, m)
	if err != nil {
		return err
	}
	if es == nil {
		return Problem(steading.ReasonCredentialPending, "the ExternalSecret %s has not been created yet", names.ExternalCredential(c.Claim.Name))
	}
	ready := es.ready()
	tracked.sawSync(c, ready.Status)
	switch ready.Status {
	case corev1.ConditionTrue:
		return nil
	case corev1.ConditionFalse:
		return Problem(steading.ReasonCredentialMissing, "the credential cannot be fetched from %s %s, key %s: %s", "SecretStore",
			c.Credentials.ExternalSecret.StoreRef.Name, c.Credentials.ExternalSecret.Key, framework.CleanMessage(ready.Message))
	default:
		return Problem(steading.ReasonCredentialPending, "the External Secrets operator has not reconciled ExternalSecret %s yet; if this persists, check that it is running", es.GetName())
	}
}

// Unrequest deletes the ExternalSecret, if it belongs to this Context. Its Secret is deleted with it.
func (s Source) Unrequest(ctx context.Context, c Context) error {
	tracked.forgetSync(c)
	m, err := s.mapping()
	if errors.As(err, new(*UnreachedError)) {
		return nil
	}
	if err != nil {
		return err
	}
	have, err := s.externalSecret(ctx, c, m)
	if kerrors.IsForbidden(err) {
		// Ignore Forbidden: the provider's RoleBinding is deleted together with the namespace.
		return nil
	}
	if err != nil || have == nil || framework.Ours(have, c.Identity, "") != nil {
		return err
	}
	return errors.Wrap(client.IgnoreNotFound(s.Client.Delete(ctx, have.Unstructured)), "cannot delete the ExternalSecret")
}
