package notification

import (
	"encoding/json"
	"errors"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/fakes/receivers"
)

func TestAReceiverThatIsDownForAnHourLosesNothing(t *testing.T) {
	w, mail := started(t), receivers.NewMailServer(t, "127.0.0.1")
	w.setSecret("urls", w.hook.URL+"/"+token+"\n"+mail.URL)
	w.run(0)
	w.hook.Fail(true)
	e := w.running("staging")
	w.crash(e)
	w.run(20 * time.Minute)
	w.repair(e)
	w.restart()
	w.run(20 * time.Minute)
	w.running("shop")
	w.setBackupProblems(steading.BackupProblem{Environment: "shop", Reason: "ExportFailed"})
	w.run(20 * time.Minute)
	if c := w.notified(); c.Reason != steading.ReasonDeliveryFailed || !strings.Contains(c.Message, "line 1 of the key urls has failed, because the server returned the HTTP status 503") {
		t.Errorf("got the condition %+v", c)
	}
	if len(mail.Mails()) != 4 || w.hook.Refusals() > 12 {
		t.Errorf("got the mails %q and %d attempts, want 4 mails and a back-off", mail.Mails(), w.hook.Refusals())
	}
	w.hook.Fail(false)
	w.run(time.Hour)
	w.want(strings.Join([]string{
		"Steading, tenant acme: 1 new problem, 1 solved (shop, staging)",
		"shop: the scheduled backup has failed or is incomplete (ExportFailed). Fix the cause, and take a new backup. Details: kubectl steading why acme/shop",
		solvedLine + " The undelivered notice of 1 January at 01:10 UTC was: it was running, and has failed (ContainerCrashing).",
	}, "\n"))
	if c := w.notified(); c.Status != corev1.ConditionTrue || len(mail.Mails()) != 4 {
		t.Errorf("got the condition %+v and the mails %q", c, mail.Mails())
	}
}

func TestARestartNeitherRepeatsNorLosesAMessage(t *testing.T) {
	w := started(t)
	e := w.running("staging")
	for _, change := range []func(*steading.Environment){w.crash, w.repair} {
		change(e)
		for range 40 {
			w.restart()
			w.run(0)
			w.api.Clock.Step(interval)
		}
	}
	w.want(crashMessage, solvedMessage)
}

func TestAFailedWriteRepeatsNoMessage(t *testing.T) {
	w := started(t)
	w.writeError = errors.New("etcd is full")
	w.crash(w.running("staging"))
	w.run(time.Hour)
	w.writeError = nil
	w.run(0)
	w.restart()
	w.run(time.Hour)
	w.want(crashMessage)
}

func TestANewURLGetsAFirstMessageWithTheCurrentProblems(t *testing.T) {
	w, _ := crashed(t)
	w.setSecret("urls", "# The team's channel\r\n\r\n"+w.hook.URL+"/new\r\n"+w.hook.URL+"/new\r\n")
	w.run(time.Hour)
	w.want("Steading, tenant acme: notifications are set up, 1 current problem (staging)\n" + crashLine)
}

func TestAnUnusableSecretIsReportedAndLosesNothing(t *testing.T) {
	for urls, want := range map[string]string{
		"":                        "it has no URL in the key urls or heartbeat",
		"\nchat.example/" + token: "line 2 of the key urls is invalid, because it is not a URL",
	} {
		w := started(t)
		w.setSecret("urls", urls)
		w.crash(w.running("staging"))
		w.run(time.Hour)
		if c := w.notified(); c.Reason != steading.ReasonReceiversInvalid || !strings.Contains(c.Message, want) {
			t.Errorf("got the condition %+v, want %q", c, want)
		}
		w.setSecret("urls", w.hook.URL+"/"+token)
		w.run(0)
		w.want(crashMessage)
		w.must(w.api.Delete(t.Context(), w.secret))
		w.run(0)
		if c := w.notified(); !strings.Contains(c.Message, "it does not exist") {
			t.Errorf("got the condition %+v", c)
		}
	}
}

func TestAMisspelledKeyIsReportedBesideAHeartbeat(t *testing.T) {
	data := map[string][]byte{"heartbeat": []byte("https://monitor.example/push")}
	if faults := parseSettings("chat", data).faults; len(faults) > 0 {
		t.Errorf("a heartbeat alone has the faults %q", faults)
	}
	data["url"] = []byte("https://chat.example/hook")
	if faults := parseSettings("chat", data).faults; len(faults) != 1 || !strings.Contains(faults[0], "its key url is not used") {
		t.Errorf("got the faults %q", faults)
	}
}

func TestNoOutputContainsATokenOrAMessageOfACondition(t *testing.T) {
	w, broken, mail := newWorld(t), receivers.NewWebhook(t, "127.0.0.1"), receivers.NewMailServer(t, "127.0.0.1")
	broken.Fail(true)
	mail.Fail(true)
	w.crash(w.running("staging"))
	w.setBackupProblems(steading.BackupProblem{Environment: "staging", Reason: "ServerBroken"})
	w.setSecret("heartbeat", broken.URL+"/"+token)
	var output []string
	for _, url := range []string{broken.URL + "/" + token, "generic+" + broken.URL + "/" + token, mail.URL + "&fromname=" + token, token + "://" + token} {
		w.setSecret("urls", w.hook.URL+"/"+token+"\n"+url)
		w.run(15 * time.Minute)
		if w.notified().Status != corev1.ConditionFalse {
			t.Errorf("%s does not fail", url)
		}
		output = append(output, w.notified().Message, string(w.reconciler.tenants["acme"].record.saved))
	}
	if !strings.Contains(strings.Join(w.hook.Messages(), "\n"), crashLine) {
		t.Errorf("the crash was not sent: %q", w.hook.Messages())
	}
	for _, text := range append(append(output, w.log.String()), w.hook.Messages()...) {
		if strings.Contains(text, token) || strings.Contains(text, "hunter2") || strings.Contains(text, "127.0.0.1") {
			t.Errorf("this output has a secret: %s", text)
		}
	}
}

func TestRandomSettingsAreNeverQuoted(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pieces := []string{token, "https", "smtp", "generic+", "://", "@", ":", "%", "\n", " ", "#", "/", "?", "[", "\x00", "\xff"}
	for range 2000 {
		var text []byte
		for range random.IntN(10) {
			text = append(text, pieces[random.IntN(len(pieces))]...)
		}
		s := parseSettings("chat", map[string][]byte{"urls": text, "heartbeat": text})
		if strings.Contains(strings.Join(s.faults, " "), token) || len(s.faults)+len(s.receivers) == 0 && s.monitor == nil {
			t.Fatalf("%q: got %+v", text, s)
		}
	}
}

func TestRemovingTheFieldRemovesTheRecordAndEndsAllRequests(t *testing.T) {
	w, _ := crashed(t)
	w.tenant.Spec.Notifications = nil
	w.put(w.tenant)
	w.restart()
	w.run(0)
	if left := w.api.Left(t); len(left) != 1 || w.notified().Reason != "" {
		t.Errorf("got the objects %q and the condition %+v, want only the environment", left, w.notified())
	}
	w.reads, w.writes = 0, 0
	w.run(0)
	if w.reads+w.writes > 0 {
		t.Errorf("a Tenant without the field costs %d reads and %d writes", w.reads, w.writes)
	}
}

func TestADamagedRecordIsReplaced(t *testing.T) {
	w, _ := crashed(t)
	damaged := recordSecret(w.tenant)
	damaged.Data = map[string][]byte{recordKey: compress([]byte("{"))}
	w.must(w.api.Update(t.Context(), damaged))
	w.restart()
	w.run(time.Hour)
	w.want(firstMessage, crashMessage)
	if r, err := loadRecord(t.Context(), w.api, w.tenant); err != nil || !json.Valid(r.saved) {
		t.Errorf("got the record %+v and the error %v", r, err)
	}
}

func TestTheHeartbeatStopsWhileAComponentIsDown(t *testing.T) {
	w := newWorld(t)
	w.setSecret("heartbeat", w.hook.URL+"/"+token)
	deployments := map[string]*appsv1.Deployment{}
	for name, label := range map[string]string{
		"crossplane": "crossplane", "crossplane-rbac-manager": "crossplane", "function-1": function, "runtime-1": names.ProviderRuntime, "backup-1": names.ProviderBackup,
	} {
		d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: names.CrossplaneNamespace, Name: name}}
		d.Spec.Template.Labels, d.Status.AvailableReplicas = map[string]string{nameLabel: label}, 1
		w.put(d)
		deployments[name] = d
	}
	// beats returns the number of heartbeats in 20 minutes, which begin after the platform's state was read again.
	beats := func() int {
		w.api.Clock.Step(heartbeatInterval)
		before := w.hook.Heartbeats()
		w.run(20*time.Minute - time.Second)
		return w.hook.Heartbeats() - before
	}
	if got := beats(); got != 4 {
		t.Errorf("got %d heartbeats, want 4", got)
	}
	for _, name := range []string{"crossplane", "function-1", "backup-1"} {
		for available, want := range []int{0, 4} {
			deployments[name].Status.AvailableReplicas = int32(available)
			w.must(w.api.Status().Update(t.Context(), deployments[name]))
			if got := beats(); got != want {
				t.Errorf("%s has %d pods: got %d heartbeats, want %d", name, available, got, want)
			}
		}
	}
	w.put(&coordinationv1.Lease{ObjectMeta: inSystem(names.ProviderBackup), Spec: coordinationv1.LeaseSpec{
		RenewTime: new(metav1.NewMicroTime(w.api.Clock.Now())), LeaseDurationSeconds: new(int32(80)),
	}})
	if got := beats(); got != 0 || !strings.Contains(w.log.String(), "provider-backup has no leader") {
		t.Errorf("got %d heartbeats without a leader, and the log:\n%s", got, w.log.String())
	}
}
