package up

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/steading-dev/steading/internal/client/containerexec"
)

// saveKeys returns an error if the plan may replace or remove a Redis server that cannot save its keys.
func (d *deployment) saveKeys(ctx context.Context) error {
	replaced := d.replacedContainers()
	if len(replaced) == 0 { // Without names, SaveKeys checks all containers.
		return nil
	}
	if err := containerexec.SaveKeys(ctx, d.Caller, d.stored, replaced); err != nil {
		return fmt.Errorf("cannot apply a change that restarts Redis (an up that only enlarges volumes restarts nothing): %w", err)
	}
	return nil
}

// replacedContainers returns the names of the stored claim's containers whose pods the plan may replace or remove.
func (p *deployPlan) replacedContainers() (all []string) {
	stored, e := p.stored, p.claim
	// An added service, or another amount of CPU or memory, may change the limits of every container.
	before, after := cmp.Or(stored.Spec.Size, stored.Status.Caps), e.Spec.Size
	resized := before != nil && after != nil && (!before.CPU.Equal(after.CPU) || !before.Memory.Equal(after.Memory))
	newLimits := resized || len(servicesBeyond(e, stored)) > 0
	named := slices.Concat(changedContainers(stored, e), servicesBeyond(stored, e), p.restarts.containers)
	for _, c := range stored.Spec.Containers() {
		if newLimits || slices.Contains(named, c.Name) {
			all = append(all, c.Name)
		}
	}
	return all
}
