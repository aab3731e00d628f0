package docker

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/moby/moby/api/types/container"

	"github.com/moby/moby/api/types/network"
	moby "github.com/moby/moby/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
)

// bridgePrefix is the prefix of the names of workloads' bridge interfaces, so that the host's firewall can match them. It is short because
// an interface name has at most 15 bytes.
const bridgePrefix = "stead-"

// networks returns a workload's networks. There can be two, because before Docker 25 network names are not unique, and a repeated request
// creates a duplicate.
func (e *Engine) networks(ctx context.Context, ref engine.Ref) ([]network.Summary, error) {
	got, err := e.api.NetworkList(ctx, moby.NetworkListOptions{Filters: ownedBy(ref)})
	return got.Items, failure(ctx, err, "list networks")
}

// createNetwork creates a bridge, unless the workload has one.
func (e *Engine) createNetwork(ctx context.Context, ref engine.Ref) error {
	if have, err := e.networks(ctx, ref); err != nil || len(have) > 0 {
		return err
	}
	_, err := e.api.NetworkCreate(ctx, names.ContainerNetwork(ref.UID), moby.NetworkCreateOptions{
		Driver: "bridge", Labels: labelsOf(ref), EnableIPv6: new(false),
		Options: map[string]string{"com.docker.network.bridge.name": (bridgePrefix + strings.ToLower(rand.Text()))[:15]},
	})
	return failure(ctx, err, "create the container's network")
}

// offline reports whether a container is detached from its own network. Docker 29 detaches a container whose ports it could not bind, and
// starts it without a network the next time (moby issue 51758).
func offline(c container.InspectResponse) bool {
	own := names.ContainerNetwork(refOf(c.Config.Labels).UID)
	return string(c.HostConfig.NetworkMode) == own && c.NetworkSettings.Networks[own] == nil
}

// reconnect attaches a stopped container to its own network, which a prune may have removed. Unlike recreating the container, this
// preserves its files.
func (e *Engine) reconnect(ctx context.Context, id string) error {
	c, err := e.inspect(ctx, id)
	if err != nil {
		return err
	}
	ref := refOf(c.Config.Labels)
	own := names.ContainerNetwork(ref.UID)
	if c.State.Running || string(c.HostConfig.NetworkMode) != own {
		return nil
	}
	have, err := e.networks(ctx, ref)
	if err != nil {
		return err
	}
	attached := c.NetworkSettings.Networks[own] // Its NetworkID is empty before the first start.
	isAttached := func(n network.Summary) bool { return attached.NetworkID == "" || attached.NetworkID == n.ID }
	if attached != nil && slices.ContainsFunc(have, isAttached) {
		return nil
	}
	if attached != nil {
		if _, err := e.api.NetworkDisconnect(ctx, own, moby.NetworkDisconnectOptions{Container: id, Force: true}); ignoreNotFound(err) != nil {
			return failure(ctx, err, "detach the container from its deleted network")
		}
	}
	if err := e.createNetwork(ctx, ref); err != nil {
		return err
	}
	_, err = e.api.NetworkConnect(ctx, own, moby.NetworkConnectOptions{Container: id, EndpointConfig: &network.EndpointSettings{}})
	return failure(ctx, err, "attach the container to its network")
}

func (e *Engine) removeNetworks(ctx context.Context, ref engine.Ref) error {
	all, err := e.networks(ctx, ref)
	for _, n := range all {
		if _, err := e.api.NetworkRemove(ctx, n.ID, moby.NetworkRemoveOptions{}); ignoreNotFound(err) != nil {
			return failure(ctx, err, "remove the container's network")
		}
	}
	return err
}

// ListNetworks returns the node's shared networks. It omits the private networks of individual workloads.
func (e *Engine) ListNetworks(ctx context.Context) (all []engine.Network, _ error) {
	got, err := e.api.NetworkList(ctx, moby.NetworkListOptions{})
	for _, n := range got.Items {
		if refOf(n.Labels).UID != "" {
			continue
		}
		shared := engine.Network{Name: n.Name}
		for _, c := range n.IPAM.Config {
			shared.Subnets = append(shared.Subnets, c.Subnet)
		}
		all = append(all, shared)
	}
	return all, failure(ctx, err, "list networks")
}

// Connect adds a container to a network.
func (e *Engine) Connect(ctx context.Context, id, name string, address netip.Addr) error {
	if err := e.checkShared(ctx, name); err != nil {
		return err
	}
	at := &network.EndpointIPAMConfig{IPv4Address: address}
	if address.Is6() {
		at = &network.EndpointIPAMConfig{IPv6Address: address}
	}
	_, err := e.api.NetworkConnect(ctx, name, moby.NetworkConnectOptions{Container: id, EndpointConfig: &network.EndpointSettings{IPAMConfig: at}})
	return failure(ctx, err, "join network "+name)
}

// checkShared verifies that a shared network exists, because Docker lets a stopped container join a network that does not exist.
func (e *Engine) checkShared(ctx context.Context, name string) error {
	all, err := e.ListNetworks(ctx)
	if err != nil {
		return err
	}
	for _, n := range all {
		if n.Name == name {
			return nil
		}
	}
	return fmt.Errorf("cannot join network %q: %w: create it on the node", name, engine.ErrNotFound)
}

// Disconnect takes a container out of a network.
func (e *Engine) Disconnect(ctx context.Context, id, name string) error {
	_, err := e.api.NetworkDisconnect(ctx, name, moby.NetworkDisconnectOptions{Container: id})
	return failure(ctx, err, "leave network "+name)
}
