package proxy

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/gate/ticket"
)

func originsWith(ids ...string) route.Origins {
	return route.DecodeOrigins(map[string]string{"platform": route.EncodeOrigins(ids)})
}

func TestPassIsValidatedAgainstTheListedOrigins(t *testing.T) {
	now, earlier := time.Now().Unix(), time.Now().Add(-time.Hour).Unix()
	for name, tc := range map[string]struct {
		user    string
		origin  ticket.Origin
		origins route.Origins
		valid   bool
	}{
		"listed":                     {"login:ada", ticket.Origin{OriginID: "a", IssuedAt: earlier}, originsWith("a"), true},
		"not listed":                 {"login:ada", ticket.Origin{OriginID: "a", IssuedAt: earlier}, originsWith("b"), false},
		"no list":                    {"login:ada", ticket.Origin{OriginID: "a", IssuedAt: earlier}, nil, false},
		"not listed yet":             {"login:ada", ticket.Origin{OriginID: "a", IssuedAt: now}, originsWith(), true},
		"from the future":            {"login:ada", ticket.Origin{OriginID: "a", IssuedAt: now + 3600}, originsWith(), false},
		"no Account":                 {"login:ada", ticket.Origin{IssuedAt: earlier}, originsWith(), true},
		"v0.5.0, with a certificate": {"jane", ticket.Origin{}, originsWith(), true},
		"v0.5.0, with an Account":    {"login:ada", ticket.Origin{}, nil, false},
	} {
		g := New(Options{})
		g.SetOrigins(tc.origins)
		if err := g.checkOrigin(&ticket.Pass{Visitor: ticket.Visitor{User: tc.user}, Origin: tc.origin}); (err == nil) != tc.valid {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// The test's request waits for the environment to start, so it stays open until its origin is revoked.
func TestOpenRequestIsRejectedWhenItsOriginIsRevoked(t *testing.T) {
	for revokedAfter, want := range map[time.Duration]time.Duration{time.Second: originGrace, 10 * time.Minute: 10 * time.Minute} {
		synctest.Test(t, func(t *testing.T) {
			w := &world{T: t, gate: New(Options{Hold: time.Hour, Log: slog.New(slog.DiscardHandler)})}
			w.set(func(r *route.Route) { r.State = route.Asleep })
			w.gate.SetOrigins(originsWith("session"))
			time.AfterFunc(revokedAfter, func() { w.gate.SetOrigins(originsWith()) })
			began, answer := time.Now(), httptest.NewRecorder()
			r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "https://"+web, nil)
			r.Header.Set(httpproto.HeaderToken, w.sign(ticket.Token, func(p *ticket.Pass) { p.Origin = ticket.Origin{OriginID: "session", IssuedAt: began.Unix()} }))
			w.gate.ServeHTTP(answer, r)
			if lasted := time.Since(began); lasted != want || answer.Code != http.StatusUnauthorized {
				t.Errorf("revoked after %s: status %d after %s, want 401 after %s", revokedAfter, answer.Code, lasted, want)
			}
		})
	}
}
