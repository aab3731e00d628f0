package receiver

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/test/fakes/receivers"
)

const (
	token   = "s3cr3t"
	message = "Steading, tenant acme: 1 new problem\nshop: a volume is lost."
)

func send(ctx context.Context, t *testing.T, url string) error {
	t.Helper()
	r, err := Parse(url)
	if err != nil {
		t.Fatal(err)
	}
	return r.Send(ctx, message)
}

func TestAWebhookGetsTheMessageAsJSON(t *testing.T) {
	hook := receivers.NewWebhook(t, "127.0.0.1")
	if err := send(t.Context(), t, hook.URL+"/"+token); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]string{message}, hook.Messages()); diff != "" {
		t.Error(diff)
	}
}

func TestTheFirstLineIsTheSubjectOfAMailUnlessTheURLSetsOne(t *testing.T) {
	for options, want := range map[string]string{"": "Steading, tenant acme: 1 new problem", "&Subject=Platform": "Platform"} {
		server := receivers.NewMailServer(t, "127.0.0.1")
		if err := send(t.Context(), t, server.URL+options); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff([]receivers.Mail{{To: "team@example.com", Subject: want, Body: message}}, server.Mails()); diff != "" {
			t.Error(diff)
		}
	}
}

func TestAMonitorGetsAGetRequest(t *testing.T) {
	hook := receivers.NewWebhook(t, "127.0.0.1")
	m, err := ParseMonitor(hook.URL + "/api/push/" + token + "?status=up")
	if err != nil {
		t.Fatal(err)
	}
	if err := m.Beat(t.Context()); err != nil || hook.Heartbeats() != 1 {
		t.Errorf("got %d heartbeats and the error %v", hook.Heartbeats(), err)
	}
}

func TestAFailureNamesItsCauseButNotTheURL(t *testing.T) {
	failing := receivers.NewWebhook(t, "127.0.0.1")
	failing.Fail(true)
	mail := receivers.NewMailServer(t, "127.0.0.1")
	mail.Fail(true)
	redirecting := httptest.NewServer(http.RedirectHandler("/sign-in", http.StatusFound))
	defer redirecting.Close()
	untrusted := httptest.NewTLSServer(http.NotFoundHandler())
	defer untrusted.Close()
	closed := httptest.NewServer(http.NotFoundHandler())
	closed.Close()
	for url, want := range map[string]string{
		failing.URL + "/" + token:              "the server returned the HTTP status 503",
		redirecting.URL + "/" + token:          "redirect",
		untrusted.URL + "/" + token:            "unknown authority",
		closed.URL + "/" + token:               "the connection was refused",
		"generic+" + failing.URL + "/" + token: "the server returned the HTTP status 503",
		mail.URL + "&fromname=" + token:        "the SMTP status 451",
		mail.URL + "&" + token + "=1":          "does not have the format",
	} {
		err := send(t.Context(), t, url)
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), token) || errors.Unwrap(err) != nil {
			t.Errorf("%s: got %v, want %q without the token", url, err, want)
		}
	}
}

func TestADeliveryEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	release := make(chan struct{})
	silent := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		cancel()
		<-release
	}))
	defer silent.Close()
	defer close(release)
	if err := send(ctx, t, "generic+"+silent.URL); err == nil || err.Error() != timedOut {
		t.Errorf("got %v, want a timeout", err)
	}
}

func TestAnInvalidURLIsNotQuoted(t *testing.T) {
	for url, want := range map[string]string{
		token:                          "it is not a URL",
		"mailto:" + token:              "it is not a URL",
		"smtp://me:" + token + "%@a/":  "percent-encode",
		"https:///" + token:            "it has no host",
		token + "://chat.example.com/": "its scheme is unknown",
		"logger://":                    "its scheme is unknown",
		"https://acme.webhook.office.com/webhookb2/" + token: "create a workflow",
		"teams://group@tenant/" + token:                      "create a workflow",
	} {
		if _, err := Parse(url); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), token) {
			t.Errorf("%s: got %v, want %q without the token", url, err, want)
		}
	}
	if _, err := ParseMonitor("slack://" + token); err == nil || strings.Contains(err.Error(), token) {
		t.Errorf("got %v, want an error without the token", err)
	}
}
