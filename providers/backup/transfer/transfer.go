// Package transfer moves an environment's data into a bundle, or out of one.
//
// Each transfer works through a Task, which provider-runtime carries out. A reconcile takes one step and writes it to the status before
// the next is taken, so the process may die at any point. An attempt lasts as long as its Task: stores that were copied under an
// earlier one do not count, since the environment has run in between.
//
// The packages export, restore and clone each have one controller. They ask decide for the next step, and take it with dump, which
// writes a bundle, or overwrite, which makes a safety copy with dump and then restores a bundle with load. Package run has what all
// of them share.
package transfer

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/clone"
	"github.com/steading-dev/steading/providers/backup/transfer/export"
	"github.com/steading-dev/steading/providers/backup/transfer/restore"
	"github.com/steading-dev/steading/providers/backup/transfer/run"
	"github.com/steading-dev/steading/providers/internal/kit"
)

// Setup adds the controllers of TenantExport, TenantRestore and Origin.
func Setup(mgr manager.Manager, o kit.Options, catalogs *catalog.Catalogs) error {
	p := run.NewPlatform(o, mgr.GetClient(), mgr.GetAPIReader(), catalogs)
	return errors.Join(export.Setup(mgr, p), restore.Setup(mgr, p), clone.Setup(mgr, p))
}
