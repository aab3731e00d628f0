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
	// InCluster is true if Bucket is in the platform's built-in object store.
	InCluster bool

	// store is the built-in object store, if it holds only earlier bundles.
	store *bucket.Bucket
	// earlier lists the buckets that were the platform's destination before.
	earlier []destinationConfig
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
	all = append(all, d.Bucket)
	for _, config := range d.earlier {
		b, err := d.open(config)
		if kerrors.IsNotFound(err) || errors.Is(err, errNotInKit) { // The provider also ignores a bucket without its Secret.
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("cannot use the earlier destination %s: %w", config.Bucket, err)
		}
		all = append(all, b)
	}
	if d.store != nil {
		all = append(all, d.store)
	}
	return all, nil
}

// CheckKitRecipients returns an error if only the platform could decrypt the kit.
func (d *Destination) CheckKitRecipients(recipients []string) error {
	if slices.Equal(recipients, []string{d.Keys.Recipient()}) {
		return errors.New("the kit's recipient is the platform's own key, so the private key needed to decrypt the kit would be inside the kit: generate another key with age-keygen")
	}
	return nil
}

// OpenDestination reads provider-backup's config and its Secrets, and returns the platform's Destination. If endpoint is not empty, it
// replaces the S3 endpoint of the default bucket. A kit's object store is used only if the kit has no other destination, because the store
// is usually lost with its cluster.
func OpenDestination(ctx context.Context, from Getter, endpoint string) (*Destination, error) {
	config, err := readConfig(ctx, from)
	if err != nil {
		return nil, err
	}
	spec, keys := config.Spec, &corev1.Secret{}
	if err := readSecret(ctx, from, spec.KeysSecretRef.Name, keys); err != nil {
		return nil, err
	}
	usual := cmp.Or(spec.Destination, spec.ObjectStore, &destinationConfig{})
	d := &Destination{PodIdentity: usual.PodIdentity, InCluster: usual == spec.ObjectStore, earlier: spec.Earlier, tenants: spec.Tenants}
	d.Keys, err = bundle.ParseKeys(keys.Data)
	if err != nil {
		return nil, fmt.Errorf("cannot use Secret %s: %w", keys.Name, err)
	}
	d.Recipients = append([]string{d.Keys.Recipient()}, spec.Recipients...)
	d.open = func(own destinationConfig) (*bucket.Bucket, error) {
		if own.Endpoint == usual.Endpoint {
			return openBucket(ctx, from, own, endpoint)
		}
		return openBucket(ctx, from, own, "")
	}
	d.Bucket, err = d.open(*usual)
	if _, live := from.(Cluster); err == nil && live && !d.InCluster && spec.ObjectStore != nil {
		d.store, err = d.open(*spec.ObjectStore)
	}
	return d, err
}

// Surviving returns the backups that a recovery can restore: those in the kit's buckets and, if the lost platform had an object store,
// those in the new platform's store, which may have kept the volume. It returns [ErrNoDestination] if the platform will have no backups.
func Surviving(ctx context.Context, k *Kit, c Cluster, endpoint string) (*Backups, error) {
	d, err := OpenDestination(ctx, k, endpoint)
	if err != nil {
		return nil, err
	}
	saved, _ := readConfig(ctx, k) // OpenDestination has read it.
	if saved.Spec.ObjectStore == nil {
		return d.Backups(ctx, "")
	}
	live, err := readConfig(ctx, c)
	if err == nil && live.Spec.ObjectStore != nil {
		d.store, err = openBucket(ctx, c, *live.Spec.ObjectStore, "")
	}
	switch {
	case err != nil && !errors.Is(err, ErrNoDestination):
		return nil, err
	case d.InCluster && d.store == nil:
		return nil, ErrNoDestination
	case d.InCluster:
		d.Bucket, d.store = d.store, nil
	}
	return d.Backups(ctx, "")
}

// openBucket returns a client that reaches a destination from the user's computer, at endpoint if that is not empty.
func openBucket(ctx context.Context, from Getter, d destinationConfig, endpoint string) (*bucket.Bucket, error) {
	credential := &corev1.Secret{}
	if !d.PodIdentity {
		if err := readSecret(ctx, from, d.CredentialsSecretRef.Name, credential); err != nil {
			return nil, err
		}
	}
	config := d.bucket(credential)
	config.Endpoint = cmp.Or(endpoint, d.PublicEndpoint, d.Endpoint)
	if c, _ := from.(Cluster); c.DialStore != nil && endpoint == "" && strings.HasPrefix(d.Endpoint, "http://"+names.ObjectStoreHost+":") {
		config.Dial = c.DialStore
		config.Endpoint = "http://localhost" // DialStore ignores the address, and no HTTP proxy applies to this hostname.
	}
	return bucket.New(config)
}

// readConfig returns provider-backup's config, or [ErrNoDestination].
func readConfig(ctx context.Context, from Getter) (*providerConfig, error) {
	config := &providerConfig{}
	err := read(ctx, from, backupConfigKind, "", names.DefaultProviderConfig, config)
	if kerrors.IsNotFound(err) || errors.Is(err, errNotInKit) {
		return nil, ErrNoDestination
	}
	return config, err
}

func readSecret(ctx context.Context, from Getter, name string, into *corev1.Secret) error {
	return read(ctx, from, secretKind, names.SystemNamespace, name, into)
}

func read(ctx context.Context, from Getter, kind schema.GroupVersionKind, namespace, name string, into any) error {
	o, err := from.Get(ctx, kind, namespace, name)
	if err != nil {
		return fmt.Errorf("cannot read the backup configuration and its Secrets: %w", err)
	}
	return runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, into)
}
