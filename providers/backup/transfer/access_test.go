package transfer

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// withSeedAccess returns a world whose bucket has a backup of the environment main with the access saved. That environment now has the
// access current, or is deleted if current is empty.
func withSeedAccess(t *testing.T, saved, current steading.Access) *world {
	t.Helper()
	w := withMasking(t, seedExport(t, func(_ *world, seed *steading.Environment) { seed.Spec.Expose.Access = saved }))
	if current != "" {
		seed := &steading.Environment{ObjectMeta: inTenant("main")}
		seed.Spec.Expose.Access = current
		w.must(w.api.Create(t.Context(), seed))
	}
	return w
}

func TestACopyInheritsTheNarrowerAccessOfItsSourceAndItsBackup(t *testing.T) {
	const owners, public = steading.AccessOwners, steading.AccessPublic
	for name, tc := range map[string]struct{ saved, current, want steading.Access }{
		"InTheBackup":    {owners, public, owners},
		"SinceTheBackup": {public, owners, owners},
		"Deleted":        {owners, "", owners},
		"ByDefault":      {"", public, steading.AccessTeam},
		"Public":         {public, public, public},
	} {
		t.Run(name, func(t *testing.T) {
			w := withSeedAccess(t, tc.saved, tc.current)
			origin := w.newOrigin()
			change(w, origin, func(o *v1alpha1.Origin) { o.Spec.ForProvider.From = steading.BackupSource{Environment: "main"} })
			w.until(origin, func() bool { return origin.Status.AtProvider.Bundle != "" })
			if origin.Status.Access != tc.want {
				t.Errorf("the copy inherits %q, want %s", origin.Status.Access, tc.want)
			}
		})
	}
}

func TestAMoreOpenEnvironmentGetsNoData(t *testing.T) {
	const owners, team, public = steading.AccessOwners, steading.AccessTeam, steading.AccessPublic
	for name, tc := range map[string]struct {
		saved, current steading.Access
		target         steading.Expose
	}{
		"InTheBackup":    {saved: owners, current: public},
		"SinceTheBackup": {saved: public, current: owners},
		"PublicPath":     {saved: team, current: team, target: steading.Expose{Routes: []steading.Route{{Host: "web", Path: "/files", Access: public}}}},
	} {
		t.Run(name, func(t *testing.T) {
			w := withSeedAccess(t, tc.saved, tc.current)
			change(w, w.claim, func(e *steading.Environment) { e.Spec.Expose = tc.target })
			refused := w.refresh("refused")
			w.want(refused.Progress, v1alpha1.Failed, "more users can open the URLs of dev than those of main", "--type merge -p '")
			w.wantData("two")

			patch := strings.Split(refused.Message, "'")[1]
			w.must(w.api.Patch(t.Context(), w.claim, client.RawPatch(types.MergePatchType, []byte(patch))))
			w.want(w.refresh("allowed").Progress, v1alpha1.Complete)
		})
	}
}
