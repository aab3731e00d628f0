package workload

import (
	"context"
	"math/rand/v2"
	"net/netip"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
)

// Ports are allocated below Linux's ephemeral port range.
const (
	firstPort = 20000
	portCount = 10000
)

// allot assigns a node port to each published port. It keeps the previous node port if there is one, and otherwise picks one that no
// Workload on the node uses. A conflict with another process on the machine is detected only when the container starts.
func (e *external) allot(ctx context.Context, w *v1alpha1.Workload, at netip.Addr) (map[uint16]netip.AddrPort, error) {
	ports, had := map[uint16]netip.AddrPort{}, w.Status.AtProvider.Ports
	if len(w.Spec.ForProvider.Publish) == 0 {
		return ports, nil
	}
	taken := map[string]bool{}
	for _, key := range e.engines.Ledger.On(e.node.Name) {
		other := &v1alpha1.Workload{}
		if err := e.client.Get(ctx, key, other, client.UnsafeDisableDeepCopy); client.IgnoreNotFound(err) != nil {
			return nil, errors.Wrap(err, "cannot read the node's other Workloads")
		}
		for _, p := range other.Status.AtProvider.Ports {
			taken[p.Address] = true
		}
	}
	if len(taken)+len(w.Spec.ForProvider.Publish) > portCount {
		return nil, errors.Errorf("EngineNode %s has no free ports left: use another node", e.node.Name)
	}
	for _, port := range w.Spec.ForProvider.Publish {
		var to netip.AddrPort
		if i := slices.IndexFunc(had, func(p v1alpha1.PublishedPort) bool { return p.Port == port }); i >= 0 {
			to, _ = netip.ParseAddrPort(had[i].Address)
		}
		for to.Addr() != at {
			if try := netip.AddrPortFrom(at, firstPort+rand.N[uint16](portCount)); !taken[try.String()] {
				to = try
			}
		}
		ports[uint16(port)], taken[to.String()] = to, true //nolint:gosec // The CRD limits the value's range.
	}
	return ports, nil
}
