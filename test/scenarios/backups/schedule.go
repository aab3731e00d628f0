package backups

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/harness"
)

// testScheduleAndRetention tests scheduled backups and their retention. It waits in real time for the cron schedule.
func testScheduleAndRetention(t *testing.T) {
	w := newWorld(t, "nightly")
	e, byHand := w.exported(t)
	own, err := age.GenerateX25519Identity()
	must(t, err)
	tenant := harness.Tenant(w.tenant, steading.TenantSpec{})
	set := func(edit func(*steading.TenantBackup)) {
		harness.Change(t, suite, tenant, func(x *steading.Tenant) { edit(x.Spec.Backup) })
	}
	harness.Change(t, suite, e, func(e *steading.Environment) { e.Spec.Backup = &steading.EnvironmentBackup{Schedule: "* * * * *"} })
	set(func(b *steading.TenantBackup) {
		b.TimeZone, b.Keep, b.Recipients = "Asia/Kolkata", &steading.Retention{Last: 100}, []string{own.Recipient().String()}
	})
	until(t, tenant, func() bool { return strings.Contains(tenant.Status.Message, "minInterval is 12h") })
	set(func(b *steading.TenantBackup) { b.MinInterval, b.Rehearse = "1m", "* * * * *" })

	first := awaitExport(t, e.Namespace, func(x *backupv1.TenantExport) bool { return x.Spec.Trigger == backupv1.TriggerSchedule })
	expiring := first.Status.Environments[0].Bundle
	w.wantToOpen(t, expiring, own)
	// Change most of the home, so that later backups do not need this backup as their base.
	must(t, os.Chtimes(w.files(t, e)[0], time.Time{}, time.Now()))
	until(t, tenant, func() bool { return tenant.Status.Backup.Rehearsal != nil })
	if r := tenant.Status.Backup.Rehearsal; !r.Passed || r.Environment != "dev" {
		t.Errorf("the rehearsal: %+v", r)
	}
	set(func(b *steading.TenantBackup) { b.Keep.Last, b.Rehearse = 1, "" })
	until(t, tenant, func() bool { return *tenant.Status.Environments == steading.EnvironmentCounts{Total: 1, Running: 1} })
	suite.WantGone(t, first)
	if _, err := os.Stat(filepath.Join(suite.Store.Objects, expiring, "manifest.json.age")); !os.IsNotExist(err) {
		t.Errorf("the expired bundle: %v", err)
	}
	until(t, tenant, func() bool {
		b := tenant.Status.Backup
		return tenant.Status.GetCondition(steading.ConditionBackedUp).Reason == steading.ReasonOnSchedule && b.LastSuccess.Before(b.Next) && b.Size != ""
	})
	suite.WantMetricsDocumented(t, platform.BackupProvider)

	remove(t, e)
	until(t, tenant, func() bool {
		return tenant.Status.GetCondition(steading.ConditionBackedUp).Reason == steading.ReasonNoSchedule
	})
	harness.Get(t, suite, byHand)
	again := claim(w.tenant, "dev", &steading.BackupSource{})
	w.Run(t, again, backupv1.Complete, "in backup dev-20")
	w.wantData(t, again, "one")
}

func wantIgnoredScheduleReported(t *testing.T, e *steading.Environment) {
	t.Helper()
	harness.Change(t, suite, e, func(e *steading.Environment) { e.Spec.Backup = &steading.EnvironmentBackup{Schedule: "@hourly"} })
	harness.Eventually(t, "a warning on the claim", func(ctx context.Context) error {
		l := &corev1.EventList{}
		err := suite.Admin.List(ctx, l, client.InNamespace(e.Namespace), client.MatchingFields{"reason": string(steading.ReasonScheduleRefused)})
		if len(l.Items) == 0 || !strings.Contains(l.Items[0].Message, "minInterval is 12h") {
			return cmp.Or(err, errors.New("there is none"))
		}
		return nil
	})
}
