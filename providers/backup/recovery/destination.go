package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// ErrNoDestination says that a platform makes no backups.
var ErrNoDestination = errors.New("backups are not set up: there is no ClusterProviderConfig default of backup.steading.dev")

// A Getter is a [Cluster] or a [Kit].
type Getter interface {
	Get(ctx context.Context, kind schema.GroupVersionKind, namespace, name string) (*unstructured.Unstructured, error)
}

// A Destination is a platform's bucket with its keys.
type Destination struct {
	Bucket *bucket.Bucket
	Keys   *bundle.Keys
	// Recipients are those of every new bundle.
	Recipients []string
	// PodIdentity says that the platform has no static credential for the bucket.
	PodIdentity bool
}

// OpenDestination reads the provider's config. An endpoint, if given, replaces the config's.
func OpenDestination(ctx context.Context, from Getter, endpoint string) (*Destination, error) {
	read := func(kind schema.GroupVersionKind, namespace, name string, into any) error {
		o, err := from.Get(ctx, kind, namespace, name)
		if err != nil {
			return err
		}
		return runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, into)
	}
	config, keys, credential := &providerConfig{}, &corev1.Secret{}, &corev1.Secret{}
	err := read(kindOf("backup", configKind), "", names.DefaultProviderConfig, config)
	if kerrors.IsNotFound(err) || errors.Is(err, errNotInKit) {
		return nil, ErrNoDestination
	}
	spec := config.Spec
	if err == nil {
		err = read(secretKind, names.SystemNamespace, spec.KeysSecretRef.Name, keys)
	}
	if err == nil && !spec.Destination.PodIdentity {
		err = read(secretKind, names.SystemNamespace, spec.Destination.CredentialsSecretRef.Name, credential)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read the config of backups and its Secrets: %w", err)
	}
	d := &Destination{PodIdentity: spec.Destination.PodIdentity}
	if d.Keys, err = bundle.ParseKeys(keys.Data); err != nil {
		return nil, fmt.Errorf("cannot use Secret %s: %w", keys.Name, err)
	}
	d.Recipients = append([]string{d.Keys.Recipient()}, spec.Recipients...)
	spec.Destination.Endpoint = cmp.Or(endpoint, spec.Destination.Endpoint)
	d.Bucket, err = bucket.New(spec.Destination.bucket(credential))
	return d, err
}
