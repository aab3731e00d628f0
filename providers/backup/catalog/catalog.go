// Package catalog finds a tenant's bundles in the bucket that the operator has configured.
//
// The bucket is the source of truth. A bundle can be restored without a TenantExport, and a missing one is recreated.
package catalog

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

// Catalogs opens the catalogs of tenants. They share the connections to the bucket.
type Catalogs struct {
	// Client reads the config, its Secrets and the tenants.
	Client client.Client

	mu     sync.Mutex
	config bucket.Config
	bucket *bucket.Bucket

	// rights let the provider read an owner's key. Reading is held meanwhile.
	rights  tenantrefs.Rights
	reading sync.Mutex
}

// A Catalog is one tenant's view of the bucket.
type Catalog struct {
	Config v1alpha1.ProviderConfigSpec
	Bucket *bucket.Bucket
	Keys   *bundle.Keys
	// Tenant is the catalog's tenant. Its Settings are zero without spec.backup.
	Tenant   runtimev1.Identity
	Settings steading.TenantBackup
	// Encryption has the keys that an owner has chosen for new bundles, and Key names the one that an owner has lent. Both may be nil.
	Encryption *v1alpha1.Encryption
	Key        *steading.LocalSecretReference

	client   client.Reader
	catalogs *Catalogs
	// adopted is the UID of another tenant whose bundles the operator has given to this one.
	adopted string
}

// Open reads the config and the keys. It does not talk to the bucket.
func (cs *Catalogs) Open(ctx context.Context, tenant string) (*Catalog, error) {
	config, home, claim := &v1alpha1.ClusterProviderConfig{}, &runtimev1.Home{}, &steading.Tenant{}
	if cs.Client.Get(ctx, client.ObjectKey{Name: names.DefaultProviderConfig}, config) != nil {
		return nil, errors.New("backups are not set up: an operator has to create the ClusterProviderConfig default of backup.steading.dev")
	}
	keys, credential := &corev1.Secret{}, &corev1.Secret{}
	get := func(name string, obj client.Object) error {
		return cs.Client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: name}, obj)
	}
	err := cmp.Or(get(tenant, claim), get(names.Home(tenant), home), get(config.Spec.KeysSecretRef.Name, keys))
	if d := config.Spec.Destination; err == nil && !d.PodIdentity {
		err = get(d.CredentialsSecretRef.Name, credential)
	}
	if err != nil {
		return nil, errors.Wrapf(err, "backups need an operator in namespace %s", names.SystemNamespace)
	}
	c := &Catalog{
		Config: config.Spec, Tenant: home.Spec.ForProvider.Identity, Settings: ptr.Deref(claim.Spec.Backup, steading.TenantBackup{}),
		client: cs.Client, catalogs: cs, adopted: claim.Annotations[names.AnnotationAdoptFrom],
	}
	if c.Keys, err = bundle.ParseKeys(keys.Data); err != nil {
		return nil, errors.Wrapf(err, "cannot use the keys in Secret %s/%s", keys.Namespace, keys.Name)
	}
	c.Bucket, err = cs.connect(BucketConfig(config.Spec.Destination, credential))
	return c, errors.Wrap(err, "cannot use the destination of backups")
}

// BucketConfig joins a destination and its credential.
func BucketConfig(d v1alpha1.Destination, credential *corev1.Secret) bucket.Config {
	entry := func(key string) string { return strings.TrimSpace(string(credential.Data[key])) }
	var lock bucket.Lock
	if d.Lock != nil {
		lock = bucket.Lock{Mode: strings.ToUpper(d.Lock.Mode), Period: d.Lock.Period.Duration()}
	}
	return bucket.Config{
		Endpoint: d.Endpoint, UnitEndpoint: d.UnitEndpoint, Region: d.Region, Bucket: d.Bucket, Prefix: d.Prefix,
		CA: []byte(d.CABundle), VirtualHosted: d.VirtualHosted, PodIdentity: d.PodIdentity, MaxParts: int64(d.MaxParts), Lock: lock,
		AccessKeyID: entry("accessKeyID"), SecretAccessKey: entry("secretAccessKey"), SessionToken: entry("sessionToken"),
	}
}

func (cs *Catalogs) connect(config bucket.Config) (_ *bucket.Bucket, err error) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	if cs.bucket == nil || !equality.Semantic.DeepEqual(config, cs.config) {
		cs.config = config
		cs.bucket, err = bucket.New(config)
	}
	return cs.bucket, err
}

// Recipients of the tenant's new bundles. The platform is among them, unless there are [Catalog.OwnKeys].
func (c *Catalog) Recipients() []string {
	if own := c.OwnKeys(); own != nil {
		return own.Recipients
	}
	return slices.Concat([]string{c.Keys.Recipient()}, c.Config.Recipients, c.Settings.Recipients)
}

// Check returns an error if a bundle could not be written now.
func (c *Catalog) Check(ctx context.Context) error {
	if _, err := bundle.ParseRecipients(c.Recipients()); err != nil && c.OwnKeys() != nil {
		return errors.Wrap(err, "cannot encrypt to the tenant's own keys")
	} else if err != nil {
		return errors.Wrap(err, "cannot encrypt to the platform's key, the config's recipients and the Tenant's, in this order")
	}
	return c.Bucket.Check(ctx)
}

// Port at which units reach the bucket.
func (c *Catalog) Port() int32 {
	endpoint := cmp.Or(c.Config.Destination.UnitEndpoint, c.Config.Destination.Endpoint)
	if u, err := url.Parse(endpoint); err == nil {
		if port, err := strconv.ParseInt(u.Port(), 10, 32); err == nil {
			return int32(port)
		}
	}
	if strings.HasPrefix(endpoint, "http:") {
		return 80
	}
	return 443
}
