package journal

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/problem"
	"github.com/steading-dev/steading/providers/runtime/notification/findings"
)

// sentences holds the fixed text for each topic. For an expiry, {expires} stands for the verb and the date.
var sentences = map[problem.Topic]struct{ present, solved string }{
	problem.VolumeLost:          {"a volume is lost or being deleted", "its volumes are restored, or their loss was accepted"},
	problem.RestoreInterrupted:  {"a restore was interrupted, so its data may be inconsistent", "its data is restored, or was accepted"},
	problem.EnvironmentExpiring: {"{expires}, with its data", ""},
	problem.StoreNearlyFull:     {"the object store for backups is nearly full", "the object store has free space again"},
	problem.BackupsBlocked:      {"backups cannot run as scheduled", "backups can run as scheduled again"},
	problem.RecoveryKitLate:     {"the platform's recovery kit is overdue", "the platform has written a recovery kit"},
	problem.ContextUnreachable:  {"the platform cannot connect to it", "it is reachable again"},
	problem.PoolBlocked:         {"it cannot start runners", "it starts runners again"},
	problem.CredentialExpiring:  {"its credential {expires}", ""},
	problem.InvitationExpiring:  {"{expires}", ""},
	problem.BackupShrunk:        {"its backups have shrunk by half, so data may be lost", "the size of its backups is no longer a problem"},
	problem.RehearsalFailed:     {"the restore test of its backup has failed", "its failed restore test is no longer the latest"},
	problem.BackupFailed:        {"the scheduled backup has failed or is incomplete", "its backups no longer fail"},
	problem.FinalBackupFailed:   {"the backup before the deletion of its data has failed", "no deletion waits for its backup"},
	problem.UpdateFailed:        {"an automatic update has failed", "it no longer has a failed update"},
	problem.DeletionBlocked:     {"its deletion is blocked", "its deletion continues"},
	problem.EnvironmentFailed:   {"it was running, and has failed", "it is running again"},
}

const timeFormat = "2 January at 15:04 UTC"

var (
	// unsafe matches the characters with which a name could mention a channel, form a link or add markup.
	unsafe = regexp.MustCompile(`[^a-zA-Z0-9-]`)
	// plainReason matches the reasons that a message may quote. Other programs can set conditions too.
	plainReason = regexp.MustCompile(`^[A-Za-z]{1,40}$`)
)

func (n notice) line(tenant string, now time.Time) string {
	switch {
	case n.missed != nil:
		return fmt.Sprintf("Solved: %s: %s. The undelivered notice of %s was: %s.",
			n.subject(), sentences[n.Topic].solved, n.missed.At.UTC().Format(timeFormat), n.missed.describe(now))
	case n.Change == solved:
		return fmt.Sprintf("Solved: %s: %s.", n.subject(), sentences[n.Topic].solved)
	}
	line := fmt.Sprintf("%s: %s. Details: kubectl steading %s", n.subject(), n.describe(now), n.command(tenant))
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
	text := strings.Replace(sentences[n.Topic].present, "{expires}", verb+" on "+n.Deadline.UTC().Format(timeFormat), 1)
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

// command returns the arguments of the command that shows the cause and the remedy.
func (n notice) command(tenant string) string {
	switch n.Topic {
	case problem.StoreNearlyFull, problem.RecoveryKitLate, problem.InvitationExpiring:
		return "doctor"
	case problem.BackupsBlocked, problem.BackupShrunk, problem.RehearsalFailed: // Only the Tenant's status reports these.
		return "why tenant/" + tenant
	default:
	}
	switch {
	case n.Kind == steading.TenantKind, n.Reason == steading.ReasonWindowMissed, n.Reason == steading.ReasonHookFailed:
		return "why tenant/" + tenant
	case n.Kind == steading.EnvironmentKind:
		return "why " + tenant + "/" + n.safeName()
	default:
		return "why " + strings.ToLower(n.Kind) + "/" + tenant + "/" + n.safeName()
	}
}
