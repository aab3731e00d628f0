package clone

import (
	"context"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/transfer/loadbundle"
)

// inheritAccess records the widest access that the environment gets by default. It must precede the acceptance of the bundle, after which
// the environment is deployed.
func (c clone) inheritAccess(ctx context.Context, m bundle.Manifest) error {
	if c.Rehearsal { // A rehearsal runs no hooks, so its data is never masked.
		c.origin.Status.Access = steading.AccessOwners
		return nil
	}
	source, err := loadbundle.SourceAccess(ctx, c.Run, m)
	if err == nil {
		c.origin.Status.Access = source.Limit(c.Claim.Spec.Expose.Routes)
	}
	return err
}
