package signinproto

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestAJustRevokedUserGetsTheLoginServicesReason(t *testing.T) {
	const revoked RefusedError = "your invitation was revoked"
	source := Source(func(_ context.Context, refused string) (Grant, error) {
		if refused != "" {
			return Grant{}, revoked
		}
		return Grant{User: "login:ada", Token: "a", Impersonates: true}, nil
	})
	for status, want := range map[string]error{
		`{"details": {"kind": "users", "name": "login:ada"}}`:            revoked,
		`{"details": {"kind": "environments", "group": "steading.dev"}}`: nil,
		strings.Repeat("a proxy's page ", 1000):                          nil,
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(http.StatusForbidden)
			_, _ = io.WriteString(w, status)
		}))
		t.Cleanup(server.Close)
		response, err := (&http.Client{Transport: source.Wrap(server.Client().Transport)}).Get(server.URL)
		if !errors.Is(err, want) {
			t.Errorf("%.60s gives %v", status, err)
		}
		if err != nil {
			continue
		}
		if body, err := io.ReadAll(response.Body); errors.Join(err, response.Body.Close()) != nil || string(body) != status {
			t.Errorf("%.60s arrives as %.60s", status, body)
		}
	}
}
