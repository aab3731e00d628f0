package notification

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/unicode"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/providers/runtime/notification/receiver"
	"github.com/steading-dev/steading/test/fakes/receivers"
)

const slack = "https://hooks.slack.com/services/" + token

// mailTo returns the URL of a mail server with other recipients.
func mailTo(server *receivers.MailServer, recipients ...string) string {
	return strings.Replace(server.URL, "team@example.com", strings.Join(recipients, ","), 1)
}

func mailsByRecipient(server *receivers.MailServer) map[string]int {
	counts := map[string]int{}
	for _, m := range server.Mails() {
		counts[m.To]++
	}
	return counts
}

func TestARejectedRecipientAffectsNoOther(t *testing.T) {
	w, mail, chats := newWorld(t), receivers.NewMailServer(t, "127.0.0.1"), receivers.NewServices(t)
	w.setSecret("urls", strings.Join([]string{
		mailTo(mail, "first@example.com", receivers.FormerMember, "third@example.com"),
		"telegram://110201543:AAHdqTcvCH1vGWJxfSeofSAs0K5PALDsaw@telegram?Chats=-1," + receivers.Gone + ",-3",
		"matrix://:token@matrix.example.com/?rooms=one," + receivers.Gone + ",three",
	}, "\n"))
	w.crash(w.running("staging"))
	w.run(time.Hour)
	if diff := cmp.Diff(map[string]int{"first@example.com": 2, "third@example.com": 2}, mailsByRecipient(mail)); diff != "" {
		t.Error(diff)
	}
	if subject := mail.Mails()[3].Subject; subject != "Steading, tenant acme: 1 new problem (staging)" {
		t.Errorf("got the subject %q", subject)
	}
	for _, chat := range []string{"-1", "-3", "!one", "!three"} {
		if diff := cmp.Diff([]string{firstMessage, crashMessage}, chats.Shown(chat)); diff != "" {
			t.Errorf("%s: %s", chat, diff)
		}
	}
	if c := w.notified(); !strings.Contains(c.Message, "recipient 2 of the URL in line 1 of the key urls has failed, because the mail server returned the SMTP status 550") {
		t.Errorf("got the condition %+v", c)
	}

	w.setSecret("urls", mailTo(mail, "first@example.com", "new@example.com", "third@example.com"))
	w.run(time.Hour)
	if diff := cmp.Diff(map[string]int{"first@example.com": 2, "new@example.com": 1, "third@example.com": 2}, mailsByRecipient(mail)); diff != "" {
		t.Errorf("after the correction: %s", diff)
	}
}

func TestTheConditionNamesEachFailingRecipient(t *testing.T) {
	to, failures := settings{secret: "chat", faults: []string{"line 1 is invalid"}}, []string{}
	for i := range 8 {
		failures = append(failures, fmt.Sprintf("recipient %d has failed", i+1))
	}
	message := notifiedCondition(to, failures).Message
	for _, want := range append(failures, to.faults...) {
		if !strings.Contains(message, want) {
			t.Errorf("%q is missing from %q", want, message)
		}
	}
}

func TestARecordOfV010RepeatsNoMessage(t *testing.T) {
	w, mail := newWorld(t), receivers.NewMailServer(t, "127.0.0.1")
	url := mailTo(mail, "first@example.com", "second@example.com")
	w.setSecret("urls", url)
	e := w.running("staging")
	w.crash(e)
	whole, err := receiver.Parse(url)
	w.must(err)
	stored := recordSecret(w.tenant)
	stored.Data = map[string][]byte{recordKey: compress(fmt.Appendf(nil, `{"entries": [{"topic": "EnvironmentFailed", "uid": %q, "kind": "Environment",
		"name": "staging", "reason": "ContainerCrashing", "began": %[2]q, "announced": %[2]q}], "last": 1, "receivers": {%q: {"number": 1, "sentAt": %[2]q}}}`,
		e.UID, w.api.Clock.Now().Format(time.RFC3339), whole.ID()))}
	w.put(stored)
	w.run(time.Hour)
	w.repair(e)
	w.run(time.Hour)
	if mails := mail.Mails(); len(mails) != 2 || mails[0].Body != solvedMessage || mails[1].Body != solvedMessage {
		t.Errorf("got %q, want only the solution", mails)
	}
}

func TestASlowReceiverGetsFiveCopies(t *testing.T) {
	w, chat := newWorld(t), receivers.NewServices(t)
	w.setSecret("urls", slack)
	// Each check times out as soon as the server has the message.
	for range 72 {
		ctx, cancel := context.WithCancel(t.Context())
		chat.Fail(func(_ http.ResponseWriter, r *http.Request) {
			_, _ = io.ReadAll(r.Body)
			cancel()
			<-r.Context().Done()
		})
		w.restart()
		_, _ = w.reconciler.Reconcile(ctx, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(w.tenant)}) // The report may fail with the context.
		cancel()
		w.api.Clock.Step(time.Hour)
	}
	chat.Fail(nil)
	w.run(time.Hour)
	if c := w.notified(); chat.Requests() != 5 || !strings.Contains(c.Message, "has not confirmed several copies") {
		t.Errorf("got %d copies and the condition %+v", chat.Requests(), c)
	}
	w.crash(w.running("staging"))
	w.run(time.Hour)
	if shown := chat.Shown(receivers.Slack); len(shown) != 1 || !strings.Contains(shown[0], crashLine) || w.notified().Status != corev1.ConditionTrue {
		t.Errorf("got %q and the condition %+v", shown, w.notified())
	}
}

func TestAnUnconfirmedMessageIsStillReportedAfterARestart(t *testing.T) {
	w, chat := newWorld(t), receivers.NewServices(t)
	w.setSecret("urls", slack)
	chat.Fail(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusGatewayTimeout) })
	w.run(0)
	w.restart()
	w.run(time.Minute)
	if c := w.notified(); chat.Requests() != 1 || !strings.Contains(c.Message, "has not confirmed the last message") {
		t.Errorf("got %d requests and the condition %+v", chat.Requests(), c)
	}
}

func TestADeliveryWaitsForRetryAfter(t *testing.T) {
	w, chat := newWorld(t), receivers.NewServices(t)
	w.setSecret("urls", slack)
	chat.Fail(func(response http.ResponseWriter, _ *http.Request) {
		response.Header().Set("Retry-After", "3600")
		response.WriteHeader(http.StatusTooManyRequests)
	})
	w.run(59 * time.Minute)
	chat.Fail(nil)
	w.run(2 * time.Minute)
	if chat.Requests() != 2 || len(chat.Shown(receivers.Slack)) != 1 {
		t.Errorf("got %q after %d requests", chat.Shown(receivers.Slack), chat.Requests())
	}
}

func TestTheHeartbeatStopsWhileNoReceiverAcceptsMessages(t *testing.T) {
	w, monitor := started(t), receivers.NewWebhook(t, "127.0.0.1")
	w.setSecret("heartbeat", monitor.URL)
	beats := func() int {
		w.run(20 * time.Minute)
		before := monitor.Heartbeats()
		w.run(20 * time.Minute)
		return monitor.Heartbeats() - before
	}
	w.hook.Fail(true)
	e := w.running("staging")
	w.crash(e)
	if got := beats(); got != 0 || !strings.Contains(w.notified().Message, "no heartbeat is sent") {
		t.Errorf("got %d heartbeats and the condition %+v", got, w.notified())
	}
	w.must(w.api.Delete(t.Context(), e))
	w.restart()
	if got := beats(); got != 0 {
		t.Errorf("got %d heartbeats after the undelivered problem was dropped", got)
	}
	w.hook.Fail(false)
	if got := beats(); got == 0 {
		t.Error("the heartbeat does not resume")
	}
	w.want("Steading, tenant acme: notifications work again, and there is nothing new")

	w.setSecret("urls", "chat.example.com")
	if got := beats(); got != 0 {
		t.Errorf("got %d heartbeats without a valid URL", got)
	}
	w.setSecret("urls", "")
	if got := beats(); got == 0 {
		t.Error("a Secret with only a heartbeat gets none")
	}
}

func TestAFileFromWindowsHasTheSameURLs(t *testing.T) {
	want := parseSettings("chat", map[string][]byte{"urls": []byte(slack)})
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(slack + "\r\n")
	if err != nil {
		t.Fatal(err)
	}
	for _, saved := range []string{"\ufeff" + slack + "\r\n", utf16} {
		if got := parseSettings("chat", map[string][]byte{"urls": []byte(saved)}); len(got.faults) > 0 || !cmp.Equal(got.ids(), want.ids()) {
			t.Errorf("%q: got %+v", saved, got)
		}
	}
}
