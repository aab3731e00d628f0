package doctor

import (
	"context"
	"errors"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

func (c cluster) checkBucket(ctx context.Context) finding {
	switch err := bundles.TryBucket(ctx, c.Caller.Config); {
	case err == nil:
		return good("the keys are valid, and the bucket answers this computer with the platform's credential")
	case errors.Is(err, bundles.ErrNotSetUp):
		return absent("none is set up, so there are no backups: see docs/operate/backups.md")
	case kerrors.IsForbidden(err):
		return readFailed("the settings and Secrets of backups", err)
	case errors.Is(err, bundles.ErrCannotCheckLocally):
		return warning("%v. A Tenant's condition BackedUp says whether the platform can", err)
	default:
		return broken("%v", err)
	}
}
