package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// ErrNoDestination indicates that backups are not configured on a platform.
var ErrNoDestination = errors.New(`backups are not set up: there is no ClusterProviderConfig "default" in the API group backup.steading.dev`)

// A Getter reads Kubernetes objects. [Cluster] and [Kit] implement it.
type Getter interface {
	Get(ctx context.Context, kind schema.GroupVersionKind, namespace, name string) (*unstructured.Unstructured, error)
}

// A Destination holds a platform's backup bucket and backup keys.
type Destination struct {
	Bucket *bucket.Bucket
	Keys   *bundle.Keys
	// Recipients are the recipients of every new bundle.
	Recipients []string
	// PodIdentity is true if the platform has no static credential for the bucket.
	PodIdentity bool

	// tenants lists the tenants that have their own buckets. open connects to such a bucket.
	tenants []tenantConfig
	open    func(destinationConfig) (*bucket.Bucket, error)
}

// Holding returns the buckets that may contain the bundles below a folder. The folder begins with a tenant's name, or is empty for all
// tenants.
func (d *Destination) Holding(folder string) (all bucket.Set, _ error) {
	tenant, _, _ := strings.Cut(folder, "/")
	for _, t := range d.tenants {
		if tenant != "" && tenant != t.Name {
			continue
		}
		for _, config := range t.Destinations {
			b, err := d.open(config)
			if err != nil {
				return nil, fmt.Errorf("cannot use a destination of tenant %s: %w", t.Name, err)
			}
			all = append(all, b)
		}
	}
	return append(all, d.Bucket), nil
}

// CheckKitRecipients returns an error if only the platform could decrypt the kit.
func (d *Destination) CheckKitRecipients(recipients []string) error {
	if slices.Equal(recipients, []string{d.Keys.Recipient()}) {
		return errors.New("the kit's recipient is the platform's own key, so the private key needed to decrypt the kit would be inside the kit: generate another key with age-keygen")
	}
	return nil
}

// OpenDestination reads provider-backup's config and its Secrets, and returns the platform's Destination. If endpoint is not empty, it
// replaces the configured S3 endpoint.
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
		return nil, fmt.Errorf("cannot read the backup configuration and its Secrets: %w", err)
	}
	d := &Destination{PodIdentity: spec.Destination.PodIdentity}
	if d.Keys, err = bundle.ParseKeys(keys.Data); err != nil {
		return nil, fmt.Errorf("cannot use Secret %s: %w", keys.Name, err)
	}
	d.Recipients = append([]string{d.Keys.Recipient()}, spec.Recipients...)
	d.tenants = spec.Tenants
	usual := spec.Destination.Endpoint
	d.open = func(own destinationConfig) (*bucket.Bucket, error) {
		credential := &corev1.Secret{}
		if !own.PodIdentity {
			if err := read(secretKind, names.SystemNamespace, own.CredentialsSecretRef.Name, credential); err != nil {
				return nil, err
			}
		}
		if own.Endpoint == usual {
			own.Endpoint = cmp.Or(endpoint, usual)
		}
		return bucket.New(own.bucket(credential))
	}
	spec.Destination.Endpoint = cmp.Or(endpoint, spec.Destination.Endpoint)
	d.Bucket, err = bucket.New(spec.Destination.bucket(credential))
	return d, err
}
