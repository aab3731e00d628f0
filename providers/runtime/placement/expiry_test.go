package placement

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// The Boundary and the Release of an expired environment remain for as long as its last backup fails.
func TestAnExpiredEnvironmentKeepsOnlyItsStorageUntilItIsDeleted(t *testing.T) {
	size := steading.MustResources("4", "16Gi", "2Gi")
	room := steading.MustResources("4", "16Gi", "4Gi")
	ofAda := func(r *v1alpha1.Request) {
		r.Person = "ada"
		r.Size = size
	}
	expiring := func(r *v1alpha1.Request) {
		r.Schedule = &v1alpha1.ScheduleRequest{Schedule: steading.Schedule{ExpireAfter: "1h"}}
	}
	for name, tc := range map[string]struct {
		quota  steading.Quota
		policy steading.StoppedPolicy
	}{
		"the tenant's total with GiveBack": {steading.Quota{Total: room}, steading.StoppedGiveBack},
		"the tenant's total with Keep":     {steading.Quota{Total: room}, steading.StoppedKeep},
		"the user's total":                 {steading.Quota{PerPerson: &steading.PersonQuota{Total: room}}, steading.StoppedGiveBack},
	} {
		t.Run(name, func(t *testing.T) {
			home := homeOf(func(s *steading.TenantSpec) {
				s.Quota = tc.quota
				s.Quota.PerEnvironment = size
				s.Environments = &steading.EnvironmentPolicy{WhileStopped: tc.policy}
			})
			release := &v1alpha1.Release{ObjectMeta: metaOf("acme-old", "old")}
			release.Spec.ForProvider.Identity.UID = "xr-old"
			release.Spec.ForProvider.Power = steading.PowerStopped
			release.Status.AtProvider.State = v1alpha1.ReleaseDeployed
			release.Status.AtProvider.Deployed = &v1alpha1.Deployed{Power: steading.PowerRunning}
			w := newWorld(t, home, placementOf("old", ofAda, expiring), boundaryOf("old"), release)
			w.reconcile()
			w.clock.Step(24 * time.Hour)
			w.reconcile()
			w.create(placementOf("new", ofAda)).reconcile()
			if old := w.placement("old"); !expired(old) || w.placement("new").Status.AtProvider.Refusal == nil {
				t.Fatalf("a new environment was admitted while the pods of the old one still run: %+v", old.Status.AtProvider)
			}

			w.get(release, release.Name)
			release.Status.AtProvider.Deployed.Power = steading.PowerStopped
			if err := w.kube.Update(t.Context(), release); err != nil {
				t.Fatal(err)
			}
			w.clock.Step(time.Minute)
			w.reconcile()
			if seen := w.placement("new").Status.AtProvider; seen.Grant == nil {
				t.Fatalf("the new environment was refused: %+v", seen.Refusal)
			}
			if used := w.home().Status.AtProvider.Usage; used.CPU.Projected.String() != "4" || used.Storage.Projected.String() != "4Gi" {
				t.Errorf("the tenant uses %+v, want the CPU of one environment and the storage of both", used)
			}
		})
	}
}

func TestOnlyPreviewsAndAgentsEnvironmentsExpireAtOnceAfterDowntime(t *testing.T) {
	expiring := func(r *v1alpha1.Request) {
		r.Schedule = &v1alpha1.ScheduleRequest{Schedule: steading.Schedule{ExpireAfter: "1h"}}
	}
	preview, sandbox := claimOf("preview", 0), claimOf("sandbox", 0)
	preview.Annotations = map[string]string{names.AnnotationPullRequest: "https://git.example.com/acme/shop/pulls/1"}
	sandbox.Labels = map[string]string{names.LabelAgent: "agent"}
	for _, claim := range []*steading.Environment{preview, sandbox, claimOf("dev", 0)} {
		w := newWorld(t, homeOf(func(*steading.TenantSpec) {}), claim, placementOf(claim.Name, expiring), boundaryOf(claim.Name))
		w.reconcile()
		w.clock.Step(40 * 24 * time.Hour)
		w.reconcile()
		if pl := w.placement(claim.Name); expired(pl) != (claim.Name != "dev") {
			t.Errorf("%s has the schedule %+v", claim.Name, pl.Status.AtProvider.Schedule)
		}
	}
}

func TestProtectionBlocksAnExpiryExceptAtTheTenantsMaxAge(t *testing.T) {
	const day = 24 * time.Hour
	for name, tc := range map[string]struct {
		request *v1alpha1.ScheduleRequest
		policy  steading.EnvironmentPolicy
		expires bool
	}{
		"ExpireAfter":    {request: &v1alpha1.ScheduleRequest{Schedule: steading.Schedule{ExpireAfter: "1h"}}},
		"ExpireAt":       {request: &v1alpha1.ScheduleRequest{ExpireAt: &metav1.Time{Time: epoch}}},
		"TenantsDefault": {policy: steading.EnvironmentPolicy{Defaults: &steading.Schedule{ExpireAfter: "1h"}}},
		"MaxAge":         {policy: steading.EnvironmentPolicy{MaxAge: "1h"}, expires: true},
	} {
		t.Run(name, func(t *testing.T) {
			claim, home := claimOf("dev", 0), homeOf(func(s *steading.TenantSpec) { s.Environments = &tc.policy })
			w := newWorld(t, home, claim, placementOf("dev", func(r *v1alpha1.Request) { r.Schedule = tc.request }), boundaryOf("dev"))
			after := func(d time.Duration, protected string) bool {
				claim.Annotations = map[string]string{names.AnnotationProtected: protected}
				if err := w.kube.Update(t.Context(), claim); err != nil {
					t.Fatal(err)
				}
				w.clock.Step(d)
				w.reconcile()
				return expired(w.placement("dev"))
			}
			after(0, "false") // The expiry is announced before the environment is protected.
			if got := after(day, "true"); got != tc.expires {
				t.Fatalf("the protected environment has expired: %t, want %t", got, tc.expires)
			}
			if !tc.expires && (after(day, "false") || !after(day, "false")) {
				t.Errorf("without protection, the environment must expire after a day's notice: %+v", w.placement("dev").Status.AtProvider.Schedule)
			}
		})
	}
}
