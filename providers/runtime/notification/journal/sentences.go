package journal

import (
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/problem"
	"github.com/steading-dev/steading/providers/runtime/notification/findings"
)

// A wording has the fixed texts for a problem. In the text of an expiry, {expires} stands for the verb and the date.
type wording struct{ present, remedy, solved string }

const askForDoctor = "Ask an operator to run kubectl steading doctor"

var wordings = map[problem.Topic]wording{
	problem.VolumeLost:          {"a volume is lost", "Restore a backup, or accept the loss", "its volumes are restored, or their loss was accepted"},
	problem.RestoreInterrupted:  {"a restore was interrupted, so its data may be inconsistent", "Restore a backup again, or accept the data", "its data is restored, or was accepted"},
	problem.KeysLost:            {"a stop has discarded keys that Redis could not save", "Make room on its volume", ""},
	problem.SharedDiskFailing:   {"a disk that its volumes share is nearly full or read-only", "Ask the administrator of the cluster's storage", "its shared disks are healthy again"},
	problem.VolumeFailing:       {"a volume is full or nearly full", "Delete files, or enlarge the volume", "its volumes are healthy again"},
	problem.EnvironmentExpiring: {"{expires}, with its data", "Postpone the expiry if you need it", ""},
	problem.StoreNearlyFull:     {"the object store for backups is nearly full", askForDoctor, "the object store has free space again"},
	problem.BackupsBlocked:      {"backups cannot run as scheduled", "Have the bucket or the schedule corrected", "backups can run as scheduled again"},
	problem.RecoveryKitLate:     {"the platform's recovery kit is overdue", askForDoctor, "the platform has written a recovery kit"},
	problem.ContextUnreachable:  {"the platform cannot connect to it", "Check its network and its credential", "it is reachable again"},
	problem.PoolBlocked:         {"it cannot start runners", "Check its forge, token and quota", "it starts runners again"},
	problem.CredentialExpiring:  {"its credential {expires}", "Rotate the credential", ""},
	problem.InvitationExpiring:  {"{expires}", "Ask an operator for a new one, and store it in CI", ""},
	problem.BackupShrunk:        {"its newest backup has less than an earlier one, so data may be lost", "Restore the earlier backup, or accept the loss", "its backups no longer show a loss"},
	problem.BackupHeld:          {"it needs a backup that is due for deletion", "Finish its clone or restore while the backup is kept", "it no longer delays the deletion of a backup"},
	problem.BackupsOverdue:      {"overdue backups will be deleted within seven days", "Restore or download those that you need", "no backup is overdue"},
	problem.RehearsalFailed:     {"the restore test of its backup has failed", "Fix the cause, and take a new backup", "its failed restore test is no longer the latest"},
	problem.BackupFailed:        {"the scheduled backup has failed or is incomplete", "Fix the cause, and take a new backup", "its backups no longer fail"},
	problem.FinalBackupFailed:   {"the backup before the deletion of its data has failed", "Retry the backup, or skip it", "no deletion waits for its backup"},
	problem.CloneFailed:         {"it did not get the data of its backup", "Correct the claim, or clone another backup", "it no longer waits for a backup"},
	problem.UpdateFailed:        {"an automatic update has failed", "Deploy a fixed version", "it no longer has a failed update"},
	problem.ChangeRolledBack:    {"a change has failed, and was rolled back", "Fix or revert the change", "its current version is deployed"},
	problem.DeletionBlocked:     {"its deletion is blocked", "Remove what blocks it", "its deletion continues"},
	problem.EnvironmentFailed:   {"it was running, and has failed", "Read its logs, and fix the cause", "it is running again"},
}

func (n notice) wording() wording {
	w := wordings[n.Topic]
	switch {
	case n.Reason == steading.ReasonVolumeDeleting && n.Topic == problem.VolumeLost:
		w.present, w.remedy = "a volume is being deleted", "Copy its files now, and do not stop or restart the environment before that"
	case n.Reason == steading.ReasonPartiallyRestored:
		w = wording{"it did not get all the data of its backup", "Fix the cause, and refresh its data", "its copied data is no longer incomplete"}
	case n.Reason == steading.ReasonDataCheckFailed:
		w = wording{"a database does not work with the data of its backup", "Fix the cause, and refresh its data", "its database no longer fails the check"}
	}
	if n.Reason == steading.ReasonVolumeReadOnly && n.Topic == problem.VolumeFailing {
		w.present, w.remedy = "a volume is read-only", "Restart the environment"
	}
	return w
}

const timeFormat = "2 January at 15:04 UTC"

var (
	// unsafe matches the characters with which a name could mention a channel, form a link or add markup.
	unsafe = regexp.MustCompile(`[^a-zA-Z0-9-]`)
	// plainReason matches the reasons that a message may quote. Other programs can set conditions too.
	plainReason = regexp.MustCompile(`^[A-Za-z]{1,40}$`)
)

func (n notice) line(to Audience, now time.Time) string {
	switch {
	case n.missed != nil:
		return fmt.Sprintf("Solved: %s: %s. The undelivered notice of %s was: %s.",
			n.subject(), n.wording().solved, n.missed.At.UTC().Format(timeFormat), n.missed.describe(now))
	case n.Change == solved:
		return fmt.Sprintf("Solved: %s: %s.", n.subject(), n.wording().solved)
	}
	line := fmt.Sprintf("%s: %s. %s. %s", n.subject(), n.describe(now), n.wording().remedy, to.details(n.page(to.Tenant), n.command(to.Tenant)))
	if n.Change == unsolved {
		return "Unsolved: " + line
	}
	return line
}

// describe returns the sentence about the problem, without its subject.
func (n notice) describe(now time.Time) string {
	verb := "expires"
	if now.After(n.Deadline) && n.Topic != problem.EnvironmentExpiring { // An overdue environment still exists.
		verb = "expired"
	}
	text := strings.Replace(n.wording().present, "{expires}", verb+" on "+n.Deadline.UTC().Format(timeFormat), 1)
	if !isExpiry(n.Problem) && plainReason.MatchString(string(n.Reason)) {
		text += " (" + string(n.Reason) + ")"
	}
	return text
}

func (n notice) safeName() string {
	return fmt.Sprintf("%.63s", unsafe.ReplaceAllString(strings.TrimPrefix(n.Name, "login:"), "-"))
}

func (n notice) subject() string {
	switch n.Kind {
	case steading.TenantKind:
		return "tenant " + n.safeName()
	case steading.ContextKind:
		return "context " + n.safeName()
	case steading.RunnerPoolKind:
		return "runner pool " + n.safeName()
	case findings.AccountKind:
		return "CI invitation " + n.safeName()
	default:
		return n.safeName()
	}
}

// details returns the end of a line: a link to a page of the web UI, or else a command of the plugin.
func (to Audience) details(page, command string) string {
	if to.WebUI != "" {
		return "Details: " + to.WebUI + page
	}
	return "Details: kubectl steading " + command
}

// inTenantStatus reports whether only the Tenant's status has the cause of the problem.
func (n notice) inTenantStatus() bool {
	return n.Kind == steading.TenantKind || n.Kind == findings.AccountKind ||
		n.Reason == steading.ReasonWindowMissed || n.Reason == steading.ReasonHookFailed ||
		n.Topic == problem.BackupsBlocked || n.Topic == problem.BackupShrunk || n.Topic == problem.RehearsalFailed || n.Topic == problem.BackupHeld
}

// page returns the path of the page in the web UI that shows the cause.
func (n notice) page(tenant string) string {
	if n.inTenantStatus() {
		return "/tenants/" + tenant
	}
	return "/" + strings.ToLower(n.Kind) + "s/" + tenant + "/" + url.PathEscape(n.Name)
}

// command returns the arguments of the command that shows the cause.
func (n notice) command(tenant string) string {
	switch {
	case n.Topic == problem.StoreNearlyFull, n.Topic == problem.RecoveryKitLate, n.Topic == problem.InvitationExpiring:
		return "doctor"
	case n.inTenantStatus():
		return "why tenant/" + tenant
	case n.Kind == steading.EnvironmentKind:
		return "why " + tenant + "/" + n.safeName()
	default:
		return "why " + strings.ToLower(n.Kind) + "/" + tenant + "/" + n.safeName()
	}
}
