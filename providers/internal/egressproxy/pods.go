package egressproxy

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/podstate"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/egressproto"
	"github.com/steading-dev/steading/internal/allowlist"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const (
	// reportEvery is the interval at which a running proxy's report is read, and the minimum interval between two additions of refusals to a
	// status. Each status write causes a reconcile of the composite.
	reportEvery = time.Minute
	// startingEvery is the interval at which a proxy without a running pod is observed.
	startingEvery = 5 * time.Second
	// silentStart is how long a new pod may take to print its first report. After that, its report is considered unavailable.
	silentStart = 10 * time.Second
)

func (s *State) starting(again time.Duration) {
	s.Observation.Reason, s.Observation.Message = string(steading.ReasonEgressProxyStarting), "waiting for the egress proxy to load the allowlist"
	s.Again = again
}

// observePods completes the observation with the state and the reports of the proxy's pods.
func (s *State) observePods(ctx context.Context, d *appsv1.Deployment, version string, addresses map[string]netip.Addr) error {
	p, o := s.proxy, &s.Observation
	l := &corev1.PodList{}
	if err := s.cluster.Reader.List(ctx, l, client.InNamespace(p.Namespace), client.MatchingLabels(p.selector())); err != nil {
		return errors.Wrap(err, "cannot list the egress proxy's pods")
	}
	var refusals []steading.RefusedHost
	loaded, problem := 0, replicaFailure(d)
	for i := range l.Items {
		pod := &l.Items[i]
		switch verdict := podstate.Judge(pod); {
		case pod.DeletionTimestamp != nil:
		case podstate.IsReady(pod):
			report, current := s.read(ctx, pod, version)
			refusals = append(refusals, report.Refusals...)
			if current {
				loaded++
			} else {
				s.outdated = append(s.outdated, pod)
			}
		case verdict.Failing():
			problem = verdict.Message()
		case verdict.State == podstate.Unscheduled && s.cluster.Now.Sub(pod.CreationTimestamp.Time) > time.Minute:
			problem = "the pod cannot be scheduled: " + verdict.Detail
		}
	}
	s.addRefusals(refusals)
	switch {
	case p.Stopped:
		o.Reason, o.Message, s.Again, s.outdated = "", "", 0, nil
	case len(s.outdated) > 0:
	case loaded > 0:
		o.Reason, o.Message, s.Again = "", "", reportEvery
		o.Stores = p.storesAt(addresses)
	case problem != "":
		o.Reason, s.Again = string(steading.ReasonEgressProxyDown), reportEvery
		o.Message = fmt.Sprintf("the egress proxy does not run: %s. Ask the operator to check Deployment %s/%s", framework.CleanMessage(problem), p.Namespace, p.Name)
	default:
		s.starting(startingEvery)
	}
	return nil
}

// read returns a pod's last report, and whether the pod has loaded a version of the configuration. A pod whose report is unavailable counts as
// up to date, because it loads the Secret by itself within about a minute.
func (s *State) read(ctx context.Context, pod *corev1.Pod, version string) (egressproto.Report, bool) {
	report, found := s.cluster.Report(ctx, pod)
	if !found {
		return report, s.cluster.Now.Sub(pod.CreationTimestamp.Time) > silentStart
	}
	return report, report.Version == version
}

func replicaFailure(d *appsv1.Deployment) string {
	for _, c := range d.Status.Conditions {
		if c.Type == appsv1.DeploymentReplicaFailure && c.Status == corev1.ConditionTrue {
			return c.Message
		}
	}
	return ""
}

// addRefusals merges reported refusals into the observation, which outlives the proxy's pods. It drops the refusals of hosts that were
// listed in the meantime.
func (s *State) addRefusals(reported []steading.RefusedHost) {
	o, hosts := &s.Observation, allowlist.Hosts(*s.proxy.Network.Egress, s.proxy.Hosts...)
	listed := func(r steading.RefusedHost) bool {
		return r.Reason == steading.RefusedNotListed && allowlist.Lists(hosts, r.Host, r.Port)
	}
	o.Refusals = slices.DeleteFunc(slices.Clone(o.Refusals), listed)
	if o.RefusalsChangedAt != nil && s.cluster.Now.Sub(o.RefusalsChangedAt.Time) < reportEvery {
		return
	}
	all := slices.DeleteFunc(slices.Concat(reported, o.Refusals), listed)
	slices.SortStableFunc(all, func(a, b steading.RefusedHost) int {
		return cmp.Or(b.LastAt.Compare(a.LastAt.Time), cmp.Compare(a.Host, b.Host))
	})
	var merged []steading.RefusedHost
	for _, r := range all {
		same := func(newer steading.RefusedHost) bool {
			return newer.Host == r.Host && newer.Port == r.Port && newer.Reason == r.Reason
		}
		if len(merged) < steading.MaxRefusals && !slices.ContainsFunc(merged, same) {
			merged = append(merged, r)
		}
	}
	if !equality.Semantic.DeepEqual(merged, o.Refusals) {
		o.Refusals, o.RefusalsChangedAt = merged, &metav1.Time{Time: s.cluster.Now}
	}
}

func (p Proxy) storesAt(addresses map[string]netip.Addr) (all []v1alpha1.StoreRoute) {
	for _, r := range p.storeRoutes() {
		for _, port := range slices.Sorted(maps.Keys(r.ports)) {
			all = append(all, v1alpha1.StoreRoute{Host: r.Name, Port: port, Address: addresses[r.service].String(), ProxyPort: r.ports[port]})
		}
	}
	return all
}
