package transfer

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/clone"
	"github.com/steading-dev/steading/providers/backup/transfer/export"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/backup/transfer/restore"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// Setup adds the controllers of TenantExport, TenantRestore and Origin.
func Setup(mgr manager.Manager, o framework.Options, catalogs *catalog.Catalogs) error {
	p := reconciliation.NewPlatform(o, mgr.GetClient(), mgr.GetAPIReader(), catalogs)
	return errors.Join(export.Setup(mgr, p), restore.Setup(mgr, p), clone.Setup(mgr, p))
}
