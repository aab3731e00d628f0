package clusterclient

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"helm.sh/helm/v3/pkg/action"
	"helm.sh/helm/v3/pkg/chartutil"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/kubernetes/scheme"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/transport"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Kind distinguishes the platform's cluster from tenants' clusters.
type Kind string

// Kinds of clusters.
const (
	// Platform is the cluster that the control plane runs on.
	Platform Kind = "platform"
	// Context is a registered cluster.
	Context Kind = "context"
)

const (
	requestTimeout = 15 * time.Second
	syncTimeout    = 2 * time.Second
	// versionAge is how long an API server's version and kinds are cached.
	versionAge = 5 * time.Minute
)

// A Cluster holds the clients and caches of one cluster.
type Cluster struct {
	// Name is the cluster's name from [NameOf].
	Name string
	// Client is an uncached client with the provider's credential for the cluster.
	Client client.Client
	// Cache holds all Namespaces, and the objects of other watched kinds that have an environment label.
	Cache client.Reader
	// Metadata reads the metadata of any kind, uncached.
	Metadata metadata.Interface
	// Pods reads the logs of pods with the provider's credential.
	Pods corev1client.PodsGetter
	// Discovery is cached. It is refreshed every few minutes while charts are deployed, and when a kind is unknown.
	Discovery discovery.CachedDiscoveryInterface
	Mapper    *Mapper

	anonymous *rest.Config // without credentials, on a shared transport
	breaker   *breaker
	informers cache.Cache
	dispatch  func(string, client.Object)
	tokens    tokens
	holdings  *tenantMemory   // shared by the tenant's clusters; nil for the platform's cluster, which has no limits
	memory    *informerMemory // nil for the platform's cluster
	// excess is the error for the exceeded memory limit that stopped the watches, or nil.
	excess atomic.Pointer[ExcessError]
	// exceeded is closed to stop the watches.
	exceeded chan struct{}
	// watched is when the watches started, or nil.
	watched atomic.Pointer[time.Time]

	// gate is the cache of the gate's namespace. It starts when wantGate closes gateWanted.
	gate       cache.Cache
	gateWanted chan struct{}
	wantGate   func()

	mu           sync.Mutex
	capabilities *chartutil.Capabilities
	checked      time.Time
}

func newCluster(name string, kind Kind, cfg *rest.Config, h *tenantMemory, dispatch func(string, client.Object)) (*Cluster, error) {
	c := &Cluster{Name: name, breaker: newBreaker(name, kind), dispatch: dispatch, exceeded: make(chan struct{})}
	wrap, watched := c.bounds(kind, h)
	anonymous, err := anonymously(cfg, transport.Wrappers(c.breaker.follow, wrap))
	if err != nil {
		return nil, err
	}
	c.anonymous = anonymous
	cfg = rest.CopyConfig(cfg)
	cfg.Wrap(RefuseRedirects)
	cfg.Wrap(c.breaker.wrap)
	// Disable client-side rate limiting, which would make tenants wait for each other, and leave fairness to the API server.
	cfg.QPS, cfg.RateLimiter = -1, nil

	watching := rest.CopyConfig(cfg) // Copy before Timeout is set, because watches must not time out.
	watching.Wrap(watched)
	cfg.Wrap(wrap)
	cfg.Timeout = requestTimeout

	dc, err := discovery.NewDiscoveryClientForConfig(cfg)
	if err != nil {
		return nil, err
	}
	c.Discovery = memory.NewMemCacheClient(dc)
	c.Mapper = newMapper(c.Discovery, clock.RealClock{})
	if c.Client, err = client.New(cfg, client.Options{Scheme: scheme.Scheme, Mapper: c.Mapper}); err != nil {
		return nil, err
	}
	if c.Metadata, err = metadata.NewForConfig(cfg); err != nil {
		return nil, err
	}
	c.Pods, err = corev1client.NewForConfig(cfg)
	if err != nil {
		return nil, err
	}
	// The cache uses the mapper that does not refresh, so that a cluster without the HTTPRoute kind causes no repeated discovery. The
	// HTTPRoute watch starts once another caller discovers the kind.
	mapper, err := newStaticMapper(c.Mapper.DeferredDiscoveryRESTMapper)
	if err != nil {
		return nil, err
	}
	if c.informers, err = newCache(watching, mapper, c.memory); err != nil {
		return nil, err
	}
	if c.gate, err = newGateCache(watching, mapper, c.memory); err != nil {
		return nil, err
	}
	c.gateWanted = make(chan struct{})
	c.wantGate = sync.OnceFunc(func() { close(c.gateWanted) })
	c.Cache = c.informers
	c.tokens = tokens{client: c.Client, byNamespace: map[string]*token{}}
	return c, nil
}

// bounds returns the transport wrappers that enforce memory limits on a tenant's cluster.
func (c *Cluster) bounds(kind Kind, h *tenantMemory) (requests, watches transport.WrapperFunc) {
	if kind != Context {
		none := func(rt http.RoundTripper) http.RoundTripper { return rt }
		return none, none
	}
	var once sync.Once
	onExcess := func(over *ExcessError) {
		once.Do(func() {
			c.excess.Store(over)
			close(c.exceeded)
		})
	}
	c.holdings, c.memory = h, newInformerMemory(h, onExcess)
	return h.answers.bound(nil), h.answers.bound(onExcess)
}

// synced waits up to syncTimeout for the cache to sync.
func (c *Cluster) synced(ctx context.Context) error {
	if over := c.excess.Load(); over != nil && c.watched.Load() == nil {
		return c.breaker.unreachable(over)
	}
	ctx, cancel := context.WithTimeout(ctx, syncTimeout)
	defer cancel()
	if !c.informers.WaitForCacheSync(ctx) {
		if over := c.excess.Load(); over != nil {
			return c.breaker.unreachable(over)
		}
		return c.breaker.unreachable(c.syncError())
	}
	return nil
}

// syncError explains an unsynced cache. It returns ErrNotYet while the first sync may still be in progress.
func (c *Cluster) syncError() error {
	if since := c.watched.Load(); !c.breaker.open() && (since == nil || c.Mapper.clock.Since(*since) < startupGracePeriod) {
		return ErrNotYet
	}
	if c.memory != nil {
		if r := c.memory.refused.Load(); r != nil {
			return fmt.Errorf("the API server rejects watch requests: %w", r.err)
		}
	}
	return errors.New("the API server does not respond")
}

// Capabilities returns the cluster's version and kinds for charts. Both can change, so they are reread after versionAge or a discovery
// refresh.
func (c *Cluster) Capabilities() (*chartutil.Capabilities, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	old := c.Mapper.clock.Since(c.checked) >= versionAge
	if c.capabilities != nil && !old && !c.Mapper.since(c.checked) {
		return c.capabilities.Copy(), nil
	}
	version, err := c.Discovery.ServerVersion()
	if err != nil {
		return nil, &UnreachableError{Context: c.Name, Err: err}
	}
	if c.capabilities != nil && old {
		c.Mapper.Reset()
	}
	checked := c.Mapper.clock.Now()
	apis, err := action.GetVersionSet(c.Discovery)
	if err != nil {
		return nil, fmt.Errorf("cannot discover the API resources on the cluster of context %s: %w", contextOf(c.Name), err)
	}
	c.capabilities = &chartutil.Capabilities{
		APIVersions: apis,
		KubeVersion: chartutil.KubeVersion{Version: version.GitVersion, Major: version.Major, Minor: version.Minor},
		HelmVersion: chartutil.DefaultCapabilities.HelmVersion,
	}
	c.checked = checked
	return c.capabilities.Copy(), nil
}

// Refresh invalidates the cached kinds and capabilities.
func (c *Cluster) Refresh() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.capabilities = nil
	c.Mapper.Reset()
}

// ErrNotYet means that a cluster is not registered or synced yet, as is normal just after the provider starts.
var ErrNotYet = errors.New("the connection has not been checked since the provider started")

var errUnknownContext = errors.New("no such context is registered")

// An UnreachableError means that a cluster cannot be reached.
type UnreachableError struct {
	// Context is the cluster's name from [NameOf].
	Context string
	Err     error
}

func (e *UnreachableError) Error() string {
	return fmt.Sprintf("cannot reach the cluster of context %s: %s", contextOf(e.Context), e.Err)
}

// Unwrap returns the cause.
func (e *UnreachableError) Unwrap() error { return e.Err }

// A Cause is a connection error that has its own condition reason.
type Cause interface {
	error
	ConditionReason() xpv2.ConditionReason
}

// ReasonOf returns the condition reason for a connection error. It distinguishes a rejected IP address or credential from an outage.
func ReasonOf(err error) xpv2.ConditionReason {
	if refusalIn(err) != nil {
		return steading.ReasonAddressRefused
	}
	if c := Cause(nil); errors.As(err, &c) {
		return c.ConditionReason()
	}
	if kerrors.IsForbidden(err) || kerrors.IsUnauthorized(err) {
		return steading.ReasonCredentialRefused
	}
	return steading.ReasonTargetUnreachable
}
