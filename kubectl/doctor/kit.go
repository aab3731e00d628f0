package doctor

import (
	"context"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/kubectl/client"
)

// kitGrace is how late a kit may be, as for the alert SteadingRecoveryKitLate.
const kitGrace = time.Hour

// backupSettings repeats a part of provider-backup's ClusterProviderConfig.
type backupSettings struct {
	Spec struct {
		RecoveryKit *struct{} `json:"recoveryKit"`
	} `json:"spec"`
	Status struct {
		RecoveryKit kitStatus `json:"recoveryKit"`
	} `json:"status"`
}

type kitStatus struct {
	Newest      string       `json:"newest"`
	LastSuccess *metav1.Time `json:"lastSuccess"`
	Next        *metav1.Time `json:"next"`
	Failure     string       `json:"failure"`
}

func (c cluster) checkKit(ctx context.Context) finding {
	s, err := client.Get[backupSettings](ctx, c.Caller, named(ref("backup.steading.dev", "v1alpha1", "clusterproviderconfigs"), "", names.DefaultProviderConfig))
	switch {
	case kerrors.IsNotFound(err):
		return absent("it needs a bucket")
	case err != nil:
		return unread("ClusterProviderConfigs", err)
	case s.Spec.RecoveryKit == nil:
		return doubtful("the platform does not save its keys and claims: set spec.recoveryKit, as docs/operate/recovery.md says")
	}
	return s.Status.RecoveryKit.judge(time.Now())
}

func (k kitStatus) judge(now time.Time) finding {
	newest := "there is none yet"
	if k.LastSuccess != nil {
		newest = "the newest is " + k.Newest + ", written " + duration.HumanDuration(now.Sub(k.LastSuccess.Time)) + " ago"
	}
	late := k.Next != nil && now.Sub(k.Next.Time) > kitGrace
	switch {
	case late && k.Failure != "":
		return broken("%s, and the next is overdue: %s", newest, k.Failure)
	case late:
		return broken("%s, and the next is overdue: check that provider-backup runs", newest)
	case k.Failure != "":
		return broken("%s, and the last try has failed: %s", newest, k.Failure)
	case k.LastSuccess == nil:
		return doubtful("%s: if that lasts, check that provider-backup runs", newest)
	}
	return good("%s", newest)
}
