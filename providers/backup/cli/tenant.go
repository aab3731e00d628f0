package cli

import (
	"cmp"
	"context"
	"time"

	"github.com/steading-dev/steading/providers/backup/recovery"
)

type importTenantCommand struct {
	Tenant, As, OwnEndpoint string
	Environments            []string
	DryRun                  bool
	Timeout                 time.Duration
}

func (x importTenantCommand) run(ctx context.Context, c *session) (err error) {
	i := recovery.Import{
		Tenant: x.Tenant, As: cmp.Or(x.As, x.Tenant), Environments: x.Environments, DryRun: x.DryRun, Patience: x.Timeout,
		Say: func(line string) { c.sayf("%s", line) },
	}
	if i.Client, err = c.cluster(); err != nil {
		return err
	}
	endpoint := cmp.Or(x.OwnEndpoint, c.Endpoint)
	if c.KitFile != "" || c.Identity != "" {
		endpoint = x.OwnEndpoint
		if i.Kit, err = c.kit(); err != nil {
			return err
		}
		if i.Foreign, err = recovery.OpenDestination(ctx, i.Kit, c.Endpoint); err != nil {
			return err
		}
	}
	if i.Own, err = recovery.OpenDestination(ctx, i.Client, endpoint); err != nil {
		return err
	}
	if err := i.Run(ctx); err != nil || x.DryRun {
		return err
	}
	c.sayf("to follow the restores: kubectl steading status tenant/%s", i.As)
	return nil
}
