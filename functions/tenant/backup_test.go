package tenant

import (
	"errors"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/compose/composetest"
)

// backedUp is the input for a ready tenant with backups. edit changes its observed BackupSchedule.
func backedUp(t *testing.T, edit func(*backupv1.BackupSchedule)) compose.Input {
	t.Helper()
	xr := compositeOf(t, &steading.Tenant{Spec: steading.TenantSpec{Backup: &steading.TenantBackup{Schedule: "0 3 * * *"}}})
	in := composetest.Observed(t, Compose, xr, backup, edit)
	in.Children[home] = composetest.Observed(t, Compose, xr, home, func(h *runtimev1.Home) { h.SetConditions(xpv2.Available()) }).Children[home]
	return in
}

func TestBackupsAreReportedAndLeaveTheTenantReady(t *testing.T) {
	late := xpv2.Condition{Type: xpv2.TypeReady, Status: corev1.ConditionFalse, Reason: "Late", Message: "the export was missed"}
	for name, tc := range map[string]struct {
		missing    bool
		conditions []xpv2.Condition
		reason     xpv2.ConditionReason
		message    string
		size       string
	}{
		"NoScheduleYet": {missing: true, reason: steading.ReasonPendingDecision, message: "waiting for provider-backup"},
		"NotSeenYet":    {reason: steading.ReasonPendingDecision, message: "waiting for provider-backup"},
		"OnSchedule":    {conditions: []xpv2.Condition{xpv2.Available()}, reason: steading.ReasonOnSchedule, size: "1Gi"},
		"NotReady":      {conditions: []xpv2.Condition{late}, reason: late.Reason, message: late.Message, size: "1Gi"},
		"ReadyButFailing": {
			conditions: []xpv2.Condition{xpv2.Available(), xpv2.ReconcileError(errors.New("observe failed: no bucket"))},
			reason:     xpv2.ReasonReconcileError, message: "no bucket", size: "1Gi",
		},
	} {
		t.Run(name, func(t *testing.T) {
			in := backedUp(t, func(s *backupv1.BackupSchedule) {
				s.SetConditions(tc.conditions...)
				s.Status.AtProvider.Size = "1Gi"
			})
			if tc.missing {
				delete(in.Children, backup)
			}
			out, status := composed(t, in)
			c := out.Conditions[len(out.Conditions)-1]
			if c.Type != steading.ConditionBackedUp || c.Reason != tc.reason || (c.Status == corev1.ConditionTrue) != (tc.message == "") {
				t.Errorf("have %+v, want reason %s", c, tc.reason)
			}
			if !strings.HasPrefix(c.Message, tc.message) || status.Message != c.Message {
				t.Errorf("have the messages %q and %q, want %q", c.Message, status.Message, tc.message)
			}
			if (status.Backup == nil) != (tc.size == "") || status.Backup != nil && status.Backup.Size != tc.size {
				t.Errorf("have %+v, want size %q", status.Backup, tc.size)
			}
			if !out.Ready || !out.Children[backup].Ready || len(out.Children) != 2 {
				t.Errorf("have ready %t with %+v, want a ready Home and BackupSchedule", out.Ready, out.Children)
			}
		})
	}
}

func TestBackedUpIsSuspendedOnlyIfTheTenantHadBackups(t *testing.T) {
	claim := &steading.Tenant{}
	if out, _ := composed(t, compose.Input{Composite: compositeOf(t, claim)}); len(out.Conditions) != 1 {
		t.Errorf("have %+v, want only HomeReady", out.Conditions)
	}
	claim.Status.SetConditions(compose.True(steading.ConditionBackedUp, steading.ReasonOnSchedule, ""))
	out, _ := composed(t, compose.Input{Composite: compositeOf(t, claim)})
	if c := out.Conditions[len(out.Conditions)-1]; c.Type != steading.ConditionBackedUp || c.Reason != steading.ReasonSuspended {
		t.Errorf("have %+v, want BackedUp to be Suspended", c)
	}
	if _, ok := out.Children[backup]; ok {
		t.Error("the BackupSchedule is still desired")
	}
}

func TestARehearsalGetsItsEnvironment(t *testing.T) {
	rehearsing := func(spec string) compose.Input {
		return backedUp(t, func(s *backupv1.BackupSchedule) {
			s.Status.AtProvider.Scratch = &backupv1.Scratch{Name: "rehearsal", Of: "shop", Spec: spec}
		})
	}
	out, _ := composed(t, rehearsing(`{"version": "1.4.2"}`))
	e, ok := out.Children["rehearsal"].Object.(*steading.Environment)
	if !ok || e.Namespace != "tenant-acme" || e.Labels[names.LabelRehearsal] != "shop" || e.Spec.Version != "1.4.2" ||
		e.Annotations[names.AnnotationSkipFinalExport] != "true" {
		t.Errorf("have %+v, want a copy of shop in tenant-acme", e)
	}
	if _, err := Compose(rehearsing("{")); err == nil || !strings.Contains(err.Error(), "temporary environment rehearsal") {
		t.Errorf("have %v, want the broken spec named", err)
	}
}

func TestATenantGetsABackupScheduleIfThereIsStorageOrItRequestsBackups(t *testing.T) {
	off := &steading.TenantBackup{Schedule: steading.NoBackupSchedule}
	for name, tc := range map[string]struct {
		settings      *steading.TenantBackup
		storage, want bool
	}{
		"DefaultsWithStorage":    {nil, true, true},
		"DefaultsWithoutStorage": {nil, false, false},
		"OffWithStorage":         {off, true, true}, // An Environment can have its own schedule.
		"OffWithoutStorage":      {off, false, false},
		"RequestWithoutStorage":  {&steading.TenantBackup{KeepDeleted: "7d"}, false, true},
	} {
		xr := compositeOf(t, &steading.Tenant{Spec: steading.TenantSpec{Backup: tc.settings}})
		out, _ := composed(t, composetest.Observed(t, Compose, xr, home, func(h *runtimev1.Home) { h.Status.AtProvider.BackupStorage = tc.storage }))
		if _, got := out.Children[backup]; got != tc.want {
			t.Errorf("%s: the BackupSchedule is desired: %t, want %t", name, got, tc.want)
		}
	}
}

func TestATurnedOffScheduleLeavesTheMessageEmpty(t *testing.T) {
	off := xpv2.Condition{Type: xpv2.TypeReady, Status: corev1.ConditionFalse, Reason: steading.ReasonNoSchedule, Message: "no backups are scheduled"}
	out, status := composed(t, backedUp(t, func(s *backupv1.BackupSchedule) { s.SetConditions(off) }))
	if c := out.Conditions[len(out.Conditions)-1]; c.Reason != off.Reason || status.Message != "" {
		t.Errorf("have %+v and the message %q", c, status.Message)
	}
}
