package pool

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/cache"
)

// cacheTrusted is how long a cache server that was ready is assumed to stay ready, before its objects are read again.
const cacheTrusted = 5 * time.Minute

// A cacheCheck is the result of the last call of ensureCache.
type cacheCheck struct {
	// config is the config that was checked, or nil if the pool has no cache.
	config *forgejov1.RunnerConfig
	ready  bool
	at     time.Time
}

func hasCache(pod *steading.RunnerPod) bool { return pod != nil && pod.Cache != nil }

func (p *reconciliation) cacheIn(namespace string) cache.Cache {
	return cache.Cache{Client: p.client, Uncached: p.uncached, Pool: p.pool, Namespace: namespace}
}

// ensureCache creates the cache that the config specifies. It returns a Gate only if that fails, not while the cache server is starting:
// runners need the cache's Secret to start, but can run without its server.
func (p *reconciliation) ensureCache(ctx context.Context, config forgejov1.RunnerConfig) *Gate {
	last := &p.memory.cache
	if !hasCache(config.Pod) || config.Pod.RunnerImage == "" {
		*last = cacheCheck{}
		return nil
	}
	if last.ready && alike(*last.config, config) && p.now.Sub(last.at) < cacheTrusted {
		return nil
	}
	if p.restriction != nil { // No other policy selects the cache server of a restricted pool.
		if err := p.restriction.ensurePolicy(ctx); err != nil {
			p.again = dryRunRetry
			return refusal(steading.ReasonGuardRailsNotWritten, errors.Wrap(err, "cannot restrict the network of the pool's cache"))
		}
	}
	p.memory.cached[config.JobNamespace] = true
	ready, err := p.cacheIn(config.JobNamespace).Ensure(ctx, config)
	*last = cacheCheck{config: &config, ready: ready, at: p.now}
	if err != nil {
		return refusal(reasonOf(err), errors.Wrap(err, "cannot create the cache for spec.pod.cache"))
	}
	return nil
}

// cacheTrouble returns a message if the pool's cache is not running, or else "".
func (p *reconciliation) cacheTrouble() string {
	last := p.memory.cache
	if last.config == nil || last.ready {
		return ""
	}
	return fmt.Sprintf("the cache is not running yet, so jobs run without it: see Deployment %s/%s", last.config.JobNamespace, names.RunnerCache(p.key.Name))
}

// noteCache remembers the namespace of an object that a sweep has found, if it belongs to a cache of the pool.
func (p *reconciliation) noteCache(o *metav1.PartialObjectMetadata) {
	if o.Labels[names.LabelRunnerCache] == p.key.Name {
		p.memory.cached[o.Namespace] = true
	}
}

// sweepCaches removes the caches that neither the pool's settings nor a live runner need.
func (p *reconciliation) sweepCaches(ctx context.Context) error {
	var errs []error
	for namespace := range p.memory.cached {
		if p.needsCache(namespace) {
			continue
		}
		err := p.cacheIn(namespace).Remove(ctx)
		// Do not retry on Forbidden: the namespace is being deleted, or is no longer assigned to the tenant.
		if err == nil || kerrors.IsForbidden(err) {
			delete(p.memory.cached, namespace)
			p.memory.cache.at = time.Time{}
			continue
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

func (p *reconciliation) needsCache(namespace string) bool {
	settings := p.pool.Spec.ForProvider.Settings
	if p.pool.DeletionTimestamp == nil && hasCache(settings.Pod) && settings.JobNamespace == namespace {
		return true
	}
	return slices.ContainsFunc(p.instances, func(i forgejov1.RunnerInstance) bool {
		c := i.Spec.ForProvider.Config
		return live(&i, p.now) && hasCache(c.Pod) && c.JobNamespace == namespace
	})
}
