package receiver

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/test/fakes/receivers"
)

const telegram = "telegram://110201543:AAHdqTcvCH1vGWJxfSeofSAs0K5PALDsaw@telegram?chats="

// services maps a URL of each service in the manual to the channel that shows its messages.
var services = map[string]string{
	"https://hooks.slack.com/services/T0/B0/x":                                     receivers.Slack,
	"https://mattermost.example.com/hooks/x":                                       receivers.Mattermost,
	"https://rocketchat.example.com/hooks/x/y":                                     receivers.RocketChat,
	"https://chat.googleapis.com/v1/spaces/x/messages?key=y":                       receivers.GoogleChat,
	"https://d0.environment.api.powerplatform.com:443/powerautomate/automations/x": receivers.Teams,
	"https://prod-0.westeurope.logic.azure.com/workflows/x":                        receivers.Teams,
	"https://discord.com/api/webhooks/1/x":                                         receivers.Discord,
	"discord://x@1":                                                                receivers.Discord,
	"discord://x@1?splitLines=yes":                                                 receivers.Discord,
	telegram + "-100":                                                              "-100",
	"ntfy://ntfy.sh/topic":                                                         receivers.Ntfy,
	"matrix://bot:password@matrix.example.com/?rooms=team":                         "!team",
	"matrix://:token@matrix.example.com/?rooms=!team":                              "!team",
}

func TestEachServiceShowsTheLongestMessageWhole(t *testing.T) {
	var lines []string
	for i := range 20 {
		lines = append(lines, fmt.Sprintf("line-%02d:%s", i, strings.Repeat(" word", 38)))
	}
	for address, channel := range services {
		t.Run(channel, func(t *testing.T) {
			fake := receivers.NewServices(t)
			r, err := Parse(address)
			if err != nil {
				t.Fatal(err)
			}
			if err := r.Split()[0].Send(t.Context(), strings.Join(lines, "\n")); err != nil {
				t.Fatalf("%s: %v", address, err)
			}
			shown := fake.Shown(channel)
			// Shoutrrr divides a message for Discord into embeds, at a space.
			if len(shown) != 1 || !cmp.Equal(strings.Fields(shown[0]), strings.Fields(strings.Join(lines, " "))) || strings.Count(shown[0], "\n") < 19 {
				t.Errorf("%s shows %q", address, shown)
			}
		})
	}
}

func TestNoFailureOfAServiceCountsAsADelivery(t *testing.T) {
	for want, fault := range map[string]http.HandlerFunc{
		"the HTTP status 502": func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "<html>", http.StatusBadGateway) },
		"redirect":            http.RedirectHandler("https://proxy.example.com/blocked", http.StatusFound).ServeHTTP,
		connectionLost:        func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) },
	} {
		t.Run(want, func(t *testing.T) {
			// Use a new server for each fault, because net/http repeats a GET whose reused connection is closed.
			fake := receivers.NewServices(t)
			fake.Fail(fault)
			for address := range services {
				before := fake.Requests()
				if err := send(t.Context(), t, address); err == nil || !strings.Contains(err.Error(), want) || fake.Requests() != before+1 {
					t.Errorf("%s: got %v after %d requests, want %q after one", address, err, fake.Requests()-before, want)
				}
			}
		})
	}
	receivers.NewServices(t).Fail(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "<html>This site is blocked.") })
	if err := send(t.Context(), t, telegram+"-100"); err == nil {
		t.Error("a proxy's page counts as Telegram's response")
	}
}

func TestALinkInTeamsCanBeClicked(t *testing.T) {
	const want = "Details: [https://login.example.com/a](https://login.example.com/a)"
	if got := newTeamsMessage("Details: https://login.example.com/a").Attachments[0].Content.Body[0].Text; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRetryAfterIsReported(t *testing.T) {
	fake, now := receivers.NewServices(t), time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	for value, want := range map[string]time.Duration{
		"1.5": 1500 * time.Millisecond, now.Add(time.Hour).Format(http.TimeFormat): time.Hour, "1e300": maxRetryAfter, "-1": 0, "NaN": 0, "soon": 0,
	} {
		fake.Fail(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Date", now.Format(http.TimeFormat))
			w.Header().Set("Retry-After", value)
			w.WriteHeader(http.StatusTooManyRequests)
		})
		if failure, ok := errors.AsType[*DeliveryError](send(t.Context(), t, "discord://x@1")); !ok || failure.RetryAfter != want {
			t.Errorf("%s: got %+v, want %s", value, failure, want)
		}
	}
}

func TestAMessageThatSomeRoomsGotMayHaveArrived(t *testing.T) {
	receivers.NewServices(t)
	for rooms, want := range map[string]bool{"": true, "?rooms=" + receivers.Gone: false} {
		if failure, ok := errors.AsType[*DeliveryError](send(t.Context(), t, "matrix://bot:password@matrix.example.com/"+rooms)); !ok || failure.MayHaveArrived != want {
			t.Errorf("%q: got %#v", rooms, failure)
		}
	}
}

func TestAMessageMayHaveArrivedBehindAGatewayThatTimesOut(t *testing.T) {
	fake := receivers.NewServices(t)
	for status, want := range map[int]bool{http.StatusGatewayTimeout: true, http.StatusBadGateway: false} {
		fake.Fail(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) })
		if failure, ok := errors.AsType[*DeliveryError](send(t.Context(), t, "https://mattermost.example.com/hooks/x")); !ok || failure.MayHaveArrived != want {
			t.Errorf("%d: got %#v", status, failure)
		}
	}
}

func TestAnUnknownCheckIsNoHeartbeat(t *testing.T) {
	receivers.NewServices(t)
	for _, monitor := range []string{"https://hc-ping.com/", "https://kuma.example.com/api/push/"} {
		for check, works := range map[string]bool{token: true, receivers.Gone: false} {
			m, err := ParseMonitor(monitor + check)
			if err != nil {
				t.Fatal(err)
			}
			if err := m.Beat(t.Context()); (err == nil) != works {
				t.Errorf("%s%s: got %v", monitor, check, err)
			}
		}
	}
}

func TestMailUsesTheOfferedAuthenticationAndAddressesWithNames(t *testing.T) {
	server := receivers.NewMailServer(t, "127.0.0.1")
	address, err := url.Parse(server.URL)
	if err != nil {
		t.Fatal(err)
	}
	address.RawQuery = "from=Steading+Platform+<steading@example.com>&to=team+ops@example.com"
	address.User = url.UserPassword("steading", "wrong")
	if err := send(t.Context(), t, address.String()); err == nil || !strings.Contains(err.Error(), "535") {
		t.Errorf("got %v for a wrong password", err)
	}
	address.User = url.UserPassword("steading", receivers.MailPassword)
	if err := send(t.Context(), t, address.String()); err != nil || len(server.Mails()) != 1 || server.Mails()[0].To != "team+ops@example.com" {
		t.Errorf("got the mails %q and the error %v", server.Mails(), err)
	}
	for _, option := range []string{"&requirestarttls=yes", "&auth=OAuth2"} {
		if err := send(t.Context(), t, address.String()+option); err == nil || !strings.Contains(err.Error(), "does not offer TLS") {
			t.Errorf("%s: got %v without TLS", option, err)
		}
	}
}
