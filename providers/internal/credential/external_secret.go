package credential

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/keep"
	"github.com/steading-dev/steading/providers/internal/kit"
)

var externalSecretKind = schema.GroupKind{Group: "external-secrets.io", Kind: "ExternalSecret"}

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
		"the External Secrets operator is not installed on the control plane: ask the operator of the platform for it, or use spec.credentials.secretRef or age")
}

// externalSecret builds the ExternalSecret for a Context's credential. The resulting Secret belongs to the tenant, so it is not
// stamped as ours.
func externalSecret(c Context, m *meta.RESTMapping) *unstructured.Unstructured {
	ref := c.Credentials.ExternalSecret
	u := &unstructured.Unstructured{Object: map[string]any{
		"spec": map[string]any{
			"refreshInterval": "1m0s",
			"secretStoreRef":  map[string]any{"kind": "SecretStore", "name": ref.StoreRef.Name},
			"target": map[string]any{
				"name":           names.ExternalCredential(c.Claim.Name),
				"creationPolicy": "Owner",
				"deletionPolicy": "Retain",
				"template":       map[string]any{"metadata": map[string]any{"labels": map[string]any{names.LabelContext: c.Claim.Name}}, "mergePolicy": "Merge"},
			},
			"dataFrom": []any{map[string]any{"extract": map[string]any{"key": ref.Key}}},
		},
	}}
	u.SetGroupVersionKind(m.GroupVersionKind)
	u.SetNamespace(c.Claim.Namespace)
	u.SetName(names.ExternalCredential(c.Claim.Name))
	kit.Stamp(u, c.Identity)
	return u
}

// request creates or updates the Context's ExternalSecret.
func (s Source) request(ctx context.Context, c Context, m *meta.RESTMapping) error {
	want := externalSecret(c, m)
	have, err := s.externalSecret(ctx, c, m)
	if err != nil {
		return err
	}
	if have != nil {
		if err := s.Claims.Ours(ctx, have, c.Identity, kit.ContextClaim(c.Claim)); err != nil {
			return Problem(steading.ReasonCredentialMissing, "%s", err)
		}
		if keep.Within(want.Object["spec"], have.Object["spec"]) {
			return nil
		}
	}
	return keep.Apply(ctx, s.Client, want, s.Provider)
}

// externalSecret reads the Context's ExternalSecret. It returns nil if there is none.
func (s Source) externalSecret(ctx context.Context, c Context, m *meta.RESTMapping) (*unstructured.Unstructured, error) {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(m.GroupVersionKind)
	key := client.ObjectKey{Namespace: c.Claim.Namespace, Name: names.ExternalCredential(c.Claim.Name)}
	err := s.Reader.Get(ctx, key, u)
	if kerrors.IsNotFound(err) {
		return nil, nil //nolint:nilnil // Nil means not found.
	}
	return u, errors.Wrapf(err, "cannot read ExternalSecret %s", key)
}

// fetched returns nil once the ExternalSecret is ready.
func (s Source) fetched(ctx context.Context, c Context) error {
	m, err := s.mapping()
	if err != nil {
		return err
	}
	u, err := s.externalSecret(ctx, c, m)
	if err != nil {
		return err
	}
	if u == nil {
		return Problem(steading.ReasonCredentialPending, "the ExternalSecret %s has not been made yet", names.ExternalCredential(c.Claim.Name))
	}
	seen := struct {
		Status xpv2.ConditionedStatus `json:"status"`
	}{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, &seen); err != nil {
		return errors.Wrapf(err, "cannot read the status of ExternalSecret %s", u.GetName())
	}
	switch ready := seen.Status.GetCondition(xpv2.TypeReady); ready.Status {
	case corev1.ConditionTrue:
		return nil
	case corev1.ConditionFalse:
		return Problem(steading.ReasonCredentialMissing, "the credential cannot be fetched from %s %s, key %s: %s", "SecretStore",
			c.Credentials.ExternalSecret.StoreRef.Name, c.Credentials.ExternalSecret.Key, kit.CleanMessage(ready.Message))
	default:
		return Problem(steading.ReasonCredentialPending, "the External Secrets operator has not answered to ExternalSecret %s yet; if that stays so it does not run", u.GetName())
	}
}

// Unrequest deletes the ExternalSecret, if it is ours. The Secret goes with it.
func (s Source) Unrequest(ctx context.Context, c Context) error {
	m, err := s.mapping()
	if errors.As(err, new(*UnreachedError)) {
		return nil
	}
	if err != nil {
		return err
	}
	have, err := s.externalSecret(ctx, c, m)
	if kerrors.IsForbidden(err) {
		// The provider's RoleBinding is deleted with the namespace.
		return nil
	}
	if err != nil || have == nil || kit.Ours(have, c.Identity, "") != nil {
		return err
	}
	return errors.Wrap(client.IgnoreNotFound(s.Client.Delete(ctx, have)), "cannot delete the ExternalSecret")
}
