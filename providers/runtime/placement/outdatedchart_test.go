package placement

import (
	"testing"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestAStoredGrantLeavesAChartThatCannotBeDeployed(t *testing.T) {
	for name, tc := range map[string]struct {
		pinned string
		power  steading.Power
		want   string
	}{
		"Outdated":             {"0.7.0", steading.PowerRunning, pin.Version},
		"OwnChartKeepsRunning": {"0.9.0", steading.PowerRunning, "0.9.0"},
		"OwnChartCannotStop":   {"0.9.0", steading.PowerStopped, pin.Version},
	} {
		release := &v1alpha1.Release{ObjectMeta: metaOf("acme-dev", "dev")}
		release.Spec.ForProvider.Identity.UID = "xr-dev"
		release.Spec.ForProvider.Power = tc.power
		release.Status.AtProvider.Reason = string(steading.ReasonChartRefused)
		release.Status.AtProvider.Deployed = &v1alpha1.Deployed{Power: steading.PowerRunning}
		w := newWorld(t, homeOf(), placementOf("dev"))
		w.reconcile()
		ledger := w.ledger()
		ledger.Entries[0].Grant.Chart = &v1alpha1.Chart{Repository: pin.Repository, Version: tc.pinned, Digest: "sha256:old"}
		if err := w.kube.Update(t.Context(), ledger); err != nil {
			t.Fatal(err)
		}
		w.create(release).reconcile()
		stored, reported := w.ledger().Entries[0].Grant.Chart.Version, w.placement("dev").Status.AtProvider.Grant.Chart.Version
		if stored != tc.want || reported != tc.want {
			t.Errorf("%s: the Ledger has chart %s, and the Placement has %s; want %s", name, stored, reported, tc.want)
		}
	}
}
