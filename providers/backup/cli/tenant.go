package cli

import (
	"cmp"
	"context"
	"time"

	"github.com/steading-dev/steading/providers/backup/recovery"
	"github.com/steading-dev/steading/providers/internal/adoption"
)

// AdoptFrom returns the value of the adoption annotation for the successor of a Tenant, from that Tenant's UID and annotation.
func AdoptFrom(uid, annotation string) string { return adoption.Join(uid, annotation) }

type importTenantCommand struct {
	Tenant, As, OwnEndpoint string
	Environments            []string
	DryRun                  bool
	Timeout                 time.Duration
}

func (x importTenantCommand) run(ctx context.Context, c *session) (err error) {
	i := recovery.Import{
		Tenant: x.Tenant, As: cmp.Or(x.As, x.Tenant), Environments: x.Environments, DryRun: x.DryRun, Patience: x.Timeout,
		Say: func(line string) { c.printf("%s", line) },
	}
	i.Client, err = c.cluster()
	if err != nil {
		return err
	}
	endpoint := cmp.Or(x.OwnEndpoint, c.Endpoint)
	if c.KitFile != "" || c.Identity != "" {
		endpoint = x.OwnEndpoint
		i.Kit, err = c.renewedKit(ctx)
		if err != nil {
			return err
		}
		i.Foreign, err = recovery.OpenDestination(ctx, i.Kit, c.Endpoint)
		if err != nil {
			return err
		}
	}
	i.Own, err = recovery.OpenDestination(ctx, i.Client, endpoint)
	if err != nil {
		return err
	}
	if err := i.Run(ctx); err != nil || x.DryRun {
		return err
	}
	c.printf("to follow the restores: kubectl steading status tenant/%s", i.As)
	return nil
}
