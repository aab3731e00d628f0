package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
)

// Scheme has the types that a client needs for this package.
var Scheme = runtime.NewScheme()

func init() { utilruntime.Must(errors.Join(corev1.AddToScheme(Scheme), v1alpha1.AddToScheme(Scheme))) }

// ErrNoDestination says that a platform makes no backups.
var ErrNoDestination = errors.New("backups are not set up: there is no ClusterProviderConfig default of backup.steading.dev")

// A Getter is a cluster or a [Kit].
type Getter interface {
	Get(ctx context.Context, key client.ObjectKey, into client.Object, opts ...client.GetOption) error
}

// A Destination is a platform's bucket with its keys.
type Destination struct {
	Bucket *bucket.Bucket
	Keys   *bundle.Keys
	// Recipients are those of every new bundle.
	Recipients []string
}

// OpenDestination reads the provider's config. An endpoint, if given, replaces the config's.
func OpenDestination(ctx context.Context, from Getter, endpoint string) (*Destination, error) {
	config, keys, credential := &v1alpha1.ClusterProviderConfig{}, &corev1.Secret{}, &corev1.Secret{}
	err := from.Get(ctx, client.ObjectKey{Name: names.DefaultProviderConfig}, config)
	if kerrors.IsNotFound(err) || errors.Is(err, errNotInKit) {
		return nil, ErrNoDestination
	}
	spec := config.Spec
	if err == nil {
		err = from.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: spec.KeysSecretRef.Name}, keys)
	}
	if err == nil && !spec.Destination.PodIdentity {
		err = from.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: spec.Destination.CredentialsSecretRef.Name}, credential)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read the config of backups and its Secrets: %w", err)
	}
	d := &Destination{}
	if d.Keys, err = bundle.ParseKeys(keys.Data); err != nil {
		return nil, fmt.Errorf("cannot use Secret %s: %w", keys.Name, err)
	}
	d.Recipients = append([]string{d.Keys.Recipient()}, spec.Recipients...)
	spec.Destination.Endpoint = cmp.Or(endpoint, spec.Destination.Endpoint)
	d.Bucket, err = bucket.New(catalog.BucketConfig(spec.Destination, credential))
	return d, err
}
