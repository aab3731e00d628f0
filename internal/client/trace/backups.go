package trace

import (
	"context"
	"fmt"
	"slices"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// data adds an environment's last backup and its retained volumes. It adds no note if the platform does not support backups or the caller
// may not list them.
func (r *chainBuilder) data(ctx context.Context, e *steading.Environment) {
	if exports, err := client.List[backupv1.TenantExport](ctx, r.caller, exportsOf(e)); err == nil {
		r.Backups = client.BackupsOf(exports, e.Name)
		r.fact("Last backup", client.LastBackup(client.OwnBackups(r.Backups, e)))
	}
	for _, v := range e.Status.KeptVolumes {
		from := "of the removed component " + v.Component
		switch {
		case v.Name == names.DockerClaim(client.TenantOf(e)):
			from = "of the removed docker sidecar"
		case v.Component == "":
			from = "removed from spec.volumes"
		case slices.ContainsFunc(e.Spec.Components, func(c steading.Component) bool { return c.Name == v.Component }):
			from = "removed from the chart of component " + v.Component
		}
		if v.InUse {
			from += ", in use until that change is deployed"
		}
		r.fact("Kept volume", fmt.Sprintf("%s, %s, %s", v.Name, &v.Size, from))
	}
}
