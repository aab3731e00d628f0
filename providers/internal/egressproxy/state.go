package egressproxy

import (
	"context"
	"fmt"
	"net/netip"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
)

// A Cluster is the access to the namespace of a proxy.
type Cluster struct {
	// Client writes the proxy's objects, and Reader reads them without a cache.
	Client client.Client
	Reader client.Reader
	// Report is [RequestReport], or a result of [LogOf].
	Report ReportFunc
	// FieldOwner is the provider's name for server-side apply.
	FieldOwner string
	Now        time.Time
}

// A State is the result of comparing a proxy with its objects.
type State struct {
	// Observation is the proxy's status. Its generation is not set.
	Observation v1alpha1.ProxyObservation
	// Again is the time after which the proxy should be observed again, or zero if it is stopped.
	Again time.Duration

	proxy   Proxy
	cluster Cluster
	changes []ensure.Change
	// outdated are the pods that have not loaded the current configuration.
	outdated []*corev1.Pod
}

// Current reports whether [State.Apply] has nothing to do.
func (s *State) Current() bool { return len(s.changes)+len(s.outdated) == 0 }

// Observe compares the proxy with its objects, and reads the reports of its pods. previous is the last observation.
func (p Proxy) Observe(ctx context.Context, c Cluster, previous v1alpha1.ProxyObservation) (*State, error) {
	s := &State{proxy: p, cluster: c, Observation: previous}
	s.starting(time.Second)
	s.Observation.Stores = nil
	addresses, err := s.diffNetwork(ctx)
	if err != nil || addresses == nil {
		return s, err
	}
	have, found, err := ensure.Find(ctx, c.Reader, p.secret(p.Name, "", nil))
	if err != nil {
		return s, err
	}
	ca, err := authorityIn(have.Data[configKey], c.Now)
	if err != nil {
		return s, errors.Wrap(err, "cannot generate the egress proxy's CA")
	}
	config, content, err := p.config(addresses, ca)
	if err != nil {
		return s, errors.Wrap(err, "cannot encode the egress proxy's configuration")
	}
	if want := p.configSecret(content); !found || ensure.Differs(want, have) {
		s.changes = append(s.changes, ensure.Change{Want: want})
	}
	deployment, err := s.diffWorkload(ctx)
	if err != nil || len(s.changes) > 0 {
		return s, err
	}
	// Publish the address and the CA only after they are stored. A generated CA is discarded if the Secret cannot be written.
	s.Observation.Address, s.Observation.CA = addresses[p.Name].String(), certificateOf(ca)
	return s, s.observePods(ctx, deployment, config.Version, addresses)
}

// diffNetwork plans the changes of the NetworkPolicy and the Services. It returns the Services' IP addresses by name, or nil if a Service
// does not exist yet.
func (s *State) diffNetwork(ctx context.Context) (_ map[string]netip.Addr, err error) {
	p := s.proxy
	s.changes, err = ensure.Diff(ctx, s.cluster.Reader, p.policy())
	if err != nil {
		return nil, err
	}
	have, err := p.existingServices(ctx, s.cluster.Reader)
	if err != nil {
		return nil, err
	}
	addresses, wanted := map[string]netip.Addr{}, p.services()
	for _, want := range wanted {
		i := slices.IndexFunc(have, func(existing corev1.Service) bool { return existing.Name == want.Name })
		if i < 0 || !equality.Semantic.DeepEqual(want.Spec.Ports, have[i].Spec.Ports) || !equality.Semantic.DeepEqual(want.Spec.Selector, have[i].Spec.Selector) {
			s.changes = append(s.changes, ensure.Change{Want: want})
		}
		if i >= 0 {
			addresses[want.Name], _ = netip.ParseAddr(have[i].Spec.ClusterIP) // The API server assigns it at creation.
		}
	}
	for i := range have {
		if _, isWanted := addresses[have[i].Name]; !isWanted {
			s.changes = append(s.changes, ensure.Change{Have: &have[i]})
		}
	}
	if len(addresses) < len(wanted) {
		return nil, nil //nolint:nilnil // Nil means not yet.
	}
	return addresses, nil
}

func (p Proxy) existingServices(ctx context.Context, r client.Reader) ([]corev1.Service, error) {
	l := &corev1.ServiceList{}
	err := r.List(ctx, l, client.InNamespace(p.Namespace), client.MatchingLabels(p.selector()))
	return l.Items, errors.Wrap(err, "cannot list the egress proxy's Services")
}

// diffWorkload plans the changes of the pull Secret and the Deployment, and returns the existing Deployment.
func (s *State) diffWorkload(ctx context.Context) (*appsv1.Deployment, error) {
	p := s.proxy
	if p.PullCredential != nil {
		changes, err := ensure.Diff(ctx, s.cluster.Reader, p.pullSecret())
		if err != nil {
			return nil, err
		}
		s.changes = append(s.changes, changes...)
	}
	want := p.deployment()
	have, found, err := ensure.Find(ctx, s.cluster.Reader, &appsv1.Deployment{ObjectMeta: p.meta(p.Name)})
	// DeepDerivative ignores the defaults that the API server adds.
	if !found || !equality.Semantic.DeepDerivative(want.Spec, have.Spec) {
		s.changes = append(s.changes, ensure.Change{Want: want})
	}
	return have, err
}

// Apply writes the planned changes, and returns the resulting state.
func (s *State) Apply(ctx context.Context) (*State, error) {
	const rounds = 2
	for i := 0; i < rounds && len(s.changes) > 0; i++ {
		if err := ensure.Force(ctx, s.cluster.Client, s.cluster.FieldOwner, s.changes...); err != nil {
			return s, err
		}
		var err error
		s, err = s.proxy.Observe(ctx, s.cluster, s.Observation)
		if err != nil {
			return s, err
		}
	}
	// Any change of a pod makes the kubelet update its mounted Secrets, which would otherwise take more than a minute.
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, names.AnnotationReload, s.cluster.Now.UTC().Format(time.RFC3339))
	for _, pod := range s.outdated {
		if err := s.cluster.Client.Patch(ctx, pod, client.RawPatch(types.MergePatchType, patch)); client.IgnoreNotFound(err) != nil {
			return s, errors.Wrap(err, "cannot make the egress proxy reload its configuration")
		}
	}
	return s, nil
}

// Remove deletes the proxy's objects. It uses only the proxy's name and namespace.
func (p Proxy) Remove(ctx context.Context, c Cluster) error {
	services, err := p.existingServices(ctx, c.Reader)
	if err != nil {
		return err
	}
	named := metav1.ObjectMeta{Namespace: p.Namespace, Name: p.Name}
	all := []client.Object{&appsv1.Deployment{ObjectMeta: named}, p.pullSecret(), &corev1.Secret{ObjectMeta: named}}
	for i := range services {
		all = append(all, &services[i])
	}
	for _, obj := range append(all, &networkingv1.NetworkPolicy{ObjectMeta: named}) {
		if err := c.Client.Delete(ctx, obj); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot delete %s", ensure.Describe(obj))
		}
	}
	return nil
}
