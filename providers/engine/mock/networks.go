package mock

import (
	"cmp"
	"context"
	"fmt"
	"net/netip"

	"github.com/steading-dev/steading/providers/engine"
)

// Network is the name of the machine's one network.
const Network = "mock"

var subnet = netip.MustParsePrefix("192.0.2.0/24")

// ListNetworks returns [Network].
func (*Engine) ListNetworks(ctx context.Context) ([]engine.Network, error) {
	return []engine.Network{{Name: Network, Subnets: []netip.Prefix{subnet}}}, ctx.Err()
}

// Connect records an address.
func (e *Engine) Connect(ctx context.Context, id, network string, address netip.Addr) error {
	return e.with(ctx, id, func(w *workload) error {
		if network != Network {
			return fmt.Errorf("network %s: %w", network, engine.ErrNotFound)
		}
		w.Networks[network] = cmp.Or(address, subnet.Addr().Next())
		return nil
	})
}

// Disconnect removes the recorded address.
func (e *Engine) Disconnect(ctx context.Context, id, network string) error {
	return e.with(ctx, id, func(w *workload) error {
		delete(w.Networks, network)
		return nil
	})
}
