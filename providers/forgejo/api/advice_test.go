package api_test

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/steading-dev/steading/providers/forgejo/api"
)

func TestRefusalsNameTheirCause(t *testing.T) {
	w := newWorld(t)
	must(t, w.AddRepository("acme", "private", true))
	must(t, w.AddAdministrator("acme/private", "bob"))
	must(t, w.DisableActions("acme/web"))
	token, err := w.AddToken("ann", "all")
	must(t, err)
	for want, c := range map[string]*api.Client{
		"admin rights of a collaborator are not enough": w.client(t, api.Repository("acme", "private"), "bob", "all"),
		"Actions is switched off":                       w.client(t, api.Repository("acme", "web"), "ann", "all"),
		"still base64":                                  newClient(t, api.Config{URL: w.url, Token: base64.StdEncoding.EncodeToString([]byte(token)), Scope: api.User()}),
	} {
		if _, err := c.Runners(t.Context(), account()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("have %v, want %q", err, want)
		}
	}
}
