package lifetime

import (
	"fmt"
	"maps"
	"runtime"
	"runtime/debug"
	"slices"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/test/harness/slow"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// The workload is a team with ten lasting environments, one of which is restored each week. On each working day, the team opens five
// previews from a seed, three of which last overnight, and starts two sandboxes, one of which is left to expire.
const (
	lasting, lastingSize = 10, 200 * mi
	previews, overnight  = 5, 3
	seedSize             = gi
	sandboxSize          = 100 * mi
	workingDays          = 5

	recoveryDay = 45
	// omissionDay is the day from which a Secret of the first lasting environment is missing. That environment also has a cache that is
	// emptied each week.
	omissionDay = 50
	// steadyDay is the day from which nothing may grow.
	steadyDay = 90
	// firstFailingDay begins a week in which every backup fails.
	firstFailingDay = 200
	// keepUsageEvents is the setting of a new installation. provider-runtime prunes the events.
	keepUsageEvents = 90 * day
)

// A simulation runs the workload, and measures the platform once a day.
type simulation struct {
	*platform
	// merged is true if one large environment stands for several identical ones: for the lasting environments, for a night's previews,
	// and for a week's sandboxes of each kind. That reduces the objects and the run time, but hardly changes the bytes.
	merged bool
	// sizes holds the size of each lasting environment by name.
	sizes map[string]int64
	// deleted holds the sandboxes that are gone, with the time at which their last backup expires.
	deleted map[string]time.Time
	// bytes and objects are the measurements, by day.
	bytes, objects []int64
}

func newSimulation(t *testing.T, settings steading.TenantBackup, merged bool) *simulation {
	t.Helper()
	s := &simulation{platform: newPlatform(t, &lostwrites.Line{}, settings), merged: merged, sizes: map[string]int64{}, deleted: map[string]time.Time{}}
	environments := lasting
	if merged {
		environments = 1
	}
	for i := range environments {
		name := fmt.Sprint("app-", i)
		s.sizes[name] = int64(lastingSize * lasting / environments)
		s.create(name, s.sizes[name])
	}
	return s
}

// run simulates the given number of days, or fewer if the store refuses a backup.
func (s *simulation) run(days int) {
	s.Helper()
	for n := 0; n < days && s.store.refused == 0; n++ {
		s.store.failing = n >= firstFailingDay && n < firstFailingDay+7
		s.changeContents(n)
		s.advanceTo(3)
		s.reconcile(&s.scheduler, "acme") // This also applies the retention to the previous night's backups.
		s.runExports()
		if n == recoveryDay {
			s.recover()
		}
		if n == recoveryDay+7 {
			s.sync() // The notices of the adopted backups end now.
		}
		s.advanceTo(9)
		s.cleanUp()
		if again := s.sync(); again < time.Hour {
			s.after(again)
		}
		s.check(n)
		switch s.now().Weekday() {
		case time.Saturday, time.Sunday:
		default:
			s.work(n)
		}
		s.measure()
	}
}

func (s *simulation) changeContents(n int) {
	c := contents{uploads: {size: 9 * mi}, appKey: {key: "APP_KEY", omitted: n >= omissionDay}}
	if n%7 == 3 {
		c[uploads] = item{size: emptySize}
	}
	s.environments["app-0"].contents = c
}

// recover replaces the control plane, and recreates the lasting environments from their backups.
func (s *simulation) recover() {
	s.Helper()
	s.platform = s.another()
	for name, end := range s.deleted { // An adopted backup has at least seven days left.
		s.deleted[name] = slices.MaxFunc([]time.Time{end, s.now().Add(notice)}, time.Time.Compare)
	}
	for name, size := range s.sizes {
		s.clone(name, name, size)
	}
}

// cleanUp closes yesterday's previews, continues deletions and expiries, and prunes usage events.
func (s *simulation) cleanUp() {
	s.Helper()
	for _, name := range slices.Sorted(maps.Keys(s.environments)) {
		switch e := s.environments[name]; {
		case s.sizes[name] > 0:
		case e.size >= seedSize:
			s.deleteWithoutBackup(e)
		case e.final != nil:
			s.finish(e)
			s.noteDeletion(e)
		case e.claim.Status.Phase == steading.EnvironmentExpired: // The agent deletes its expired claims.
			s.lose(e)
		default:
			s.expire(e)
			s.noteDeletion(e)
		}
	}
	for _, e := range s.usageEvents() {
		if s.now().Sub(e.Spec.Time.Time) > keepUsageEvents {
			s.must(s.api.Delete(s.Context(), &e))
		}
	}
}

func (s *simulation) noteDeletion(e *environment) {
	if e.final == nil && e.full != nil {
		s.deleted[e.claim.Name] = e.full.CreatedAt.Add(period)
	}
}

func (s *simulation) work(n int) {
	s.Helper()
	s.openPreviews(n)
	switch {
	case !s.merged:
		s.startSandboxes(n, sandboxSize)
	case s.now().Weekday() == time.Monday:
		s.startSandboxes(n, workingDays*sandboxSize)
	}
	if s.now().Weekday() == time.Wednesday && !s.store.failing {
		one := *s.environments["app-0"]
		one.size = lastingSize
		s.restore(&one, fmt.Sprint("restore-", n), v1alpha1.Complete)
	}
}

func (s *simulation) openPreviews(n int) {
	s.Helper()
	if s.merged {
		s.create(fmt.Sprint("pr-", n), overnight*seedSize, preview)
		return
	}
	for i := range previews {
		if e := s.create(fmt.Sprintf("pr-%d-%d", n, i), seedSize, preview); i >= overnight {
			s.deleteWithoutBackup(e)
		}
	}
}

func (s *simulation) startSandboxes(n int, size int64) {
	s.Helper()
	abandoned := s.create(fmt.Sprint("abandoned-", n), size, sandbox, func(e *steading.Environment) { e.Spec.ExpireAfter = "1d" })
	s.expire(abandoned)
	finished := s.create(fmt.Sprint("finished-", n), size, sandbox)
	s.composeSecret(finished.claim.Name)
	s.delete(finished)
	s.noteDeletion(finished)
}

// check expects each environment to be restorable for as long as the manual promises, and no longer.
func (s *simulation) check(n int) {
	s.Helper()
	if s.store.refused > 0 {
		return
	}
	for name, end := range s.deleted {
		if left := end.Sub(s.now()); left <= day {
			_, err := s.catalog().Find(s.Context(), steading.BackupSource{Environment: name})
			if (err == nil) != (left > 0) {
				s.Fatalf("day %d: %s before its end, looking for a backup of %s returns %v", n, left, name, err)
			}
			if left <= 0 {
				delete(s.deleted, name)
			}
		}
	}
	if n%14 == 7 {
		s.checkLasting(n)
	}
}

// checkLasting expects the default retention of 7 daily and 4 weekly backups, with all their files.
func (s *simulation) checkLasting(n int) {
	s.Helper()
	c := s.catalog()
	files, err := bundle.ListFiles(s.Context(), c.Buckets, "acme")
	s.must(err)
	for name := range s.sizes {
		var ages []time.Duration
		for _, id := range files.Of(name) {
			b, err := files.Open(id, func(id string) (*bundle.Bundle, error) { return c.Bundle(s.Context(), id) })
			s.must(err)
			if b.Scheduled && (b.TenantUID == string(c.Tenant.UID) || n < recoveryDay+28) {
				ages = append(ages, s.now().Sub(b.CreatedAt))
			}
		}
		if len(ages) < 7 || ages[0] > day && !s.store.failing || n >= 28 && slices.Max(ages) < 14*day {
			s.Fatalf("day %d: the backups of %s have the ages %v", n, name, ages)
		}
	}
	switch {
	case s.store.failing:
		s.wantBackedUp(steading.ReasonExportFailed)
	case n >= omissionDay && n < omissionDay+30:
		s.wantBackedUp(steading.ReasonDataOmitted)
	default:
		s.wantBackedUp(xpv2.ReasonAvailable)
	}
}

func (s *simulation) measure() {
	s.Helper()
	restores, secrets := &v1alpha1.TenantRestoreList{}, &corev1.SecretList{}
	s.must(s.api.List(s.Context(), restores))
	s.must(s.api.List(s.Context(), secrets, client.InNamespace(namespace)))
	s.bytes = append(s.bytes, s.store.used())
	s.objects = append(s.objects, int64(len(s.exports())+len(restores.Items)+len(secrets.Items)))
}

// growth returns what has grown between the two weeks before steadyDay and the last four weeks. Weekly cycles make single days incomparable.
func (s *simulation) growth() (grown []string) {
	// The period of a sandbox's last backup ends at the hour of the measurement, so that backup may or may not be counted.
	tolerance := map[string]int64{"objects": 1}
	for what, values := range map[string][]int64{"bytes": s.bytes, "objects": s.objects} {
		if steady, last := slices.Max(values[steadyDay-14:steadyDay]), slices.Max(values[len(values)-28:]); last > steady+tolerance[what] {
			grown = append(grown, fmt.Sprintf("%s from %d to %d", what, steady, last))
		}
	}
	return grown
}

func simulateYear(t *testing.T, merged bool) {
	t.Helper()
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))    // The simulation is sequential, and further threads only add switches.
	defer debug.SetGCPercent(debug.SetGCPercent(1000)) // The simulation produces much garbage, and retains little.
	s := newSimulation(t, installedSettings(t), merged)
	s.run(365)
	if s.store.refused > 0 {
		t.Fatalf("the store refuses a backup on day %d", len(s.bytes))
	}
	if grown := s.growth(); len(grown) > 0 {
		t.Errorf("after day %d, there is growth: %v", steadyDay, grown)
	}
	t.Logf("the store holds at most %.1fGi before the recovery, and %.1fGi after it; there are at most %d objects",
		float64(slices.Max(s.bytes[:recoveryDay]))/gi, float64(slices.Max(s.bytes))/gi, slices.Max(s.objects))
}

func TestADefaultInstallationRunsForAYear(t *testing.T) {
	slow.Test(t)
	simulateYear(t, true)
}

func TestWithoutKeepObsoleteTheStoreKeepsGrowing(t *testing.T) {
	slow.Test(t)
	settings := installedSettings(t)
	settings.KeepObsolete = steading.KeepForever
	s := newSimulation(t, settings, true)
	s.run(steadyDay + 28)
	if len(s.growth()) == 0 {
		t.Errorf("the store stays at %d bytes", s.store.used())
	}
}
