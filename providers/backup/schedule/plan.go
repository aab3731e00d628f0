package schedule

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/backupdefaults"
	"github.com/steading-dev/steading/internal/clockskew"
	"github.com/steading-dev/steading/internal/disposable"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/policy"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// A record is one environment's entry in the status of a TenantExport.
type record struct{ retention.Backup }

// hasFiles reports whether the bucket contains all or part of the record's bundle.
func (r record) hasFiles() bool {
	return r.Sealed() && r.Reason != xpv2.ConditionReason(bundle.BundleNotFound)
}

// recordsOf returns the records of exports, newest first.
func recordsOf(exports []v1alpha1.TenantExport) (all []record) {
	for _, b := range retention.BackupsOf(exports) {
		all = append(all, record{b})
	}
	return all
}

type problem struct {
	reason  xpv2.ConditionReason
	message string
	// environment is empty if the problem affects the whole tenant.
	environment string
}

// A dueBackup is a scheduled backup that has not been created yet.
type dueBackup struct {
	at    time.Time
	files bool
}

// A plan holds the work that a tenant's schedule needs now, and the state of its backups.
type plan struct {
	settings steading.TenantBackup
	// since is when the tenant's BackupSchedule was created. now is the current time.
	since, now time.Time

	// due maps the name of each environment that must be exported to its backup.
	due      map[string]dueBackup
	next     time.Time
	problems []problem
	failing  int
	// newest holds the newest bundle of each environment, sorted by name. stalest is the oldest of those bundles, and size is their total
	// size.
	newest  []record
	stalest *record
	size    int64
	longest time.Duration

	nextRehearsal   time.Time
	rehearsalFailed float64
}

// decide plans the backups of each environment that has data.
func (p *plan) decide(claims []steading.Environment, records []record) {
	p.due = map[string]dueBackup{}
	var common *policy.Schedule
	cron := backupdefaults.Schedule(&p.settings)
	if parsed, err := policy.ParseSchedule(cmp.Or(cron, "@daily"), p.settings.TimeZone); err != nil {
		p.problem(steading.ReasonScheduleRefused, "spec.backup: %v", err)
		p.failing = len(claims)
	} else if cron != "" {
		common = parsed
	}
	byName := map[string][]record{}
	for _, r := range records {
		byName[r.Name] = append(byName[r.Name], r)
	}
	slices.SortFunc(claims, func(a, b steading.Environment) int { return strings.Compare(a.Name, b.Name) })
	scheduled := common != nil
	for _, c := range claims {
		s := p.ownSchedule(c)
		if s == nil && !p.skips(&c) {
			s = common
		}
		if meta.WasDeleted(&c) {
			continue
		}
		if scheduled = scheduled || s != nil; s != nil && c.Status.Power != "" {
			p.follow(c, s, slices.DeleteFunc(byName[c.Name], func(r record) bool { return cmp.Or(r.UID, c.UID) != c.UID }))
		}
	}
	if !scheduled && len(p.problems) == 0 {
		p.problem(steading.ReasonNoSchedule, "no backups are scheduled: the Tenant's spec.backup.schedule is none, and no Environment sets its own")
	}
}

// skips reports whether the tenant's schedule does not apply to an environment. An explicit schedule includes the clusters that cannot
// reach the store, so that their failed backups are reported.
func (p *plan) skips(c *steading.Environment) bool {
	return disposable.Is(c) || p.settings.Schedule == "" && c.Status.DefaultBackupsSkipped != ""
}

func (p *plan) problem(reason xpv2.ConditionReason, format string, args ...any) {
	p.problemOf("", reason, format, args...)
}

func (p *plan) problemOf(environment string, reason xpv2.ConditionReason, format string, args ...any) {
	p.problems = append(p.problems, problem{reason, fmt.Sprintf(format, args...), environment})
}

// ownSchedule returns an environment's own schedule, if the tenant allows it.
func (p *plan) ownSchedule(c steading.Environment) *policy.Schedule {
	if c.Spec.Backup.GetSchedule() == "" {
		return nil
	}
	s, err := policy.ParseSchedule(c.Spec.Backup.Schedule, p.settings.TimeZone)
	if err == nil && s.ShortestGap() < p.settings.MinInterval.Duration() {
		err = errors.Errorf("the schedule leaves only %s between two exports, but the Tenant's minInterval is %s", s.ShortestGap(), p.settings.MinInterval)
	}
	if err != nil {
		p.problemOf(c.Name, steading.ReasonScheduleRefused, "spec.backup.schedule of environment %s is ignored: %v", c.Name, err)
		return nil
	}
	return s
}

// follow plans one environment's next backup, and records its problems and its newest good bundle.
func (p *plan) follow(c steading.Environment, s *policy.Schedule, records []record) {
	newest := func(matches func(record) bool) *record {
		if i := slices.IndexFunc(records, matches); i >= 0 {
			return &records[i]
		}
		return nil
	}
	dueAfter := func(r *record) policy.Due {
		times := []time.Time{p.since, c.CreationTimestamp.Time}
		if r != nil {
			times = append(times, r.Began())
		}
		return s.Due(p.latestPast(times...), p.now, p.settings.Window.Duration())
	}
	misdated := newest(func(r record) bool { return r.hasFiles() && clockskew.InFuture(r.Began(), p.now) })
	if misdated != nil {
		defer p.reportMisdated(*misdated) // A failure of the last backup is more urgent, and the first problem sets the reason.
	}
	records = slices.DeleteFunc(records, func(r record) bool { return clockskew.InFuture(r.Began(), p.now) })
	scheduled := newest(func(r record) bool { return r.Scheduled })
	if scheduled != nil && scheduled.Reason == failure.NotOnKubernetes && c.Status.Namespace == "" {
		return // Stop: the environment is on a machine, so further exports would fail too.
	}
	due, busy := dueAfter(scheduled), scheduled != nil && !scheduled.Phase.Final()
	if !due.At.IsZero() && !busy {
		p.due[c.Name] = dueBackup{at: due.At, files: c.Spec.Backup.GetFiles()}
	}
	if p.next.IsZero() || due.Next.Before(p.next) {
		p.next = due.Next
	}
	switch last := newest(func(r record) bool { return r.hasFiles() && r.SafetyOf == "" || r.Scheduled && r.Phase.Final() }); {
	case last != nil && last.Phase == v1alpha1.Failed:
		p.failing++
		p.problemOf(c.Name, steading.ReasonExportFailed, "TenantExport %s failed: %s", last.Export.Name, last.Message)
	case !busy && due.At.IsZero() && dueAfter(last).Missed > 0:
		p.failing++
		p.problemOf(c.Name, steading.ReasonWindowMissed, "environment %s missed its last scheduled backup; create a TenantExport, or wait for the next scheduled backup", c.Name)
	case last != nil && last.defect() != nil && last.defect().Reason == string(steading.ReasonHookFailed):
		p.failing++
		p.problemOf(c.Name, steading.ReasonHookFailed, "%s failed during TenantExport %s: %s", last.defect().Name, last.Export.Name, last.defect().Message)
	case last != nil && last.defect() != nil:
		p.failing++
		o := last.defect()
		p.problemOf(c.Name, xpv2.ConditionReason(o.Reason), "TenantExport %s has no %s: %s", last.Export.Name, o.Name, o.Message)
	}
	if good := newest(func(r record) bool { return r.Good() && r.VerifiedAt != nil && r.SafetyOf == "" }); good != nil {
		p.newest = append(p.newest, *good)
		p.size, p.longest = p.size+cmp.Or(good.WholeSize, good.Size), max(p.longest, good.VerifiedAt.Sub(good.Began()))
		if p.stalest == nil || good.Began().Before(p.stalest.Began()) {
			p.stalest = good
		}
	}
}

// latestPast returns the latest of the times that are not in the future. A time that was recorded under a wrong clock would otherwise
// suppress a schedule until that time.
func (p *plan) latestPast(times ...time.Time) time.Time {
	times = slices.DeleteFunc(times, func(t time.Time) bool { return clockskew.InFuture(t, p.now) })
	if len(times) == 0 {
		return p.now.Add(-p.settings.Window.Duration())
	}
	return slices.MaxFunc(times, time.Time.Compare)
}

func (p *plan) reportMisdated(r record) {
	p.problem(steading.ReasonBackupInFuture, "backup %s is dated %s, which is in the future; check the platform's clock, and if it is correct, run kubectl steading bundles delete %s",
		r.Export.Name, r.Began().UTC().Format(time.RFC3339), r.Bundle)
}

// defect returns the first dump or hook that failed in a complete export, or nil.
func (r record) defect() *runtimev1.Omission {
	for i, o := range r.NotIncluded {
		if o.Reason == string(steading.ReasonServerBroken) || o.Reason == string(steading.ReasonHookFailed) {
			return &r.NotIncluded[i]
		}
	}
	return nil
}

// flaw returns the reason of the bundle's defect, failed dump or failed hook. It returns "" if there is none.
func (r record) flaw() string {
	if r.Defect != nil {
		return string(r.Defect.Reason)
	}
	return ptr.Deref(r.defect(), runtimev1.Omission{}).Reason
}

// hasDumps reports whether the bundle's databases were dumped. It is false if a database had to be copied as files, because the next
// bundle with that database's dump would appear to have shrunk.
func (r record) hasDumps() bool {
	asFiles := slices.ContainsFunc(r.NotIncluded, func(o runtimev1.Omission) bool {
		return o.Reason == mover.DatabaseLocked || o.Reason == mover.DumpInexact
	})
	return !asFiles && slices.ContainsFunc(r.Stores, func(s v1alpha1.StoreProgress) bool { return s.Kind != datastores.Volume })
}
