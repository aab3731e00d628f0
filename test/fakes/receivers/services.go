package receivers

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"unicode/utf8"
)

// Services imitates hosted chat services and monitors under their own hostnames. Each handler rejects or drops what its service does.
type Services struct {
	mu sync.Mutex
	// shown holds the texts that the users of each channel see.
	shown    map[string][]string
	requests int
	fault    http.HandlerFunc
}

// The channels of the services that have only one.
const (
	Slack      = "slack"
	Mattermost = "mattermost"
	RocketChat = "rocketchat"
	GoogleChat = "googlechat"
	Teams      = "teams"
	Discord    = "discord"
	Ntfy       = "ntfy"
)

// Gone is a Telegram chat and a Matrix room to which the sender has no access.
const Gone = "gone"

// NewServices starts the services on the loopback interface. Until the test ends, http.DefaultTransport sends them all HTTPS requests,
// regardless of the host.
func NewServices(t *testing.T) *Services {
	t.Helper()
	s, mux := &Services{shown: map[string][]string{}}, http.NewServeMux()
	// The limits are those of api.slack.com/changelog/2018-04-truncating-really-long-messages, Mattermost's PostMessageMaxRunesV2,
	// Rocket.Chat's setting Message_MaxAllowedSize, and the smaller one that Google Chat has documented.
	mux.HandleFunc("POST hooks.slack.com/services/", s.text(Slack, 40000))
	mux.HandleFunc("POST mattermost.example.com/hooks/", s.text(Mattermost, 16383))
	mux.HandleFunc("POST rocketchat.example.com/hooks/", s.text(RocketChat, 5000))
	mux.HandleFunc("POST chat.googleapis.com/v1/spaces/", s.text(GoogleChat, 4096))
	mux.HandleFunc("POST /powerautomate/", s.teams)
	mux.HandleFunc("POST /workflows/", s.teams)
	mux.HandleFunc("POST discord.com/api/webhooks/", s.discord)
	mux.HandleFunc("POST api.telegram.org/{bot}/sendMessage", s.telegram)
	mux.HandleFunc("POST ntfy.sh/{topic}", s.ntfy)
	s.addMatrix(mux)
	// Healthchecks.io's pinging API and Uptime Kuma's server/routers/api-router.js respond like this for an unknown check.
	mux.HandleFunc("GET hc-ping.com/"+Gone, reply(http.StatusOK, "OK (not found)"))
	mux.HandleFunc("GET hc-ping.com/", reply(http.StatusOK, "OK"))
	mux.HandleFunc("GET kuma.example.com/api/push/"+Gone, reply(http.StatusNotFound, `{"ok": false, "msg": "Monitor not found or not active."}`))
	mux.HandleFunc("GET kuma.example.com/api/push/", reply(http.StatusOK, `{"ok": true}`))
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.mu.Lock()
		s.requests++
		fault := s.fault
		s.mu.Unlock()
		if fault != nil {
			fault(w, r)
			return
		}
		mux.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	redirectHTTPS(t, server.Listener.Addr().String())
	return s
}

func redirectHTTPS(t *testing.T, address string) {
	t.Helper()
	before := http.DefaultTransport
	t.Cleanup(func() { http.DefaultTransport = before })
	dialer := &tls.Dialer{Config: &tls.Config{InsecureSkipVerify: true}} //nolint:gosec // The server is the test's own.
	http.DefaultTransport = &http.Transport{
		DisableKeepAlives: true, // The transport repeats a GET request that fails on a reused connection.
		DialTLSContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
			return dialer.DialContext(ctx, network, address)
		},
	}
}

// Fail makes a handler respond to every request, or ends that if the handler is nil.
func (s *Services) Fail(with http.HandlerFunc) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.fault = with
}

// Shown returns the messages that the users of a channel, a Telegram chat or a Matrix room see, oldest first.
func (s *Services) Shown(channel string) []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.shown[channel])
}

// Requests returns the number of requests.
func (s *Services) Requests() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.requests
}

func (s *Services) show(channel, text string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.shown[channel] = append(s.shown[channel], text)
}

func reply(status int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body)
	}
}

func decodes(r *http.Request, into any) bool {
	return strings.HasPrefix(r.Header.Get("Content-Type"), "application/json") && json.NewDecoder(r.Body).Decode(into) == nil
}

// text returns the handler of an incoming webhook that requires the field text.
func (s *Services) text(channel string, limit int) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var body struct {
			Text string `json:"text"`
		}
		if !decodes(r, &body) || body.Text == "" || utf8.RuneCountInString(body.Text) > limit {
			reply(http.StatusBadRequest, "invalid_payload")(w, r)
			return
		}
		s.show(channel, body.Text)
		reply(http.StatusOK, "ok")(w, r)
	}
}

// teams accepts any request, and then posts only its Adaptive Cards, as github.com/louislam/uptime-kuma/issues/4934 reports. Markdown joins
// the lines of a block, and a block without wrap is cut off.
func (s *Services) teams(w http.ResponseWriter, r *http.Request) {
	w.WriteHeader(http.StatusAccepted)
	var body struct {
		Attachments []struct {
			ContentType string `json:"contentType"`
			Content     struct {
				Type string `json:"type"`
				Body []struct {
					Text string `json:"text"`
					Wrap bool   `json:"wrap"`
				} `json:"body"`
			} `json:"content"`
		} `json:"attachments"`
	}
	_ = decodes(r, &body)
	for _, a := range body.Attachments {
		var lines []string
		for _, block := range a.Content.Body {
			if block.Wrap {
				lines = append(lines, strings.ReplaceAll(block.Text, "\n", " "))
			}
		}
		if a.ContentType == "application/vnd.microsoft.card.adaptive" && a.Content.Type == "AdaptiveCard" {
			s.show(Teams, strings.Join(lines, "\n"))
		}
	}
}

// discord applies the limits of discord.com/developers/docs/resources/message#embed-object-embed-limits, and rejects an empty message.
func (s *Services) discord(w http.ResponseWriter, r *http.Request) {
	var body struct {
		Content string `json:"content"`
		Embeds  []struct {
			Description string `json:"description"`
		} `json:"embeds"`
	}
	valid := decodes(r, &body) && len(body.Content) <= 2000 && len(body.Embeds) <= 10
	var descriptions strings.Builder
	for _, e := range body.Embeds {
		valid = valid && len(e.Description) <= 4096
		descriptions.WriteString(e.Description + "\n")
	}
	embedded := descriptions.String()
	if !valid || len(embedded) > 6000 || body.Content+embedded == "" {
		reply(http.StatusBadRequest, `{"message": "Invalid Form Body", "code": 50035}`)(w, r)
		return
	}
	s.show(Discord, strings.TrimSpace(body.Content+embedded))
	w.WriteHeader(http.StatusNoContent)
}

// telegram implements core.telegram.org/bots/api#sendmessage.
func (s *Services) telegram(w http.ResponseWriter, r *http.Request) {
	var body struct {
		Chat string `json:"chat_id"`
		Text string `json:"text"`
	}
	if !decodes(r, &body) || body.Chat == Gone || body.Text == "" || utf8.RuneCountInString(body.Text) > 4096 {
		reply(http.StatusBadRequest, `{"ok": false, "error_code": 400, "description": "Bad Request"}`)(w, r)
		return
	}
	s.show(body.Chat, body.Text)
	reply(http.StatusOK, `{"ok": true, "result": {"message_id": 1}}`)(w, r)
}

// ntfy shows a longer message only as an attached file, as docs.ntfy.sh/publish/#attachments describes.
func (s *Services) ntfy(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	if len(body) > 4096 {
		body = []byte("You received a file: attachment.txt")
	}
	s.show(Ntfy, string(body))
	reply(http.StatusOK, `{"event": "message"}`)(w, r)
}

// addMatrix adds the requests of spec.matrix.org/latest/client-server-api that a sender needs. The user has joined the rooms "!joined" and
// "!gone". Like parse_json_object_from_request in Synapse, joining rejects a body that is not an object.
func (s *Services) addMatrix(mux *http.ServeMux) {
	const api = " matrix.example.com/_matrix/client/v3/"
	forbidden := reply(http.StatusForbidden, `{"errcode": "M_FORBIDDEN", "error": "not in the room"}`)
	mux.HandleFunc("GET"+api+"login", reply(http.StatusOK, `{"flows": [{"type": "m.login.password"}]}`))
	mux.HandleFunc("POST"+api+"login", reply(http.StatusOK, `{"access_token": "token"}`))
	mux.HandleFunc("GET"+api+"joined_rooms", reply(http.StatusOK, `{"joined_rooms": ["!joined", "!`+Gone+`"]}`))
	mux.HandleFunc("POST"+api+"join/{alias}", func(w http.ResponseWriter, r *http.Request) {
		var body map[string]json.RawMessage
		if !decodes(r, &body) || body == nil {
			reply(http.StatusBadRequest, `{"errcode": "M_BAD_JSON", "error": "Content must be a JSON object."}`)(w, r)
			return
		}
		reply(http.StatusOK, `{"room_id": "!`+strings.TrimPrefix(r.PathValue("alias"), "#")+`"}`)(w, r)
	})
	mux.HandleFunc("PUT"+api+"rooms/{room}/send/m.room.message/{transaction}", func(w http.ResponseWriter, r *http.Request) {
		var event struct {
			Body string `json:"body"`
		}
		if r.Header.Get("Authorization") != "Bearer token" || r.PathValue("room") == "!"+Gone || !decodes(r, &event) {
			forbidden(w, r)
			return
		}
		s.show(r.PathValue("room"), event.Body)
		reply(http.StatusOK, `{"event_id": "$1"}`)(w, r)
	})
}
