package clusterclient

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/restmapper"
	"k8s.io/utils/clock"
)

// refreshPause is the minimum interval between rediscoveries that an unknown kind causes. The limit is needed because tenants can trigger
// such rediscoveries.
const refreshPause = 30 * time.Second

// A Mapper is a RESTMapper that repeats discovery, rate limited, when a kind is unknown. The mapper of client-go would keep using its first
// discovery result.
type Mapper struct {
	*restmapper.DeferredDiscoveryRESTMapper

	clock clock.PassiveClock

	mu        sync.Mutex
	refreshed time.Time
}

var _ meta.ResettableRESTMapper = &Mapper{}

func newMapper(d discovery.CachedDiscoveryInterface, c clock.PassiveClock) *Mapper {
	return &Mapper{DeferredDiscoveryRESTMapper: restmapper.NewDeferredDiscoveryRESTMapper(d), clock: c}
}

// Reset invalidates the discovery cache.
func (m *Mapper) Reset() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.refreshed = m.clock.Now()
	m.DeferredDiscoveryRESTMapper.Reset()
}

// since reports whether the cache was invalidated after the given time.
func (m *Mapper) since(at time.Time) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.refreshed.After(at)
}

// refresh invalidates the discovery cache, at most once per refreshPause. It reports whether the cache was invalidated at or after the
// given time.
func (m *Mapper) refresh(asked time.Time) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.clock.Since(m.refreshed) >= refreshPause {
		m.refreshed = m.clock.Now()
		m.DeferredDiscoveryRESTMapper.Reset()
	}
	return !m.refreshed.Before(asked)
}

// retryAfterRefresh calls find, and retries after a refresh if there is no match.
func retryAfterRefresh[T any](m *Mapper, find func() (T, error)) (T, error) {
	asked := m.clock.Now()
	found, err := find()
	if !meta.IsNoMatchError(err) || !m.refresh(asked) {
		return found, err
	}
	return find()
}

// KindFor implements meta.RESTMapper.
func (m *Mapper) KindFor(r schema.GroupVersionResource) (schema.GroupVersionKind, error) {
	return retryAfterRefresh(m, func() (schema.GroupVersionKind, error) { return m.DeferredDiscoveryRESTMapper.KindFor(r) })
}

// KindsFor implements meta.RESTMapper.
func (m *Mapper) KindsFor(r schema.GroupVersionResource) ([]schema.GroupVersionKind, error) {
	return retryAfterRefresh(m, func() ([]schema.GroupVersionKind, error) { return m.DeferredDiscoveryRESTMapper.KindsFor(r) })
}

// ResourceFor implements meta.RESTMapper.
func (m *Mapper) ResourceFor(r schema.GroupVersionResource) (schema.GroupVersionResource, error) {
	return retryAfterRefresh(m, func() (schema.GroupVersionResource, error) { return m.DeferredDiscoveryRESTMapper.ResourceFor(r) })
}

// ResourcesFor implements meta.RESTMapper.
func (m *Mapper) ResourcesFor(r schema.GroupVersionResource) ([]schema.GroupVersionResource, error) {
	return retryAfterRefresh(m, func() ([]schema.GroupVersionResource, error) { return m.DeferredDiscoveryRESTMapper.ResourcesFor(r) })
}

// RESTMapping implements meta.RESTMapper.
func (m *Mapper) RESTMapping(k schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	return retryAfterRefresh(m, func() (*meta.RESTMapping, error) { return m.DeferredDiscoveryRESTMapper.RESTMapping(k, versions...) })
}

// RESTMappings implements meta.RESTMapper.
func (m *Mapper) RESTMappings(k schema.GroupKind, versions ...string) ([]*meta.RESTMapping, error) {
	return retryAfterRefresh(m, func() ([]*meta.RESTMapping, error) { return m.DeferredDiscoveryRESTMapper.RESTMappings(k, versions...) })
}
