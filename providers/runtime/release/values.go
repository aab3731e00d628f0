package release

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/render"
)

const (
	kindSecret = "Secret"
	// defaultKey is the key that is read if an entry of valuesFrom specifies no key.
	defaultKey = "values.yaml"
)

// A valuesSource reads the Secrets and ConfigMaps that an Environment refers to.
type valuesSource interface {
	// versions returns the versions of the valuesFrom objects. It also watches the objects, so that a change enqueues the Release.
	versions(ctx context.Context, mg *v1alpha1.Release) ([]string, error)
	// read returns the merged values, and a redactor for the values that come from Secrets.
	read(ctx context.Context, p v1alpha1.ReleaseParameters) (map[string]any, redactor, error)
	// settings returns a workspace's settings. It also watches their source objects, so that a change enqueues the Release.
	settings(ctx context.Context, mg *v1alpha1.Release) (settings, error)
	// unfollow removes the watches and the read permission.
	unfollow(ctx context.Context, mg *v1alpha1.Release) error
}

// A valuesError explains why values cannot be used. Its message never quotes the values.
type valuesError struct{ msg string }

func (e *valuesError) Error() string { return e.msg }

// unusable returns a helm.RefusedError for invalid values. The deployment is then retried only rarely, until the values change.
func unusable(format string, args ...any) error {
	return &helm.RefusedError{Err: &valuesError{fmt.Sprintf(format, args...)}}
}

// tenantValues implements valuesSource with the Secrets and ConfigMaps in the claim's namespace.
type tenantValues struct {
	reader  client.Reader // uncached
	rights  tenantrefs.Permissions
	watches *tenantrefs.Watches
	// renderer parses large or aliased YAML in a child process.
	renderer *render.Renderer
}

func valuesRoleBinding(p v1alpha1.ReleaseParameters) *rbacv1.RoleBinding {
	reader := names.RuntimeContainer
	if p.Component != nil {
		reader = p.Component.Name
	}
	name := names.ValuesReader(p.Identity.Environment, reader)
	return tenantrefs.Binding(names.ProviderRuntime, p.Claim.Namespace, name, names.ComponentValuesReader, p.Identity)
}

func (r tenantValues) versions(ctx context.Context, mg *v1alpha1.Release) ([]string, error) {
	p := mg.Spec.ForProvider
	if p.Component == nil {
		return nil, nil
	}
	if len(p.Component.ValuesFrom) == 0 {
		return nil, r.unfollow(ctx, mg)
	}
	if err := r.follow(ctx, mg, p.Component.ValuesFrom); err != nil {
		return nil, err
	}
	versions := make([]string, 0, len(p.Component.ValuesFrom))
	for _, from := range p.Component.ValuesFrom {
		v, err := r.version(ctx, p, from)
		if err != nil {
			return nil, err
		}
		versions = append(versions, v)
	}
	return versions, nil
}

// follow obtains read access to the objects and watches them for the Release.
func (r tenantValues) follow(ctx context.Context, mg *v1alpha1.Release, objects []steading.ValuesFrom) error {
	p := mg.Spec.ForProvider
	if err := r.rights.Grant(ctx, valuesRoleBinding(p), p.Identity, framework.EnvironmentClaim(p.Claim)); err != nil {
		return err
	}
	subjects := make([]tenantrefs.Subject, 0, len(objects))
	for _, from := range objects {
		subjects = append(subjects, subjectOf(p, from))
	}
	r.watches.Of(ctx, mg.Name, subjects...)
	return nil
}

func subjectOf(p v1alpha1.ReleaseParameters, from steading.ValuesFrom) tenantrefs.Subject {
	s := tenantrefs.Subject{Resource: tenantrefs.ConfigMaps, Key: client.ObjectKey{Namespace: p.Claim.Namespace, Name: from.Name}}
	if from.Kind == kindSecret {
		s.Resource = tenantrefs.Secrets
	}
	return s
}

// version identifies an object's revision and the key used. It reads only metadata.
func (r tenantValues) version(ctx context.Context, p v1alpha1.ReleaseParameters, from steading.ValuesFrom) (string, error) {
	m := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: from.Kind}}
	err := r.reader.Get(ctx, client.ObjectKey{Namespace: p.Claim.Namespace, Name: from.Name}, m)
	if client.IgnoreNotFound(err) != nil {
		return "", errors.Wrapf(err, "cannot check %s %s, which valuesFrom refers to", from.Kind, from.Name)
	}
	return strings.Join([]string{from.Kind, from.Name, keyOfValues(from), string(m.UID), m.ResourceVersion}, "/"), nil
}

func keyOfValues(from steading.ValuesFrom) string { return cmp.Or(from.Key, defaultKey) }

// These limits apply to values, because parsing values can take up to 300 times their size in memory.
const (
	// maxValues is the maximum total size of a component's values, in bytes.
	maxValues = 1 << 20
	// maxInline is the size in bytes of the largest document that the provider parses in its own process. A child process parses larger
	// documents.
	maxInline = 16 << 10
)

// read merges the objects' values in order. Later values take precedence.
func (r tenantValues) read(ctx context.Context, p v1alpha1.ReleaseParameters) (map[string]any, redactor, error) {
	merged := map[string]any{}
	var s redactor
	if len(p.Component.ValuesFrom) == 0 {
		return merged, s, nil
	}
	end, err := r.renderer.AcquireSlot(ctx, p.Identity.Tenant)
	if err != nil {
		return nil, s, err
	}
	defer end()
	left := maxValues
	for _, from := range p.Component.ValuesFrom {
		raw, err := r.raw(ctx, p, from)
		if err != nil {
			return nil, s, err
		}
		if left -= len(raw); left < 0 {
			return nil, s, unusable("the values that component %s takes from Secrets and ConfigMaps are larger than 1 MiB together: make them smaller", p.Component.Name)
		}
		values, err := decodeYAML(raw)
		if err != nil {
			// Drop the parser's error, which may quote a line of a Secret.
			return nil, s, unusable("key %s of %s %s is not a YAML map of values: correct it", keyOfValues(from), from.Kind, from.Name)
		}
		if from.Kind == kindSecret {
			s.add(values)
		}
		merged = render.Merge(values, merged)
	}
	return merged, s, nil
}

func decodeYAML(document []byte) (map[string]any, error) {
	raw, err := render.ValuesAsJSON(document)
	if err != nil {
		return nil, err
	}
	return render.DecodeValues(raw)
}

// raw returns one object's values in a form that is cheap to parse.
func (r tenantValues) raw(ctx context.Context, p v1alpha1.ReleaseParameters, from steading.ValuesFrom) ([]byte, error) {
	raw, err := r.stored(ctx, p, from)
	if err != nil || len(raw) <= maxInline && !bytes.ContainsRune(raw, '&') {
		return raw, err
	}
	// Parse large documents and those with anchors in a child process, because YAML aliases can expand without bound.
	raw, err = r.renderer.Values(ctx, raw)
	if errors.As(err, new(*render.RefusedError)) {
		return nil, unusable("key %s of %s %s cannot be used: %v: correct it", keyOfValues(from), from.Kind, from.Name, err)
	}
	return raw, errors.Wrapf(err, "cannot read key %s of %s %s", keyOfValues(from), from.Kind, from.Name)
}

// stored returns one object's values as stored.
func (r tenantValues) stored(ctx context.Context, p v1alpha1.ReleaseParameters, from steading.ValuesFrom) ([]byte, error) {
	key := client.ObjectKey{Namespace: p.Claim.Namespace, Name: from.Name}
	data, _, err := r.data(ctx, key, from.Kind)
	if kerrors.IsNotFound(err) {
		return nil, unusable("there is no %s %s in namespace %s: create it, or correct valuesFrom of component %s"+tenantrefs.KustomizeHint,
			from.Kind, from.Name, p.Claim.Namespace, p.Component.Name)
	}
	if err != nil {
		return nil, errors.Wrapf(err, "cannot read %s %s, which valuesFrom refers to", from.Kind, from.Name)
	}
	raw, ok := data[keyOfValues(from)]
	if !ok {
		return nil, unusable("%s %s has no key %s: add it, or correct valuesFrom of component %s", from.Kind, from.Name, keyOfValues(from), p.Component.Name)
	}
	return raw, nil
}

func (r tenantValues) data(ctx context.Context, key client.ObjectKey, kind string) (map[string][]byte, types.UID, error) {
	if kind == kindSecret {
		s := &corev1.Secret{}
		err := r.reader.Get(ctx, key, s)
		return s.Data, s.UID, err
	}
	c := &corev1.ConfigMap{}
	err := r.reader.Get(ctx, key, c)
	data := map[string][]byte{}
	for k, v := range c.BinaryData {
		data[k] = v
	}
	for k, v := range c.Data {
		data[k] = []byte(v)
	}
	return data, c.UID, err
}

func (r tenantValues) unfollow(ctx context.Context, mg *v1alpha1.Release) error {
	p := mg.Spec.ForProvider
	if p.Component == nil && p.Workspace == nil {
		return nil
	}
	r.watches.Of(ctx, mg.Name)
	err := r.rights.Reader.Get(ctx, client.ObjectKeyFromObject(valuesRoleBinding(p)), &rbacv1.RoleBinding{})
	if kerrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return errors.Wrap(err, "cannot check for the permission to read the component's values")
	}
	return r.rights.Revoke(ctx, valuesRoleBinding(p))
}
