package lifetime

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// notice is the time that the manual promises for an overdue or imported backup.
const notice = 7 * day

// deleted returns a platform with the backups first and second of an environment that has just been deleted.
func deleted(t *testing.T) *platform {
	t.Helper()
	p, dev := backedUp(t)
	p.deleteWithoutBackup(dev)
	p.sync()
	return p
}

// request takes a backup with the given name that is kept for a day, and returns its bundle.
func (p *platform) request(e *environment, name string) string {
	p.Helper()
	x := &v1alpha1.TenantExport{ObjectMeta: inTenant(name), Spec: v1alpha1.TenantExportSpec{Environments: []string{e.claim.Name}, KeepFor: "1d"}}
	p.must(p.api.Create(p.Context(), x))
	p.runExports()
	p.exists(x)
	return x.Status.Environments[0].Bundle
}

func (p *platform) wantOutput(want string, args ...string) {
	p.Helper()
	out, err := p.bundles(args...)
	if err != nil {
		out += err.Error()
	}
	if !strings.Contains(out, want) {
		p.Fatalf("bundles %s prints %q, want %q", args, out, want)
	}
}

func TestABackupThatIsAnHourLateGetsNoNotice(t *testing.T) {
	p := deleted(t)
	p.after(period + time.Hour)
	p.wantBackups()
}

func TestAnOverdueBackupGetsSevenDays(t *testing.T) {
	p := deleted(t)
	p.after(period + time.Hour + time.Second)
	p.wantOutput(p.now().Add(notice).Format(time.RFC3339), "list")
	p.wantBackedUp(steading.ReasonBackupsOverdue)
	p.wantEndAfter(notice, first, second)
}

func TestEachDateGetsOneNotice(t *testing.T) {
	p := deleted(t)
	p.after(2 * period)
	p.setPeriod("90d")
	p.after(2 * period)
	p.wantBackups(first, second)
	p.after(2 * period)
	p.wantBackups()
}

func TestAnOverdueBackupWithANewerOneGetsNoNotice(t *testing.T) {
	p, dev := backedUp(t)
	p.request(dev, "replaced")
	p.night()
	p.request(dev, "newest")
	p.after(period)
	p.wantBackups(first, second, "dev-20270103-0300", "newest")
}

func TestANoticeUnderAWrongClockIsWithdrawn(t *testing.T) {
	p := deleted(t)
	p.after(year)
	p.after(day - year)
	p.wantEndAfter(period-day, first, second)
}

func TestANoticeOutlivesAClockThatFallsBehind(t *testing.T) {
	p := deleted(t)
	p.after(3 * period)
	p.after(-period)
	p.after(period + day)
	p.wantEndAfter(notice, first, second)
}

func TestAnImportedBackupGetsSevenDays(t *testing.T) {
	for name, remove := range map[string]func(p *platform, id string){
		"AfterItsExpiry":          func(p *platform, _ string) { p.after(day) },
		"InPlaceOfADeletedBundle": func(p *platform, id string) { p.wantOutput("deleted", "delete", id) },
	} {
		t.Run(name, func(t *testing.T) {
			p := deleted(t)
			p.after(period)
			id, file := p.request(p.create("shop", mi), "archive"), filepath.Join(t.TempDir(), "archive.tar")
			p.wantOutput("wrote", "export", id, file)
			remove(p, id)
			p.wantOutput("kept until at least", "import", file)
			p.wantEndAfter(notice, "archive")
		})
	}
}

func TestAFailedCloneDelaysTheEndBySevenDays(t *testing.T) {
	p := deleted(t)
	p.after(period - time.Hour)
	clone := p.requestClone("dev", "dev", mi)
	clone.origin.Status.AtProvider = v1alpha1.Progress{Phase: v1alpha1.Failed, Bundle: p.store.sealed[0].ID, CompletedAt: framework.Now(p.api.Clock)}
	p.must(p.api.Status().Update(t.Context(), clone.origin))
	p.after(day)
	p.wantEndAfter(notice-day, first, second)
}

func TestDeletingByNameRefusesTheBackupOfAnUnfinishedClone(t *testing.T) {
	p, _ := backedUp(t)
	id, clone := p.store.sealed[1].ID, p.requestClone("dev", "copy", mi)
	setPhase := func(phase v1alpha1.Phase) {
		clone.origin.Status.AtProvider = v1alpha1.Progress{Phase: phase, Bundle: id}
		p.must(p.api.Status().Update(t.Context(), clone.origin))
	}
	setPhase(v1alpha1.Running)
	p.wantOutput("nothing was deleted: the clone acme/copy reads bundle "+id+": wait until it has finished, or cancel it with kubectl steading delete acme/copy", "delete", id)
	p.wantBackups(first, second)
	setPhase(v1alpha1.Failed)
	p.wantOutput("deleted "+id, "delete", id)
}

func TestABackupFromTheFutureIsReportedAndNotRestored(t *testing.T) {
	p, _ := backedUp(t)
	p.api.Clock.Step(year)
	p.night()
	p.api.Clock.Step(-year)
	p.night()
	if b, err := p.catalog().Find(t.Context(), steading.BackupSource{Environment: "dev"}); err != nil || !b.CreatedAt.Equal(p.now()) {
		t.Errorf("a restore chooses %v (%v), want tonight's backup", b, err)
	}
	_, command, _ := strings.Cut(p.wantBackedUp(steading.ReasonBackupInFuture), "kubectl steading bundles ")
	p.wantOutput("deleted", strings.Fields(command)...)
	p.reconcile(&p.reviewer, "acme")
	p.wantBackedUp(xpv2.ReasonAvailable)
}

func TestRecreatingTwiceKeepsTheHistory(t *testing.T) {
	p, dev := backedUp(t)
	for range 2 {
		p.after(time.Minute)
		p.delete(dev)
		p.sync()
		dev = p.clone("dev", "dev", 100*mi)
	}
	p.wantNoEnd(first, second)
}

func TestTheHistoryOutlivesItsTenantExports(t *testing.T) {
	p, dev := backedUp(t)
	p.after(time.Minute)
	p.delete(dev)
	p.clone("dev", "dev", 100*mi)
	p.night()
	p.after(period - day + time.Minute) // The backup from which the environment was recreated expires.
	for _, x := range p.exports() {
		p.must(p.api.Delete(t.Context(), &x))
	}
	p.wantNoEnd(first, second, "dev-20270103-0300")
}
