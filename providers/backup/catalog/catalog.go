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
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/backupdefaults"
	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

// Catalogs opens the catalogs of tenants. They share the connections to the buckets.
type Catalogs struct {
	// Client reads the config, its Secrets and the tenants.
	Client client.Client
	// Clock identifies the bundles that are dated in the future. It is optional.
	Clock clock.PassiveClock

	mu sync.Mutex
	// connections holds the bucket connections by view.
	connections map[view][]connection

	// rights grants the provider temporary permission to access a tenant's Secrets. The mutex named reading is held while the permission is
	// granted.
	rights  tenantrefs.Permissions
	reading sync.Mutex
}

// A Catalog is one tenant's view of the bucket.
type Catalog struct {
	// Config is the provider's configuration. Its Destination is the tenant's own destination, if the tenant has one.
	Config v1alpha1.ProviderConfigSpec
	// Bucket receives new bundles. Buckets contains Bucket, and the buckets that may hold earlier bundles.
	Bucket  *bucket.Bucket
	Buckets bucket.Set
	Keys    *bundle.Keys
	// Tenant identifies the catalog's tenant. Settings is the Tenant's spec.backup, without the platform's defaults.
	Tenant   runtimev1.Identity
	Settings steading.TenantBackup
	// TenantSpec goes into new bundles, so that the Tenant can be created again.
	TenantSpec steading.TenantSpec
	// Encryption holds the keys that an owner has chosen for new bundles. Key refers to the Secret with a private key that an owner has
	// provided. Both may be nil.
	Encryption *v1alpha1.Encryption
	Key        *steading.LocalSecretReference
	// Target is the environment to restore into. It is set if bundles are selected only by that environment's name.
	Target *steading.Environment

	client   client.Reader
	catalogs *Catalogs
	// claimUID is the UID of the Tenant. Tenant.UID is the UID of its composite.
	claimUID types.UID
	// adopted lists the UIDs of other tenants whose bundles the operator has allowed this tenant to use.
	adopted string
	// earlier holds the destinations of Buckets[1:].
	earlier []v1alpha1.Destination
}

// Open reads the config and the keys, and returns the tenant's catalog. It does not contact the bucket.
func (cs *Catalogs) Open(ctx context.Context, tenant string) (*Catalog, error) {
	return cs.open(ctx, view{tenant: tenant})
}

// OpenFor is like [Catalogs.Open], but signs URLs for backup pods on the named context.
func (cs *Catalogs) OpenFor(ctx context.Context, tenant, contextName string) (*Catalog, error) {
	return cs.open(ctx, view{tenant: tenant, remote: contextName != "" && contextName != steading.PlatformContext})
}

// A view selects a tenant's buckets. remote is true for backup pods outside the platform's cluster.
type view struct {
	tenant string
	remote bool
}

func (v view) destinations(config *v1alpha1.ProviderConfigSpec) []v1alpha1.Destination {
	all := config.DestinationsOf(v.tenant)
	for i, d := range all {
		if v.remote && d.PublicEndpoint != "" {
			all[i].UnitEndpoint = d.PublicEndpoint
		}
	}
	return all
}

func (cs *Catalogs) open(ctx context.Context, v view) (*Catalog, error) {
	tenant := v.tenant
	config, home, claim := &v1alpha1.ClusterProviderConfig{}, &runtimev1.Home{}, &steading.Tenant{}
	if cs.Client.Get(ctx, client.ObjectKey{Name: names.DefaultProviderConfig}, config) != nil {
		return nil, errors.New(`backups are not set up: an operator has to create the ClusterProviderConfig "default" in the API group backup.steading.dev`)
	}
	keys := &corev1.Secret{}
	get := func(name string, obj client.Object) error {
		return cs.Client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: name}, obj)
	}
	err := cmp.Or(get(tenant, claim), get(names.Home(tenant), home), get(config.Spec.KeysSecretRef.Name, keys))
	// An operator may delete the credential of a bucket that is no longer in use. That must not block new backups.
	config.Spec.EarlierDestinations = slices.DeleteFunc(config.Spec.EarlierDestinations, func(d v1alpha1.Destination) bool {
		return !d.PodIdentity && kerrors.IsNotFound(get(d.CredentialsSecretRef.Name, &corev1.Secret{}))
	})
	destinations := v.destinations(&config.Spec)
	var buckets []bucket.Config
	for _, d := range destinations {
		credential := &corev1.Secret{}
		if err == nil && !d.PodIdentity {
			err = get(d.CredentialsSecretRef.Name, credential)
		}
		buckets = append(buckets, BucketConfig(d, credential))
	}
	if err != nil {
		return nil, errors.Wrapf(err, "cannot read a backup Secret in namespace %s (ask an operator)", names.SystemNamespace)
	}
	c := &Catalog{
		Config: config.Spec, Tenant: home.Spec.ForProvider.Identity, Settings: backupdefaults.Explicit(claim.Spec.Backup),
		client: cs.Client, catalogs: cs, claimUID: claim.UID, adopted: claim.Annotations[names.AnnotationAdoptFrom], earlier: destinations[1:],
	}
	c.Config.Destination = destinations[0]
	c.TenantSpec = claim.Spec
	if c.Keys, err = bundle.ParseKeys(keys.Data); err != nil {
		return nil, errors.Wrapf(err, "cannot use the keys in Secret %s/%s", keys.Namespace, keys.Name)
	}
	c.Buckets, err = cs.connect(v, buckets)
	if err != nil {
		return nil, errors.Wrap(err, "cannot use the backup destination")
	}
	c.Bucket = c.Buckets[0]
	return c, nil
}

// Current returns a catalog limited to the bucket that receives new bundles. A new bundle never refers to a bundle in another bucket, and
// is not blocked when another bucket is down.
func (c *Catalog) Current() *Catalog {
	current := *c
	current.Buckets = c.Buckets[:1]
	return &current
}

// BucketConfig builds a bucket config from a destination and its credential.
func BucketConfig(d v1alpha1.Destination, credential *corev1.Secret) bucket.Config {
	entry := func(key string) string { return strings.TrimSpace(string(credential.Data[key])) }
	var lock bucket.Lock
	if d.Lock != nil {
		lock = bucket.Lock{Mode: strings.ToUpper(d.Lock.Mode), Period: d.Lock.Period.Duration()}
	}
	return bucket.Config{
		Endpoint: d.Endpoint, UnitEndpoint: d.UnitEndpoint, PublicEndpoint: d.PublicEndpoint, Region: d.Region, Bucket: d.Bucket, Prefix: d.Prefix,
		CA: []byte(d.CABundle), VirtualHosted: d.VirtualHosted, PodIdentity: d.PodIdentity, MaxParts: int64(d.MaxParts), Lock: lock,
		AccessKeyID: entry("accessKeyID"), SecretAccessKey: entry("secretAccessKey"), SessionToken: entry("sessionToken"),
	}
}

type connection struct {
	config bucket.Config
	bucket *bucket.Bucket
}

// connect returns the buckets for configs. It reuses any tenant's connection with the same config, and drops the connections that this
// view no longer uses.
func (cs *Catalogs) connect(v view, configs []bucket.Config) (set bucket.Set, _ error) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	var own []connection
	for _, config := range configs {
		b, err := cs.bucketFor(v, config)
		if err != nil {
			return nil, err
		}
		own = append(own, connection{config, b})
		set = append(set, b)
	}
	if cs.connections == nil {
		cs.connections = map[view][]connection{}
	}
	cs.connections[v] = own
	return set, nil
}

func (cs *Catalogs) bucketFor(v view, config bucket.Config) (*bucket.Bucket, error) {
	same := func(c connection) bool { return equality.Semantic.DeepEqual(config, c.config) }
	if i := slices.IndexFunc(cs.connections[v], same); i >= 0 {
		return cs.connections[v][i].bucket, nil
	}
	for _, others := range cs.connections {
		if i := slices.IndexFunc(others, same); i >= 0 {
			return others[i].bucket, nil
		}
	}
	return bucket.New(config)
}

// Recipients returns the recipients of the tenant's new bundles. They include the platform, unless there are [Catalog.OwnKeys].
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
		return errors.Wrap(err, "cannot encrypt to the recipients (numbered in this order: the platform's key, the ClusterProviderConfig's recipients, the Tenant's recipients)")
	}
	return c.Bucket.Check(ctx)
}

// CheckPublic returns an error if the bucket that receives new bundles is reachable only in the platform's cluster.
func (c *Catalog) CheckPublic() error {
	if backupdefaults.IsClusterLocal(c.Config.Destination) {
		return errors.New("the platform's object store has no URL outside its cluster: ask an operator to run kubectl steading install with --zone or --bucket")
	}
	return nil
}

// Host returns the hostname or IP address that backup pods use to connect to the bucket.
func (c *Catalog) Host() string { return hostOf(c.Config.Destination) }

// Port returns the port that backup pods use to connect to the bucket.
func (c *Catalog) Port() int32 { return portOf(c.Config.Destination) }

// EarlierStores returns the ports and networks that backup pods use to connect to the buckets with earlier backups.
func (c *Catalog) EarlierStores() (all []runtimev1.StoreAddress) {
	for _, d := range c.earlier {
		all = append(all, runtimev1.StoreAddress{Host: hostOf(d), Port: portOf(d), Networks: d.UnitNetworks})
	}
	return all
}

func hostOf(d v1alpha1.Destination) string {
	u, err := url.Parse(strings.ToLower(cmp.Or(d.UnitEndpoint, d.Endpoint)))
	switch {
	case err != nil:
		return ""
	case d.VirtualHosted:
		return d.Bucket + "." + u.Hostname()
	default:
		return u.Hostname()
	}
}

func portOf(d v1alpha1.Destination) int32 {
	endpoint := cmp.Or(d.UnitEndpoint, d.Endpoint)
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
