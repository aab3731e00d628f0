//go:build node && long

package node

import (
	"bytes"
	"compress/gzip"
	"context"
	"fmt"
	"io"
	"regexp"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/package/build"
	"github.com/steading-dev/steading/test/fakes/receivers"
	"github.com/steading-dev/steading/test/harness"
)

const (
	notifiedTenant = "notified"
	breakable      = "/bin/breakable"
	brokenFile     = "/home/steading/broken"
	missingFile    = "/home/steading/missing"
	journalKey     = "journal.json.gz"
)

// TestNotifications crashes a team's environment and a developer's, and makes a scheduled backup fail. Each problem of the team and each
// solution must reach a webhook and a mail server once, although provider-runtime restarts in between.
func TestNotifications(t *testing.T) {
	beginLong(t)
	hook, mail := receivers.NewWebhook(t, suite.Plane.Address()), receivers.NewMailServer(t, suite.Plane.Address())
	wantOnce := func(lines ...string) {
		t.Helper()
		harness.Eventually(t, "each line arrives once", func(context.Context) error { return arrivedOnce(hook, mail, lines) })
	}
	suite.Create(t, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "chat"},
		StringData: map[string]string{"urls": hook.URL + "/hooks/s3cr3t\n" + mail.URL, "heartbeat": hook.URL + "/push/s3cr3t"},
	})
	tenant := suite.NewTenant(t, notifiedTenant, steading.TenantSpec{
		Notifications: &steading.Notifications{SecretRef: steading.LocalSecretReference{Name: "chat"}},
		Backup:        &steading.TenantBackup{Schedule: steading.NoBackupSchedule, KeepDeleted: steading.NoLastBackup, MinInterval: "1m"},
	})
	staging, own, shop := breakableEnvironments(t)
	lines := []string{"notifications are set up"}
	wantOnce(lines...)

	for _, e := range []*steading.Environment{staging, own, shop} {
		runBreakable(t, e, "break")
	}
	suite.WaitFor(t, own, "failed", func(e *steading.Environment) bool { return e.Status.Phase == steading.EnvironmentFailed })
	awaitJournal(t, `"topic":"EnvironmentFailed"`, 1)
	awaitJournal(t, `"topic":"BackupFailed"`, 1)
	restartProviderLater(t, 10*time.Minute)
	lines = append(lines, "staging: it was running, and has failed (ContainerCrashing)", "shop: the scheduled backup has failed or is incomplete (HookFailed)")
	wantOnce(lines...)

	runBreakable(t, shop, "repair")
	harness.Change(t, &suite, staging, func(e *steading.Environment) { e.Spec.Runtime.Command[2] = missingFile })
	awaitJournal(t, `"absentSince"`, 2)
	restartProviderLater(t, 2*time.Hour)
	lines = append(lines, "Solved: staging", "Solved: shop")
	wantOnce(lines...)

	all := strings.Join(hook.Messages(), "\n\n")
	t.Logf("%d heartbeats, and these messages:\n%s", hook.Heartbeats(), all)
	if strings.Contains(all, own.Name) || strings.Contains(all, "hunter2") || hook.Heartbeats() == 0 {
		t.Error("want heartbeats, and nothing about the developer's environment or from a container's log")
	}
	if c := harness.Get(t, &suite, tenant).Status.GetCondition(steading.ConditionNotified); c.Reason != steading.ReasonDelivered {
		t.Errorf("the Tenant has the condition %+v", c)
	}
}

// breakableEnvironments returns a shared and a personal environment that crash when they are broken, and one whose backups fail then.
func breakableEnvironments(t *testing.T) (staging, own, shop *steading.Environment) {
	t.Helper()
	file := harness.Compile(t, "./breakable")
	image := suite.PushImage(t, build.Program{Name: "breakable", File: file, Programs: map[string]string{breakable: file}}, "breakable", "1").Pinned()
	environment := func(name, watched string) *steading.Environment {
		return small(notifiedTenant, name, &steading.Runtime{Image: image, Command: []string{breakable, "run", watched}})
	}
	staging, own, shop = environment("staging", brokenFile), environment("adas", brokenFile), environment("shop", missingFile)
	own.Spec.Person = "ada"
	shop.Spec.Backup = &steading.EnvironmentBackup{Schedule: "* * * * *"}
	shop.Spec.Runtime.Hooks = &steading.Hooks{BeforeBackup: []string{breakable, "check", brokenFile}, AfterBackup: []string{breakable, "check", missingFile}}
	suite.Create(t, staging, own, shop)
	return suite.WaitFor(t, staging, "ready", harness.Ready), suite.WaitFor(t, own, "ready", harness.Ready), suite.WaitFor(t, shop, "ready", harness.Ready)
}

// runBreakable repeats an action until it succeeds, because a backup may have paused the environment.
func runBreakable(t *testing.T, e *steading.Environment, action string) {
	t.Helper()
	harness.Eventually(t, action+" "+e.Name, func(ctx context.Context) error {
		err := kubectlIn(t, e, "exec", deployment(e), "--", breakable, action, brokenFile).Run()
		if err != nil && suite.Reload(ctx, e) == nil && e.Status.Phase == steading.EnvironmentFailed {
			return nil // The container has exited before the command.
		}
		return err
	})
}

func arrivedOnce(hook *receivers.Webhook, mail *receivers.MailServer, lines []string) error {
	var mailed strings.Builder
	for _, m := range mail.Mails() {
		mailed.WriteString(m.Body + "\n")
	}
	for receiver, text := range map[string]string{"webhook": strings.Join(hook.Messages(), "\n"), "mail server": mailed.String()} {
		for _, line := range lines {
			if n := strings.Count(text, line); n != 1 {
				return fmt.Errorf("the %s got %q %d times:\n%s", receiver, line, n, text)
			}
		}
	}
	return nil
}

func notificationRecord() *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: names.NotificationRecord(notifiedTenant)}}
}

func journalOf(t *testing.T, record *corev1.Secret) []byte {
	t.Helper()
	r, err := gzip.NewReader(bytes.NewReader(record.Data[journalKey]))
	must(t, err)
	journal, err := io.ReadAll(r)
	must(t, err)
	return journal
}

// awaitJournal waits until the tenant's record of notifications contains a text at least n times.
func awaitJournal(t *testing.T, text string, n int) {
	t.Helper()
	harness.Eventually(t, "the record has "+text, func(context.Context) error {
		if journal := journalOf(t, harness.Get(t, &suite, notificationRecord())); bytes.Count(journal, []byte(text)) < n {
			return fmt.Errorf("it has %s", journal)
		}
		return nil
	})
}

// restartProviderLater replaces the pods of provider-runtime, and simulates that time has passed by moving the times in the record back.
func restartProviderLater(t *testing.T, passed time.Duration) {
	t.Helper()
	harness.Change(t, &suite, notificationRecord(), func(record *corev1.Secret) {
		var compressed bytes.Buffer
		w := gzip.NewWriter(&compressed)
		_, err := w.Write(regexp.MustCompile(`\d{4}-\d\d-\d\dT[^"]+`).ReplaceAllFunc(journalOf(t, record), func(text []byte) []byte {
			at, err := time.Parse(time.RFC3339, string(text))
			must(t, err)
			return at.Add(-passed).AppendFormat(nil, time.RFC3339)
		}))
		must(t, err)
		must(t, w.Close())
		record.Data[journalKey] = compressed.Bytes()
	})
	must(t, suite.Admin.DeleteAllOf(t.Context(), &corev1.Pod{}, client.InNamespace(local.CrossplaneNamespace),
		client.MatchingLabels{"app.kubernetes.io/name": names.ProviderRuntime}))
}
