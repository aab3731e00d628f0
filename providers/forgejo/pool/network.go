package pool

import (
	"cmp"
	"context"
	"encoding/json"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/allowlist"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
	"github.com/steading-dev/steading/providers/internal/egressproxy"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// policyTrusted is how long a verified network policy of a pool without a proxy is assumed to be intact.
const policyTrusted = 5 * time.Minute

// A restriction limits the network of a pool's pods. Its objects are in the job namespace: a NetworkPolicy, and for an allowlist of hosts
// also an egress proxy. Jobs cannot enter that proxy, and it holds no credentials.
type restriction struct {
	*reconciliation
	rules allowlist.Rules
	// proxy is the desired proxy, without its image. Its network is set even if the pool has no allowlist.
	proxy egressproxy.Proxy
}

// restrictionCheck is the result of the last verification of a restriction's objects.
type restrictionCheck struct {
	// proxy is the input that was verified, and next is when to verify it again.
	proxy egressproxy.Proxy
	next  time.Time
	// pods are the settings of new runners.
	pods     forgejov1.NetworkRestriction
	observed runtimev1.ProxyObservation
	// status is nil if the pool has no allowlist.
	status *steading.EgressStatus
}

// readRestriction returns the restriction that results from the pool's settings and its Tenant, or nil. It marks the config as
// restricted, so that unrestricted runners are replaced even if no restricted runner can be created.
func (p *reconciliation) readRestriction(ctx context.Context, config *forgejov1.RunnerConfig) (*restriction, error) {
	settings := p.pool.Spec.ForProvider.Settings
	tenant, err := p.tenantNetwork(ctx)
	if err != nil {
		return nil, err
	}
	if !allowlist.Required(tenant) && !restrictable(settings) {
		tenant = nil
	}
	r := &restriction{reconciliation: p, rules: allowlist.Apply(settings.Network, tenant), proxy: p.proxyIn(settings.JobNamespace)}
	if r.rules.Network == nil {
		p.memory.restriction = restrictionCheck{}
		return nil, nil //nolint:nilnil // Nil means unrestricted.
	}
	p.memory.restricted[settings.JobNamespace] = true
	n := r.rules.Network
	if n.Egress != nil {
		p.memory.proxied[settings.JobNamespace] = true
		for i := range n.Egress.Hosts {
			n.Egress.Hosts[i].Credential = nil // Only the Tenant's default can have one.
		}
	}
	r.proxy.Hosts = allowlist.AllowTrusted(allowlist.ParseServer(settings.Forge().URL), n)
	r.proxy.Network, r.proxy.Class = *n, p.namespace.class
	if config != nil {
		config.Restriction = new(p.memory.restriction.pods)
		r.proxy.Outbound = config.Outbound
	}
	if config != nil && n.Egress != nil {
		config.Outbound.Proxy, config.Outbound.NoProxy = "", nil // The egress proxy uses the operator's proxy instead.
	}
	return r, nil
}

func restrictable(s steading.RunnerPoolSpec) bool { return s.Pod != nil && s.Pod.Docker == nil }

// tenantNetwork returns the Tenant's spec.network, or nil. provider-runtime copies it to the tenant's namespace, which is cached.
func (p *reconciliation) tenantNetwork(ctx context.Context) (network *steading.TenantNetwork, _ error) {
	namespace := framework.Metadata(corev1.SchemeGroupVersion.WithKind("Namespace"))
	err := p.client.Get(ctx, client.ObjectKey{Name: p.pool.Spec.ForProvider.Claim.Namespace}, namespace)
	if text := namespace.GetAnnotations()[names.AnnotationNetwork]; text != "" {
		err = json.Unmarshal([]byte(text), &network)
	}
	return network, errors.Wrap(client.IgnoreNotFound(err), "cannot read the tenant's network rules")
}

func (p *reconciliation) proxyIn(namespace string) egressproxy.Proxy {
	id := p.pool.Spec.ForProvider.Identity
	return egressproxy.Proxy{
		Name: names.EgressProxy(p.key.Name, string(id.UID)), Namespace: namespace, Identity: id, Labels: map[string]string{names.LabelPool: p.key.Name},
		Clients: networkingv1.NetworkPolicyPeer{PodSelector: labelled(names.LabelRestricted, p.key.Name)}, ClientNamespace: namespace,
		Observer: &networkingv1.NetworkPolicyPeer{
			NamespaceSelector: labelled(corev1.LabelMetadataName, names.CrossplaneNamespace), PodSelector: labelled("app.kubernetes.io/name", names.ProviderForgejo),
		},
	}
}

func labelled(key, value string) *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchLabels: map[string]string{key: value}}
}

// proxyCluster requests the reports over HTTP, because a permission to read logs would include the logs of jobs.
func (p *reconciliation) proxyCluster() egressproxy.Cluster {
	return egressproxy.Cluster{Client: p.client, Reader: p.uncached, Report: egressproxy.RequestReport, FieldOwner: names.ProviderForgejo, Now: p.now}
}

// enforce creates or updates the restriction's objects, and completes the config. It returns the pool's gate, given the gate that results
// from its other settings. It also runs while the pool creates no runners, because a changed allowlist applies to running jobs.
func (r *restriction) enforce(ctx context.Context, config *forgejov1.RunnerConfig, other *Gate) *Gate {
	settings, last := r.pool.Spec.ForProvider.Settings, &r.memory.restriction
	if !restrictable(settings) {
		return &Gate{Reason: steading.ReasonCannotRestrict, Message: "the tenant requires a restricted network, which docker, virtual machines and " +
			"machines without Kubernetes can bypass: use spec.pod without docker"}
	}
	if config == nil || other != nil && other.Reason == steading.ReasonJobNamespaceRefused {
		return other
	}
	if !r.now.Before(last.next) || !equality.Semantic.DeepEqual(last.proxy, r.proxy) {
		last.next = time.Time{}
		if err := r.verify(ctx, last); err != nil {
			r.again = dryRunRetry
			return cmp.Or(other, refusal(steading.ReasonGuardRailsNotWritten, errors.Wrap(err, "cannot restrict the pool's network")))
		}
	}
	*config.Restriction = last.pods
	due := last.next.Sub(r.now)
	r.again = min(cmp.Or(r.again, due), due)
	switch {
	case other != nil:
		return other
	case len(r.rules.Denied) > 0:
		return &Gate{Reason: steading.ReasonDestinationDenied, Message: r.rules.Message()}
	case last.observed.Reason != "":
		return &Gate{Reason: xpv2.ConditionReason(last.observed.Reason), Message: last.observed.Message}
	default:
		return nil
	}
}

// verify brings the objects up to date, and records the result.
func (r *restriction) verify(ctx context.Context, last *restrictionCheck) error {
	if err := r.ensurePolicy(ctx); err != nil {
		return err
	}
	list := r.proxy.Network.Egress
	if list == nil {
		*last = restrictionCheck{proxy: r.proxy, next: r.now.Add(policyTrusted)}
		return nil
	}
	config := &runtimev1.ClusterProviderConfig{}
	if err := r.uncached.Get(ctx, client.ObjectKey{Name: names.DefaultProviderConfig}, config); err != nil {
		return errors.Wrap(err, "cannot read provider-runtime's ClusterProviderConfig, which names the egress proxy's image")
	}
	proxy, chart := r.proxy, config.Spec.RuntimeChart
	proxy.Image = cmp.Or(cmp.Or(config.Spec.Gate, &runtimev1.GateSettings{}).Image, names.GateImage(chart.Repository, chart.Version))
	if reported := r.pool.Status.AtProvider.Egress; last.status == nil && reported != nil {
		last.observed.Refusals = reported.Refusals
	}
	state, err := proxy.Observe(ctx, r.proxyCluster(), last.observed)
	if err == nil {
		state, err = state.Apply(ctx)
	}
	if err != nil {
		return err
	}
	*last = restrictionCheck{
		proxy: r.proxy, next: r.now.Add(state.Again), observed: state.Observation,
		pods: forgejov1.NetworkRestriction{
			Nameserver: state.Observation.Address, CheckImage: names.AgentImage(config.Spec.AgentImage, chart.Repository, chart.Version),
		},
		status: &steading.EgressStatus{Egress: *list, Refusals: state.Observation.Refusals},
	}
	last.status.Mode = cmp.Or(list.Mode, steading.EgressEnforce)
	return nil
}

func (r *restriction) ensurePolicy(ctx context.Context) error {
	changes, err := ensure.Diff(ctx, r.uncached, r.policy())
	if err != nil {
		return err
	}
	return ensure.Force(ctx, r.client, names.ProviderForgejo, changes...)
}

// policy returns the NetworkPolicy of the pool's runners and its cache server. The job namespace's own policy does not select these pods.
func (r *restriction) policy() *networkingv1.NetworkPolicy {
	rules := addressfilter.IsolatedEgress(r.proxy.Network.Allow)
	if r.proxy.Network.Egress != nil {
		cache := networkingv1.NetworkPolicyEgressRule{To: []networkingv1.NetworkPolicyPeer{{PodSelector: labelled(names.LabelRunnerCache, r.key.Name)}}}
		rules = append(r.proxy.ClientRules(), cache)
	}
	policy := jobsPolicy(r.proxy)
	policy.Spec = networkingv1.NetworkPolicySpec{
		PodSelector: *r.proxy.Clients.PodSelector, PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeEgress}, Egress: rules,
	}
	return policy
}

func jobsPolicy(proxy egressproxy.Proxy) *networkingv1.NetworkPolicy {
	own := labels.Merge(framework.Labels(proxy.Identity), labels.Set{names.LabelEgressProxy: proxy.Name})
	return &networkingv1.NetworkPolicy{
		TypeMeta:   metav1.TypeMeta{APIVersion: networkingv1.SchemeGroupVersion.String(), Kind: "NetworkPolicy"},
		ObjectMeta: metav1.ObjectMeta{Namespace: proxy.Namespace, Name: proxy.Name + "-jobs", Labels: own},
	}
}

// sweepRestrictions removes the proxies and network policies that neither the pool's settings, a live runner nor a cache server need.
func (p *reconciliation) sweepRestrictions(ctx context.Context) error {
	var errs []error
	for namespace := range p.memory.restricted {
		needsPolicy, needsProxy := p.needsRestriction(namespace)
		var err error
		if !needsProxy && p.memory.proxied[namespace] {
			err = p.proxyIn(namespace).Remove(ctx, p.proxyCluster())
		}
		if !needsPolicy && err == nil {
			needsPolicy, err = p.cacheIn(namespace).IsRestricted(ctx, p.now)
		}
		if !needsPolicy && err == nil {
			err = client.IgnoreNotFound(p.client.Delete(ctx, jobsPolicy(p.proxyIn(namespace))))
		}
		// Do not retry on Forbidden: the namespace is being deleted, or is no longer assigned to the tenant.
		if err != nil && !kerrors.IsForbidden(err) {
			errs = append(errs, err)
			continue
		}
		p.memory.proxied[namespace] = needsProxy
		if !needsPolicy {
			delete(p.memory.restricted, namespace)
		}
	}
	return errors.Join(errs...)
}

func (p *reconciliation) needsRestriction(namespace string) (policy, proxy bool) {
	if r := p.restriction; r != nil && r.proxy.Namespace == namespace {
		policy, proxy = true, r.proxy.Network.Egress != nil
	}
	for _, i := range p.instances {
		if c := i.Spec.ForProvider.Config; live(&i, p.now) && c.Restriction != nil && c.JobNamespace == namespace {
			policy, proxy = true, proxy || c.Restriction.Nameserver != ""
		}
	}
	return policy, proxy
}

// noteProxy remembers the namespace of an object that a sweep has found, if it belongs to the pool's egress proxy.
func (p *reconciliation) noteProxy(o *metav1.PartialObjectMetadata) {
	if o.Labels[names.LabelEgressProxy] != "" {
		p.memory.restricted[o.Namespace], p.memory.proxied[o.Namespace] = true, true
	}
}
