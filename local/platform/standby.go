package platform

import (
	"context"
	"fmt"
	"slices"

	"github.com/steading-dev/steading/local"
)

// StartStandby starts another replica of provider-runtime, with args appended, and waits until it is ready. The replicas share a
// ServiceAccount and compete for one lease. name is the new replica's component name in the supervisor.
func (p *Platform) StartStandby(ctx context.Context, name string, args ...string) error {
	p.mu.Lock()
	first, runs := p.launched[Provider]
	delete(p.launched, name) // Remove the record of an earlier launch, so that p.run restarts a stopped standby.
	p.mu.Unlock()
	if !runs {
		return fmt.Errorf("cannot start %s: %s was not started yet", name, Provider)
	}
	health, metrics, err := p.addresses(name)
	if err != nil {
		return err
	}
	relay, err := p.relayArgs(ctx, Provider, name)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, providerReady)
	defer cancel()
	return p.run(ctx, local.Component{
		Name: name, Path: first.path,
		// The new flags override those in first.args, because the last occurrence of a flag wins.
		Args:  slices.Concat(first.args, []string{"--health-address=" + health, "--metrics-address=" + metrics}, relay, args),
		Env:   first.env,
		Ready: ready("http://" + health + "/readyz"),
	})
}
