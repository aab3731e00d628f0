package lifetime

import (
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// asBeforeTheUpgrade rewrites the statuses as v0.9.0 left them, which recorded no lineage.
func (p *platform) asBeforeTheUpgrade(edit func(*v1alpha1.Obsolescence)) {
	p.Helper()
	for _, x := range p.exports() {
		e := &x.Status.Environments[0]
		e.Lineage = nil
		if e.Obsolescence != nil {
			edit(e.Obsolescence)
		}
		p.must(p.api.Status().Update(p.Context(), &x))
	}
}

func TestAnUpgradeKeepsAPeriodThatWasRaisedEarlier(t *testing.T) {
	p := deleted(t)
	p.asBeforeTheUpgrade(func(o *v1alpha1.Obsolescence) { o.Period = "365d" })
	p.wantEndAfter(year, first, second)
}

func TestABackupWithoutALineageRecreatesItsEnvironment(t *testing.T) {
	p, dev := backedUp(t)
	p.delete(dev)
	p.sync()
	p.asBeforeTheUpgrade(func(*v1alpha1.Obsolescence) {})
	p.clone("dev", "dev", 100*mi)
	p.wantNoEnd(first, second)
}

// beforeTheDefaults marks the existing backups as v0.10.0 took them.
func beforeTheDefaults(o *v1alpha1.Obsolescence) { o.DefaultsApply = false }

func TestKeepRotatesBackupsFromBeforeTheDefaultsOnlyWithAnExplicitSchedule(t *testing.T) {
	const newest = "dev-20270104-0300"
	for schedule, want := range map[string][]string{
		"":                        {first, second, newest},
		steading.NoBackupSchedule: {first, second},
		"0 3 * * *":               {first, newest}, // The first backup is the base of the newest.
	} {
		p, _ := backedUp(t)
		p.asBeforeTheUpgrade(beforeTheDefaults)
		p.configure(func(b *steading.TenantBackup) {
			b.Schedule = schedule
			b.Keep = &steading.Retention{Last: 1}
		})
		p.night()
		p.night()
		p.wantBackups(want...)
	}
}

// The Tenant had keepObsolete when it took the backups, and then removed the field in order to retain them.
func TestTheDefaultPeriodDoesNotEndBackupsFromBeforeTheDefaults(t *testing.T) {
	p, dev := backedUp(t)
	p.restore(dev, "undo", v1alpha1.Complete)
	p.asBeforeTheUpgrade(beforeTheDefaults)
	p.deleteWithoutBackup(dev)
	p.wantNoEnd(first, second, "before-undo")
	p.setPeriod("30d")
	p.wantEndAfter(period, first, second, "before-undo")
}

func TestTheDefaultPeriodDoesNotEndSecretsFromBeforeTheDefaults(t *testing.T) {
	p := newPlatform(t, &lostwrites.Line{}, installedSettings(t))
	old := p.composeSecret("old")
	p.api.Clock.Step(day)
	p.startDefaults()
	recent := p.composeSecret("recent")
	p.deleteWithoutBackup(p.create("old", mi))
	p.deleteWithoutBackup(p.create("recent", mi))
	p.after(year)
	if !p.exists(old) || p.exists(recent) {
		t.Errorf("the Secret from before the defaults exists: %t, and the later one: %t", p.exists(old), p.exists(recent))
	}
}

func TestTheDefaultScheduleMissesNoNightBeforeTheUpgrade(t *testing.T) {
	p := newPlatform(t, &lostwrites.Line{}, installedSettings(t))
	p.create("dev", mi)
	p.schedule.Status.AtProvider.DefaultsSince = nil
	p.must(p.api.Status().Update(t.Context(), p.schedule))
	p.advanceTo(12)
	p.wantBackedUp(xpv2.ReasonAvailable)
	p.night()
	p.wantBackups(second)
}
