package retention

import (
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/move"
)

func TestTheBackupOfAMoveIsHeldUntilSevenDaysAfterTheMove(t *testing.T) {
	original := func(generation int64, deleted *metav1.Time) []steading.Environment {
		return []steading.Environment{{
			ObjectMeta: metav1.ObjectMeta{Name: "dev", UID: "old", Generation: generation, DeletionTimestamp: deleted},
			Spec:       steading.EnvironmentSpec{State: steading.StateStopped},
		}}
	}
	target := func(export string, reason xpv2.ConditionReason, phase steading.EnvironmentPhase) []steading.Environment {
		e := steading.Environment{ObjectMeta: metav1.ObjectMeta{Name: "dev", UID: "new"}}
		e.Spec.From = &steading.BackupSource{Export: export, Environment: "dev"}
		e.Status = steading.EnvironmentStatus{Phase: phase, Power: steading.PowerRunning}
		e.Status.SetConditions(xpv2.Condition{Type: steading.ConditionRestored, Status: corev1.ConditionTrue, Reason: reason, Message: "restored"})
		return []steading.Environment{e}
	}
	for name, tc := range map[string]struct {
		claims []steading.Environment
		ended  bool
	}{
		"the original is stopped":       {original(3, nil), false},
		"the original is being deleted": {original(4, &metav1.Time{}), false},
		"the original was started":      {original(5, nil), true},
		"no claim exists":               {nil, false},
		"another environment runs":      {target("other", steading.ReasonRestored, steading.EnvironmentRunning), false},
		"the target fails":              {target("move", steading.ReasonRestored, steading.EnvironmentFailed), false},
		"the target is missing data":    {target("move", steading.ReasonPartiallyRestored, steading.EnvironmentRunning), false},
		"the target runs":               {target("move", steading.ReasonRestored, steading.EnvironmentRunning), true},
	} {
		t.Run(name, func(t *testing.T) {
			taken := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
			record := &move.Record{State: steading.StateRunning, UID: "old", Generation: 3}
			exports := []v1alpha1.TenantExport{{ObjectMeta: metav1.ObjectMeta{Name: "move", Annotations: map[string]string{names.AnnotationMove: record.String()}}}}
			exports[0].Status.Environments = []v1alpha1.EnvironmentExport{{
				Name: "dev", UID: "old", ExpiresAt: &metav1.Time{Time: taken.Add(Grace)}, Progress: v1alpha1.Progress{Phase: v1alpha1.Complete, Bundle: "acme/move/dev.1"},
			}}
			deletes := func(now time.Time, claims []steading.Environment) bool {
				s := ForController(now, Tenant{}, exports, DependentsOf(claims, nil, nil, nil))
				s.HoldMoves()
				return len(s.Decide(Expiry, s.Backups).Delete) > 0
			}
			later := taken.Add(100 * 24 * time.Hour)
			if deletes(taken, nil) || deletes(later, tc.claims) || deletes(later.Add(Grace-time.Minute), tc.claims) {
				t.Fatal("the backup is deleted too early")
			}
			if got := deletes(later.Add(Grace), tc.claims); got != tc.ended {
				t.Errorf("seven days later, the backup is deleted: %t", got)
			}
		})
	}
}
