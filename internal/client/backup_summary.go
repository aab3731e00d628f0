package client

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/bytesize"
	"github.com/steading-dev/steading/internal/client/display"
)

// A BackupSummary holds the values that the command backups shows for one backup.
type BackupSummary struct {
	// Result is the backup's phase, or Lost, Damaged or Incomplete if it has a defect. Size is empty unless the backup has files.
	Result, Size string
	Notes        []string
	// Good is true if the backup can be restored. Running is true until the backup has finished. Skipped is true if there was nothing to
	// back up.
	Good, Running, Skipped bool
}

// Summary returns the description of the backup.
func (b Backup) Summary() BackupSummary {
	s := BackupSummary{Result: b.state(), Notes: b.notes(), Good: b.Good(), Running: !b.Phase.Final(), Skipped: b.Phase == backupv1.Skipped}
	if b.Status.Sealed() && b.state() != stateLost {
		s.Size = bytesize.Format(b.Size)
	}
	return s
}

func (b Backup) notes() (all []string) {
	if !b.Complete() {
		if b.ExpiresAt.IsZero() || b.state() == stateLost {
			return []string{b.Message}
		}
		return []string{b.Message, b.describeEnd()}
	}
	if person := b.Person(); person != "" {
		all = append(all, "belongs to "+person)
	}
	if b.NeedsKey {
		all = append(all, "needs your key")
	}
	all = append(all, b.describeEnd())
	for _, o := range b.NotIncluded {
		all = append(all, fmt.Sprintf("without %s (%s)", o.Name, o.Reason))
	}
	return all
}

// describeEnd returns when a backup is deleted.
func (b Backup) describeEnd() string {
	switch period := b.ObsoletePeriod(); {
	case !b.ExpiresAt.IsZero() && time.Since(b.ExpiresAt) > time.Minute:
		return "expired " + display.Date(b.ExpiresAt) + ", but is kept while another backup, a restore or a deletion needs it"
	case !b.ExpiresAt.IsZero():
		return "expires " + display.Date(b.ExpiresAt)
	case period != "" && b.Status.Scheduled:
		return "rotates, and expires " + string(period) + " after its environment is deleted"
	case period != "":
		return "expires " + string(period) + " after its restore is resolved"
	case b.Status.Scheduled:
		return "rotates, and stays after its environment is deleted"
	default:
		return "does not expire"
	}
}

// ObsoletePeriod returns how long the Tenant's spec.backup.keepObsolete retains the backup after its purpose has ended. It returns "" if
// that field does not apply to the backup.
func (b Backup) ObsoletePeriod() steading.Period {
	return cmp.Or(b.Status.Obsolescence, &backupv1.Obsolescence{}).Period
}

// EndAfterDeletion returns when the backup expires if its environment is deleted now. The time is zero if the backup does not expire.
func (b Backup) EndAfterDeletion(now time.Time) time.Time {
	if period := b.ObsoletePeriod(); b.ExpiresAt.IsZero() && period != "" { // The provider has not started the period yet.
		return now.Add(period.Duration())
	}
	return b.ExpiresAt
}

// AnyOutlasts reports whether one of the backups of an environment that was just deleted can still restore it after the given time.
func AnyOutlasts(all []Backup, until, now time.Time) bool {
	return slices.ContainsFunc(all, func(b Backup) bool {
		end := b.EndAfterDeletion(now)
		return b.Complete() && b.Trigger != triggerRestore && (end.IsZero() || end.After(until))
	})
}

// LastBackup returns a one-line summary of an environment's backups. It names the last good backup, and also the newest backup if that one
// is running, has failed or has a defect. It returns "" if there are only safety copies and skipped backups, or no backups.
func LastBackup(all []Backup) string {
	all = slices.DeleteFunc(slices.Clone(all), func(b Backup) bool { return b.Trigger == triggerRestore || b.Phase == backupv1.Skipped })
	if len(all) == 0 {
		return ""
	}
	line := "none"
	if i := slices.IndexFunc(all, Backup.Good); i >= 0 {
		line = fmt.Sprintf("%s, %s, %s", display.Date(all[i].AsOf), all[i].Export, bytesize.Format(all[i].Size))
	}
	switch newest := all[0]; {
	case newest.Good():
		return line
	case newest.Defect != nil:
		return line + "; " + newest.DescribeDefect()
	case newest.Phase == backupv1.Failed:
		return line + "; " + newest.Export + " has failed: " + newest.Message
	default:
		return line + "; " + newest.Export + " is in progress"
	}
}

// LastBackupFailure describes the newest finished backup if it has failed or has a defect. Otherwise it returns "".
func LastBackupFailure(all []Backup) string {
	for _, b := range all {
		switch {
		case b.Trigger == triggerRestore, b.Phase == backupv1.Skipped, !b.Phase.Final():
		case b.Defect != nil:
			return b.DescribeDefect()
		case b.Phase == backupv1.Failed:
			return b.Export + " has failed: " + b.Message
		default:
			return ""
		}
	}
	return ""
}
