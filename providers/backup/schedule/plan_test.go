package schedule

import (
	"cmp"
	"strconv"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// at returns the given hour of a day in January 2027, in UTC.
func at(day, hour int) time.Time { return time.Date(2027, 1, day, hour, 0, 0, 0, time.UTC) }

// nightly returns the scheduled export of environment dev on the given day, with edits applied.
func nightly(day int, edits ...func(*v1alpha1.EnvironmentExport)) v1alpha1.TenantExport {
	name, begun := strconv.Itoa(day), new(metav1.NewTime(at(day, 2)))
	e := v1alpha1.EnvironmentExport{
		Name: "dev", UID: "uid", Scheduled: true, Size: 100, VerifiedAt: begun,
		Progress: v1alpha1.Progress{Phase: v1alpha1.Complete, Bundle: name, StartedAt: begun},
	}
	for _, edit := range edits {
		edit(&e)
	}
	return v1alpha1.TenantExport{ObjectMeta: metav1.ObjectMeta{Name: name}, Status: v1alpha1.TenantExportStatus{Environments: []v1alpha1.EnvironmentExport{e}}}
}

type exports = []v1alpha1.TenantExport

func failed(e *v1alpha1.EnvironmentExport)      { e.Phase, e.VerifiedAt = v1alpha1.Failed, nil }
func running(e *v1alpha1.EnvironmentExport)     { e.Phase, e.VerifiedAt = v1alpha1.Running, nil }
func byHand(e *v1alpha1.EnvironmentExport)      { e.Scheduled = false }
func unread(e *v1alpha1.EnvironmentExport)      { e.VerifiedAt = nil }
func predecessor(e *v1alpha1.EnvironmentExport) { e.UID = "earlier" }
func small(e *v1alpha1.EnvironmentExport)       { e.Size = 10 }
func onMachine(e *v1alpha1.EnvironmentExport) {
	e.Phase, e.Reason, e.VerifiedAt = v1alpha1.Skipped, "NotOnKubernetes", nil
}
func dumped(e *v1alpha1.EnvironmentExport) {
	e.Stores = []v1alpha1.StoreProgress{{StoreReference: runtimev1.StoreReference{Kind: datastores.Postgres}}}
}

func locked(e *v1alpha1.EnvironmentExport) {
	e.NotIncluded = []runtimev1.Omission{{Reason: mover.DatabaseLocked}}
}

func hookFailed(e *v1alpha1.EnvironmentExport) {
	e.NotIncluded = []runtimev1.Omission{{Reason: string(steading.ReasonHookFailed)}}
}

// rejected returns an edit that marks an export with a bundle as failed.
func rejected(reason string) func(*v1alpha1.EnvironmentExport) {
	return func(e *v1alpha1.EnvironmentExport) { catalog.Reject(e, reason, "") }
}

// since returns an edit that turns a bundle into a small incremental copy against base.
func since(base string) func(*v1alpha1.EnvironmentExport) {
	return func(e *v1alpha1.EnvironmentExport) {
		e.Size, e.WholeSize = 1, 100
		e.Stores = []v1alpha1.StoreProgress{{StoreReference: runtimev1.StoreReference{Kind: datastores.Volume}, Base: base}}
	}
}

func TestScheduleStartsExportsWhenTheyAreDue(t *testing.T) {
	for name, tc := range map[string]struct {
		own, namespace string
		exports        exports
		now, due       time.Time
		problem        xpv2.ConditionReason
	}{
		"a new schedule waits for its time": {now: at(1, 4)},
		"in the tenant's zone":              {now: at(2, 2), due: at(2, 2)},
		"late within the window":            {now: at(2, 5), due: at(2, 2)},
		"not at noon":                       {now: at(2, 12), problem: steading.ReasonWindowMissed},
		"once":                              {now: at(2, 3), exports: exports{nightly(2)}},
		"not while the last one runs":       {now: at(3, 2), exports: exports{nightly(2, running)}},
		"whatever a namesake had":           {now: at(2, 3), exports: exports{nightly(2, predecessor)}, due: at(2, 2)},
		"a failure is reported":             {now: at(2, 3), exports: exports{nightly(2, failed)}, problem: steading.ReasonExportFailed},
		"an export by hand clears it":       {now: at(3, 12), exports: exports{nightly(2, failed), nightly(3, byHand)}},
		"despite one from the future":       {now: at(2, 2), exports: exports{nightly(30)}, due: at(2, 2), problem: steading.ReasonBackupInFuture},
		"a machine is tried only once":      {now: at(4, 2), exports: exports{nightly(2, onMachine)}},
		"but a cluster's environment again": {namespace: "acme-dev", now: at(3, 2), exports: exports{nightly(2, onMachine)}, due: at(3, 2)},
		"by its own schedule":               {own: "0 13 * * *", now: at(1, 12), due: at(1, 12)},
		"unless that is too frequent":       {own: "0 * * * *", now: at(2, 3), due: at(2, 2), problem: steading.ReasonScheduleRefused},
		"or cannot be read":                 {own: "nightly", now: at(2, 3), due: at(2, 2), problem: steading.ReasonScheduleRefused},
	} {
		t.Run(name, func(t *testing.T) {
			dev := steading.Environment{ObjectMeta: metav1.ObjectMeta{Name: "dev", UID: "uid"}, Status: steading.EnvironmentStatus{Power: steading.PowerRunning}}
			if dev.Status.Namespace = tc.namespace; tc.own != "" {
				dev.Spec.Backup = &steading.EnvironmentBackup{Schedule: tc.own}
			}
			p := plan{since: at(1, 3), now: tc.now, settings: steading.TenantBackup{Schedule: "0 3 * * *", TimeZone: "Europe/Berlin", Window: "4h", MinInterval: "12h"}}
			p.decide([]steading.Environment{dev}, recordsOf(tc.exports))
			if !p.due["dev"].at.Equal(tc.due) || cmp.Or(p.problems...).reason != tc.problem {
				t.Errorf("due %v with %v; want %v with %q", p.due, p.problems, tc.due, tc.problem)
			}
		})
	}
}

func TestIncompleteCoverageIsNotReportedAsHealthy(t *testing.T) {
	dev := steading.Environment{ObjectMeta: metav1.ObjectMeta{Name: "dev", UID: "uid"}, Status: steading.EnvironmentStatus{Power: steading.PowerRunning}}
	own := dev
	own.Spec.Backup = &steading.EnvironmentBackup{Schedule: "0 2 * * *"}
	cold := func(e *v1alpha1.EnvironmentExport) {
		e.NotIncluded = []runtimev1.Omission{{Reason: string(steading.ReasonServerBroken)}}
	}
	for name, tc := range map[string]struct {
		claim   steading.Environment
		last    v1alpha1.TenantExport
		problem xpv2.ConditionReason
	}{
		"no schedule":       {dev, nightly(2, byHand), steading.ReasonNoSchedule},
		"the environment's": {own, nightly(2), ""},
		"a failed hook":     {own, nightly(2, hookFailed), steading.ReasonHookFailed},
		"a lost volume":     {own, nightly(2, rejected("VolumeLost")), steading.ReasonExportFailed},
		"a lost bundle":     {own, nightly(2, rejected("BundleNotFound")), steading.ReasonExportFailed},
		"a broken database": {own, nightly(2, cold), steading.ReasonServerBroken},
	} {
		p := plan{since: at(1, 3), now: at(2, 3), settings: steading.TenantBackup{Schedule: steading.NoBackupSchedule, Window: "4h", MinInterval: "12h"}}
		if p.decide([]steading.Environment{tc.claim}, recordsOf(exports{tc.last})); cmp.Or(p.problems...).reason != tc.problem {
			t.Errorf("%s: %v, want %q", name, p.problems, tc.problem)
		}
		if tc.problem == steading.ReasonExportFailed && p.stalest != nil {
			t.Errorf("%s counts as the last success", name)
		}
	}
}

func TestRetentionSelectsTheExportsThatExpire(t *testing.T) {
	partial, unlisted := rejected("VolumeLost"), rejected("BundleNotFound")
	lost := func(e *v1alpha1.EnvironmentExport) {
		unlisted(e)
		e.MissingSince = e.StartedAt
	}
	ownKey := func(e *v1alpha1.EnvironmentExport) { e.Encryption = &v1alpha1.Encryption{Recipients: []string{"age1"}} }
	adopted := func(e *v1alpha1.EnvironmentExport) { e.Obsolescence = &v1alpha1.Obsolescence{TenantUID: "another"} }
	live := func(e *v1alpha1.EnvironmentExport) {
		e.NotIncluded = []runtimev1.Omission{{Name: "consistent copy", Reason: v1alpha1.OmissionFilesChanged}}
	}
	accepted := nightly(2, small)
	accepted.Annotations = map[string]string{names.AnnotationSizeAccepted: "true"}
	for name, tc := range map[string]struct {
		exports exports
		gone    string
		shrunk  bool
	}{
		"the older":                             {exports: exports{nightly(1), nightly(2)}, gone: "1"},
		"nothing by hand, or for it":            {exports: exports{nightly(1, byHand), nightly(2), nightly(3, byHand)}},
		"nothing for what was not read back":    {exports: exports{nightly(1), nightly(2, unread), nightly(3, running)}},
		"not the last of a deleted environment": {exports: exports{nightly(1, predecessor), nightly(2)}},
		"not a bundle that has two objects":     {exports: exports{nightly(1), nightly(1)}},
		"old failures, and never the last good": {exports: exports{nightly(1), nightly(2, failed), nightly(3, failed), nightly(4, failed), nightly(5, failed)}, gone: "2"},
		"no good one for one whose hook failed": {exports: exports{nightly(1), nightly(2, hookFailed), nightly(3, hookFailed)}, gone: "2"},
		"no good one for one without a volume":  {exports: exports{nightly(1), nightly(2, partial), nightly(3, partial)}, gone: "2"},
		"no consistent one for a live copy":     {exports: exports{nightly(1), nightly(2), nightly(3, live), nightly(4, live)}, gone: "3 1"},
		"nor one whose hook failed":             {exports: exports{nightly(1, hookFailed), nightly(2, partial)}},
		"no good one for lost ones":             {exports: exports{nightly(1), nightly(2, lost), nightly(3, lost), nightly(4, lost), nightly(5, lost)}, gone: "2"},
		"not the base of an unlisted one":       {exports: exports{nightly(1), nightly(2, since("1"), unlisted), nightly(3)}},
		"not the last one with other keys":      {exports: exports{nightly(1), nightly(2), nightly(3, ownKey)}, gone: "1"},
		"none of another Tenant":                {exports: exports{nightly(1, adopted), nightly(2, adopted)}},
		"nothing for one from the future":       {exports: exports{nightly(1), nightly(2), nightly(30)}, gone: "1"},
		"not the base of one without a volume":  {exports: exports{nightly(1), nightly(2, since("1"), partial), nightly(3)}},
		"nothing after the size has halved":     {exports: exports{nightly(1), nightly(2, small)}, shrunk: true},
		"until somebody accepts that":           {exports: exports{nightly(1), accepted}, gone: "1"},
		"not a base while it is needed":         {exports: exports{nightly(1), nightly(2, since("1")), nightly(3, since("1"))}, gone: "2"},
		"nor one that is needed by hand":        {exports: exports{nightly(1), nightly(2, since("1"), byHand), nightly(3)}},
		"nor one that is about to be needed":    {exports: exports{nightly(1), nightly(2), nightly(3, since("1"), running)}},
		"nor the base of a base":                {exports: exports{nightly(1), nightly(2, since("1")), nightly(3, since("2"))}},
		"but a base after its differences":      {exports: exports{nightly(1), nightly(2, since("1")), nightly(3, since(""))}, gone: "2 1"},
		"a dump may be smaller than a volume":   {exports: exports{nightly(1), nightly(2, small, dumped), nightly(3, small, dumped)}, gone: "2"},
		"or than a locked database's files":     {exports: exports{nightly(1, small, dumped), nightly(2, dumped, locked), nightly(3, small, dumped)}, gone: "1"},
	} {
		t.Run(name, func(t *testing.T) {
			state := retention.ForController(at(20, 0), retention.Tenant{}, tc.exports, retention.DependentsOf(nil, nil, nil, nil))
			state.RecordLosses(0)
			candidates, shrunk := unselected(steading.TenantBackup{Keep: &steading.Retention{Last: 1}}, state)
			var have []string
			for _, r := range state.Decide(retention.Rotation, candidates).Delete {
				have = append(have, r.Export.Name)
			}
			if strings.Join(have, " ") != tc.gone || (len(shrunk) > 0) != tc.shrunk {
				t.Errorf("%q expire, %d have shrunk; want %q, %t", have, len(shrunk), tc.gone, tc.shrunk)
			}
		})
	}
}

func TestOnlyTheDefaultScheduleSkipsAClusterThatCannotReachTheStore(t *testing.T) {
	remote := steading.Environment{ObjectMeta: metav1.ObjectMeta{Name: "dev"}}
	remote.Status = steading.EnvironmentStatus{Power: steading.PowerRunning, DefaultBackupsSkipped: steading.SkippedStoreUnreachable}
	for schedule, want := range map[string]int{"": 0, "0 3 * * *": 1} {
		p := plan{since: at(1, 4), now: at(2, 3), settings: steading.TenantBackup{Schedule: schedule, Window: "4h"}}
		p.decide([]steading.Environment{remote}, nil)
		if len(p.due) != want || len(p.problems) > 0 {
			t.Errorf("with the schedule %q, %v is due, and the problems are %v", schedule, p.due, p.problems)
		}
	}
}
