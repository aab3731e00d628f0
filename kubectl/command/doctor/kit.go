package doctor

import (
	"cmp"
	"context"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/duration"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/problem"
)

func (c cluster) checkKit(ctx context.Context) finding {
	s, err := client.Get[backupv1.ClusterProviderConfig](ctx, c.Caller, backupSettingsRef())
	switch {
	case kerrors.IsNotFound(err):
		return absent("the recovery kit needs a bucket")
	case err != nil:
		return readFailed("ClusterProviderConfigs", err)
	case s.Spec.ObjectStore != nil && s.Spec.Destination.Bucket == "":
		return absent("the recovery kit needs a bucket outside the cluster")
	case s.Spec.RecoveryKit == nil:
		return warning("the platform does not back up its keys and claims: set spec.recoveryKit, as described in docs/operate/recovery.md")
	}
	return evaluateKit(cmp.Or(s.Status.RecoveryKit, &backupv1.RecoveryKitStatus{}), time.Now())
}

func evaluateKit(k *backupv1.RecoveryKitStatus, now time.Time) finding {
	newest := "there is no recovery kit yet"
	if k.LastSuccess != nil {
		newest = "the newest kit is " + k.Newest + ", written " + duration.HumanDuration(now.Sub(k.LastSuccess.Time)) + " ago"
	}
	late := problem.KitIsLate(k, now)
	switch {
	case late && k.Failure != "":
		return broken("%s, and the next kit is overdue: %s", newest, k.Failure)
	case late:
		return broken("%s, and the next kit is overdue: check that provider-backup is running", newest)
	case k.Failure != "":
		return broken("%s, and the last attempt failed: %s", newest, k.Failure)
	case k.LastSuccess == nil:
		return warning("%s: if this persists, check that provider-backup is running", newest)
	}
	return good("%s", newest)
}
