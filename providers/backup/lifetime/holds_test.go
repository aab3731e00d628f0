package lifetime

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// withContents returns a platform that keeps one scheduled backup, and an environment with several stores and Secrets. Its backup is named
// first.
func withContents(t *testing.T) (*platform, *environment) {
	t.Helper()
	settings := installedSettings(t)
	settings.Keep = &steading.Retention{Last: 1}
	p := newPlatform(t, &lostwrites.Line{}, settings)
	dev := p.create("dev", 100*mi)
	dev.contents = someContents()
	p.nights(1)
	return p, dev
}

// nights takes full scheduled backups, so that no backup stays because another depends on it.
func (p *platform) nights(n int) {
	p.Helper()
	for range n {
		for _, e := range p.environments {
			e.full = nil
		}
		p.night()
		p.sync()
		p.reconcile(&p.scheduler, "acme")
	}
}

// tonight returns the name of the scheduled backup of dev that was taken today.
func (p *platform) tonight() string {
	return names.ScheduledExport("dev", p.now().Truncate(day).Add(3*time.Hour))
}

// wantHeld expects first to stay until the given time, and to be rotated away by the next night.
func (p *platform) wantHeld(until time.Time) {
	p.Helper()
	p.api.Clock.SetTime(until.Add(-day - time.Hour))
	p.nights(1)
	p.wantBackups(first, p.tonight())
	p.nights(1)
	p.wantBackups(p.tonight())
}

// runPrinted runs the command kubectl annotate at the end of a message.
func (p *platform) runPrinted(message string) {
	p.Helper()
	_, command, _ := strings.Cut(message, "kubectl annotate tenantexport ")
	args := strings.Fields(command)
	key, value, _ := strings.Cut(args[3], "=")
	named := &v1alpha1.TenantExport{ObjectMeta: metav1.ObjectMeta{Namespace: args[2], Name: args[0]}}
	p.change(named, func() { metav1.SetMetaDataAnnotation(&named.ObjectMeta, key, value) })
}

func TestTheLastBackupBeforeALossIsHeld(t *testing.T) {
	for name, tc := range map[string]struct {
		lose   func(contents)
		reason xpv2.ConditionReason
	}{
		"EmptiedVolume":   {func(c contents) { c[uploads] = item{size: emptySize} }, steading.ReasonBundleShrunk},
		"EmptiedDatabase": {func(c contents) { c[database] = item{size: emptySize} }, steading.ReasonBundleShrunk},
		"EmptiedSecret":   {func(c contents) { c[appKey] = item{} }, steading.ReasonBundleShrunk},
		"HalvedVolume":    {func(c contents) { c[uploads] = item{size: 4 * mi} }, xpv2.ReasonAvailable},
		"RemovedVolume":   {func(c contents) { delete(c, uploads) }, xpv2.ReasonAvailable},
		"RemovedSecret":   {func(c contents) { delete(c, appKey) }, xpv2.ReasonAvailable},
		"ReplacedKey":     {func(c contents) { c[dotEnv] = item{key: "PASSWORD2"} }, xpv2.ReasonAvailable},
		"DeletedSecret":   {func(c contents) { c[appKey] = item{omitted: true} }, steading.ReasonDataOmitted},
	} {
		t.Run(name, func(t *testing.T) {
			p, dev := withContents(t)
			tc.lose(dev.contents)
			p.nights(1)
			until := p.now().Add(period)
			p.nights(1)
			p.wantBackedUp(tc.reason)
			dev.contents = someContents() // The store has other data now.
			p.nights(1)
			p.wantBackedUp(xpv2.ReasonAvailable)
			p.api.Clock.SetTime(until.Add(-day - time.Hour))
			p.nights(1)
			if advised := p.advice(true); len(advised) > 0 || !p.isStored(first) {
				t.Errorf("a day before the hold ends, the backup is stored: %t, and doctor advises deleting %q", p.isStored(first), advised)
			}
			p.nights(3)
			p.wantBackups(p.tonight())
		})
	}
}

func (p *platform) isStored(export string) bool {
	return slices.ContainsFunc(p.store.bundles(), func(id string) bool { return strings.Contains(id, "/"+export+"/") })
}

func TestALossIsHeldForThePeriodOfALastBackup(t *testing.T) {
	p, dev := withContents(t)
	p.configure(func(b *steading.TenantBackup) { b.KeepDeleted = "90d" })
	delete(dev.contents, uploads)
	p.nights(1)
	p.wantHeld(p.now().Add(90 * day))
}

func TestRotationKeepsALossThatIsNotRecordedYet(t *testing.T) {
	p, dev := withContents(t)
	dev.contents[uploads] = item{size: emptySize}
	dev.full = nil
	p.night()
	dev.contents = someContents()
	dev.full = nil
	p.night()
	p.wantBackups(first, second, p.tonight())
	p.sync()
	p.wantHeld(p.now().Add(period))
}

func TestAHoldOutlivesItsTenantExport(t *testing.T) {
	p, dev := withContents(t)
	dev.contents[uploads] = item{size: emptySize}
	p.nights(1)
	until := p.now().Add(period)
	dev.contents = someContents()
	p.nights(1)
	p.must(p.api.Delete(t.Context(), &v1alpha1.TenantExport{ObjectMeta: inTenant(first)}))
	p.sync()
	p.wantHeld(until)
}

func TestAHoldIsSavedOnceItsBundleHasBeenCopied(t *testing.T) {
	p, dev := withContents(t)
	uncopied := p.store.bucket.Objects()
	p.store.bucket.Remove(func(string) bool { return true })
	dev.contents[uploads] = item{size: emptySize}
	p.nights(1)
	until := p.now().Add(period)
	p.store.bucket.Put(uncopied)
	p.sync()
	p.nights(2)
	p.must(p.api.Delete(t.Context(), &v1alpha1.TenantExport{ObjectMeta: inTenant(first)}))
	p.sync()
	p.wantHeld(until)
}

func TestALastingOmissionKeepsOnlyTheLastWholeBackup(t *testing.T) {
	p, dev := withContents(t)
	p.nights(1)
	dev.contents[appKey] = item{omitted: true}
	p.nights(2)
	if message := p.wantBackedUp(steading.ReasonDataOmitted); !strings.Contains(message, "has no "+appKey) || !strings.Contains(message, "backup "+second+" has the data") {
		t.Errorf("the message is %q, want it to name the Secret and the backup that has it", message)
	}
	p.after(year)
	p.nights(2)
	p.wantBackups(second, p.tonight())
}

func TestEmptyingAVolumeWithOneShortFileIsALoss(t *testing.T) {
	p, dev := withContents(t)
	dev.contents["volume keys"] = item{size: emptySize + 1568}
	p.nights(1)
	dev.contents["volume keys"] = item{size: emptySize}
	p.nights(1)
	p.wantBackedUp(steading.ReasonBundleShrunk)
}

func TestASecretThatNeverExistedIsNoLoss(t *testing.T) {
	p, dev := withContents(t)
	dev.contents["Secret optional"] = item{omitted: true}
	p.nights(1)
	p.wantBackedUp(xpv2.ReasonAvailable)
	p.wantBackups(second)
}

func TestABackupThatListsNoSecretsIsKeptInDoubt(t *testing.T) {
	p, dev := withContents(t)
	x := &p.exports()[0]
	x.Status.Environments[0].Objects = nil
	p.must(p.api.Status().Update(t.Context(), x))
	dev.contents[appKey] = item{omitted: true}
	p.nights(2)
	p.wantBackedUp(steading.ReasonDataOmitted)
	p.wantBackups(first, p.tonight())
}

func TestThePrintedCommandEndsTheReportButNotTheHold(t *testing.T) {
	p, dev := withContents(t)
	dev.contents[uploads] = item{size: emptySize}
	p.nights(1)
	until := p.now().Add(period)
	p.runPrinted(p.wantBackedUp(steading.ReasonBundleShrunk))
	p.wantBackedUp(xpv2.ReasonAvailable)
	p.nights(2)
	p.wantBackedUp(xpv2.ReasonAvailable)
	p.wantHeld(until)
}

func TestACacheIsReportedOnlyOnce(t *testing.T) {
	p, dev := withContents(t)
	for i := range 7 {
		dev.contents[uploads] = item{size: emptySize}
		p.nights(1)
		if i == 0 {
			p.wantBackedUp(steading.ReasonBundleShrunk)
		} else {
			p.wantBackedUp(xpv2.ReasonAvailable)
		}
		p.after(5 * day)
		dev.contents = someContents()
		p.nights(1)
	}
}

func TestALossIsNotReportedAgainForAnEarlierBackup(t *testing.T) {
	p, dev := withContents(t)
	p.configure(func(b *steading.TenantBackup) { b.Keep = &steading.Retention{Last: 1, Yearly: 2} })
	p.after(year)
	p.nights(1)
	dev.contents[uploads] = item{size: emptySize}
	p.nights(1)
	p.after(period)
	p.nights(2)
	p.wantBackups(first, p.tonight())
	p.wantBackedUp(xpv2.ReasonAvailable)
}

func TestADatabaseThatIsCopiedAsFilesIsNoLoss(t *testing.T) {
	p, dev := withContents(t)
	delete(dev.contents, database)
	dev.contents["volume db"] = item{size: 40 * mi}
	p.nights(1)
	dev.contents = someContents()
	p.nights(1)
	p.wantBackups(second, p.tonight()) // The backups without dumps are counted separately.
	for _, x := range p.exports() {
		if hold := x.Status.Environments[0].Hold; hold.Until != nil {
			t.Errorf("%s is held for %v", x.Name, hold.Losses)
		}
	}
}

func TestRecreatingFromAnOlderBackupKeepsTheDatesOfTheNewerOnes(t *testing.T) {
	for _, rediscovered := range []bool{false, true} {
		t.Run(fmt.Sprint("rediscovered=", rediscovered), func(t *testing.T) {
			p, dev := backedUp(t)
			p.deleteWithoutBackup(dev)
			p.sync()
			p.configure(func(b *steading.TenantBackup) { b.Keep = &steading.Retention{Last: 1} })
			end := p.now().Add(period)
			dev = p.requestClone("dev", "dev", 100*mi)
			dev.origin.Status.AtProvider = v1alpha1.Progress{Phase: v1alpha1.Complete, Bundle: p.store.sealed[0].ID}
			p.must(p.api.Status().Update(t.Context(), dev.origin))
			p.sync()
			p.nights(2)
			if rediscovered { // Only the lineage in the new backups is left.
				p.must(p.api.Delete(t.Context(), dev.origin))
				for _, x := range p.exports() {
					p.must(p.api.Delete(t.Context(), &x))
				}
				p.sync()
				end = p.now().Add(period)
			}
			for _, x := range p.exports() {
				e := x.Status.Environments[0]
				if newer := strings.Contains(e.Bundle, second); newer != e.End().Equal(end) || !newer && !e.End().IsZero() {
					t.Errorf("%s ends at %s; want only %s to end, at %s", x.Name, e.End(), second, end)
				}
			}
			p.api.Clock.SetTime(end.Add(-day - time.Hour))
			p.nights(1)
			p.wantBackups(first, second, p.tonight())
			p.nights(1)
			p.wantBackups(p.tonight())
		})
	}
}

// waits holds the ways in which an environment can wait for the backup move, which is the only backup of dev.
var waits = map[string]func(*platform, *environment){
	"RefusedClone": func(p *platform, dev *environment) {
		p.refuseClone("dev", "move", "store")
		p.deleteWithoutBackup(dev)
	},
	"RefusedCloneOfTheNewest": func(p *platform, _ *environment) { p.refuseClone("dev", "", "store") },
	"LostVolume":              (*platform).loseVolume,
	"UnfinishedRestore":       func(p *platform, dev *environment) { p.interruptRestore(dev, "move") },
}

func TestWhatWaitsForABackupHoldsItForThirtyDaysAndANotice(t *testing.T) {
	for name, wait := range waits {
		t.Run(name, func(t *testing.T) {
			settings := installedSettings(t)
			settings.Schedule = "0 3 29 2 *"
			p := newPlatform(t, &lostwrites.Line{}, settings)
			dev := p.create("dev", mi)
			p.request(dev, "move")
			wait(p, dev)
			p.wantBackedUp(xpv2.ReasonAvailable)
			end := p.now().Add(period + notice).Format(time.RFC3339)
			p.after(2 * day)
			if message := p.wantBackedUp(steading.ReasonBackupHeld); !strings.Contains(message, "backup move is due for deletion, but is kept until "+end) {
				t.Errorf("the message is %q, want it to name the backup and %s", message, end)
			}
			p.after(period - 2*day)
			if message := p.wantBackedUp(steading.ReasonBackupsOverdue); !strings.Contains(message, end) {
				t.Errorf("the message is %q, want it to name %s", message, end)
			}
			p.wantEndAfter(notice, "move")
			p.wantBackedUp(xpv2.ReasonAvailable)
		})
	}
}

func TestARefusedCloneDelaysRotation(t *testing.T) {
	p, _ := withContents(t)
	p.refuseClone("dev", first, "store")
	p.nights(1)
	p.wantBackedUp(steading.ReasonBackupHeld)
	p.after(period)
	until := p.now().Add(notice)
	p.nights(1)
	p.wantBackedUp(steading.ReasonBackupsOverdue)
	p.wantHeld(until)
}

func TestARefusedCloneKeepsObsoleteBackupsAndIsReported(t *testing.T) {
	p := deleted(t)
	p.refuseClone("dev", "", "dev")
	p.wantNoEnd(first, second)
	p.wantBackedUp(steading.ReasonBackupHeld)
}

func TestAStateWithoutTheFactsOfACauseKeepsEveryBackup(t *testing.T) {
	p := deleted(t)
	now, exports, nothing := p.now().Add(period), p.exports(), retention.DependentsOf(nil, nil, nil, nil)
	for name, tc := range map[string]struct {
		state   *retention.State
		deletes int
	}{
		"Complete":     {retention.ForController(now, retention.Tenant{}, exports, nothing), 2},
		"Literal":      {&retention.State{Now: now, Backups: retention.BackupsOf(exports)}, 0},
		"NoDependents": {retention.ForController(now, retention.Tenant{}, exports, retention.Dependents{}), 0},
		"OtherCause":   {retention.ForOperator(now, exports, nil, nil), 0},
	} {
		if got := tc.state.Decide(retention.Expiry, tc.state.Backups).Delete; len(got) != tc.deletes {
			t.Errorf("%s: %d backups expire, want %d", name, len(got), tc.deletes)
		}
		if got := tc.state.Decide(retention.Abandoned, []retention.Backup{retention.Folder("acme/x/y")}).Delete; len(got) > 0 {
			t.Errorf("%s: a folder is deleted without a listing of the bucket", name)
		}
	}
}
