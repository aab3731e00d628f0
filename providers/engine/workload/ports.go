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

// allot assigns a node port to each published port. It keeps the previous node port if there is one, also after a change of the node's IP
// address, and otherwise picks one that no Workload on the node uses. A conflict with another process on the machine is detected only when
// the container starts.
func (e *external) allot(ctx context.Context, w *v1alpha1.Workload, at netip.Addr) (map[uint16]netip.AddrPort, error) {
	ports, had := map[uint16]netip.AddrPort{}, w.Status.AtProvider.Ports
	if len(w.Spec.ForProvider.Publish) == 0 {
		return ports, nil
	}
	taken := map[uint16]bool{}
	for _, key := range e.engines.Ledger.On(e.node.Name) {
		other := &v1alpha1.Workload{}
		if err := e.client.Get(ctx, key, other, client.UnsafeDisableDeepCopy); client.IgnoreNotFound(err) != nil {
			return nil, errors.Wrap(err, "cannot read the node's other Workloads")
		}
		for _, p := range other.Status.AtProvider.Ports {
			taken[nodePortOf(p)] = true
		}
	}
	if len(taken)+len(w.Spec.ForProvider.Publish) > portCount {
		return nil, errors.Errorf("EngineNode %s has no free ports left: use another node", e.node.Name)
	}
	for _, port := range w.Spec.ForProvider.Publish {
		var to uint16
		if i := slices.IndexFunc(had, func(p v1alpha1.PublishedPort) bool { return p.Port == port }); i >= 0 {
			to = nodePortOf(had[i])
		}
		for to == 0 {
			if try := firstPort + rand.N[uint16](portCount); !taken[try] {
				to = try
			}
		}
		ports[uint16(port)] = netip.AddrPortFrom(at, to) //nolint:gosec // The CRD limits the value's range.
		taken[to] = true
	}
	return ports, nil
}

// nodePortOf returns the node's port of a published port, or zero if the status is invalid.
func nodePortOf(p v1alpha1.PublishedPort) uint16 {
	at, _ := netip.ParseAddrPort(p.Address)
	return at.Port()
}
