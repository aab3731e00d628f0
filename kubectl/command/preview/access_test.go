package preview

import (
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/urlaccess"
)

func TestOnlyTheAccessFlagOpensAPreviewWiderThanItsSeed(t *testing.T) {
	r := newRepository(t)
	r.mustRun()
	r.platform.claims["shop-pr-7"].Spec.From = &steading.BackupSource{Environment: "seed"}
	for _, step := range []struct {
		typed bool
		want  steading.Access
	}{{false, steading.AccessOwners}, {true, steading.AccessTeam}, {false, steading.AccessOwners}} {
		r.mustRun(func(o *Options) {
			o.Settings.Access = string(steading.AccessTeam)
			o.StatesAccess = step.typed
		})
		e := r.platform.claims["shop-pr-7"].DeepCopy()
		e.Status.InheritedAccess = steading.AccessOwners
		if got := urlaccess.Effective(e, nil); got != step.want {
			t.Errorf("with --access %t: got %s, want %s", step.typed, got, step.want)
		}
	}
}
