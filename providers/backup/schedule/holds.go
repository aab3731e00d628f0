package schedule

import (
	"fmt"
	"slices"
	"time"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/backup/catalog"
)

// reportLosses reports the drops in size and the new omissions that concern existing environments, at most one for each environment. It
// returns the number of environments with a drop in size.
func (p *plan) reportLosses(claims []steading.Environment, s *retention.State, shrunk []record) (drops int) {
	reported := map[string]bool{}
	isNews := func(b retention.Backup) bool {
		uid := s.Owner(b)
		return !reported[b.Name] && slices.ContainsFunc(claims, func(c steading.Environment) bool { return c.UID == uid && catalog.Exists(&c) })
	}
	for _, r := range shrunk {
		if isNews(r.Backup) {
			reported[r.Name] = true
			p.problemOf(r.Name, steading.ReasonBundleShrunk, "the backups of environment %s have shrunk by half, so the earlier backups do not expire; %s",
				r.Name, howToAccept(r.Backup))
		}
	}
	losses := s.LastingLosses()
	for _, l := range losses {
		if l.Reason == v1alpha1.LossEmptied && isNews(l.Held) {
			reported[l.Held.Name] = true
			p.problemOf(l.Held.Name, steading.ReasonBundleShrunk, "%s of environment %s is almost empty in backup %s; %s", l.Name, l.Held.Name, l.Newest.Export.Name, remedyFor(l))
		}
	}
	drops = len(reported)
	for _, l := range losses {
		i := slices.IndexFunc(l.Newest.NotIncluded, func(o runtimev1.Omission) bool { return o.Name == l.Name })
		// A defect or a failed hook has a reason of its own.
		if i >= 0 && (record{l.Newest}).flaw() == "" && isNews(l.Held) {
			reported[l.Held.Name] = true
			p.problemOf(l.Held.Name, steading.ReasonDataOmitted, "backup %s of environment %s has no %s (%s); %s",
				l.Newest.Export.Name, l.Held.Name, l.Name, l.Newest.NotIncluded[i].Message, remedyFor(l))
		}
	}
	return drops
}

func remedyFor(l retention.LastingLoss) string {
	return fmt.Sprintf("backup %s has the data, and is kept until at least %s; %s", l.Held.Export.Name, formatTime(l.Held.Hold.Until.Time), howToAccept(l.Newest))
}

func howToAccept(b retention.Backup) string {
	return fmt.Sprintf("if no data was lost, run kubectl annotate tenantexport %s -n %s %s=true", b.Export.Name, b.Export.Namespace, names.AnnotationSizeAccepted)
}

// reportDelays reports the backups that are due for deletion, and that only a wait or a notice retains. unselected holds the backups that
// spec.backup.keep no longer selects. It returns when that report next changes, or zero.
func (p *plan) reportDelays(s *retention.State, unselected []retention.Backup) (next time.Time) {
	changesAt := func(at time.Time) {
		if at.After(p.now) && (next.IsZero() || at.Before(next)) {
			next = at
		}
	}
	var overdue []retention.Backup
	reported := map[*retention.Wait]bool{}
	for _, b := range s.Backups {
		end, w := b.End(), s.WaitFor(b)
		rotated := end.IsZero() && slices.Contains(unselected, b)
		switch n := b.Notice; {
		case !(record{b}).hasFiles():
		case w != nil && w.Until.After(p.now):
			changesAt(end)
			if !reported[w] && (rotated || !end.IsZero() && !end.After(p.now)) {
				reported[w] = true
				p.reportWait(w, b)
			}
		case n != nil && n.Overdue && n.Until.After(p.now) && (rotated || n.Until.Time.Equal(end)):
			changesAt(n.Until.Time)
			overdue = append(overdue, b)
		}
	}
	if len(overdue) > 0 {
		first := slices.MinFunc(overdue, func(a, b retention.Backup) int { return a.Notice.Until.Compare(b.Notice.Until.Time) })
		p.problem(steading.ReasonBackupsOverdue, "backup %s is overdue, and will be deleted at %s (%d overdue in total); to list the backups, run kubectl steading backups -n %s",
			first.Export.Name, formatTime(first.Notice.Until.Time), len(overdue), first.Export.Namespace)
	}
	return next
}

func (p *plan) reportWait(w *retention.Wait, b retention.Backup) {
	kept := "is kept"
	if end := w.End(); !end.IsZero() {
		kept += " until " + formatTime(end)
	}
	tenant, _ := names.TenantOf(w.Environment.Namespace)
	p.problemOf(w.Environment.Name, steading.ReasonBackupHeld, "backup %s is due for deletion, but %s, because %s; for the remedy, run kubectl steading why %s/%s",
		b.Export.Name, kept, w.Cause, tenant, w.Environment.Name)
}

func formatTime(t time.Time) string { return t.UTC().Format(time.RFC3339) }
