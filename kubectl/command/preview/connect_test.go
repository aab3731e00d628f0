package preview

import (
	"bytes"
	"context"
	"encoding/json"
	"encoding/pem"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"testing"

	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

func TestAJobPrintsTheLoginsWarningAndSignsOutWhenCancelled(t *testing.T) {
	home := t.TempDir()
	for _, variable := range []string{"HOME", "XDG_CONFIG_HOME", "AppData"} {
		t.Setenv(variable, home)
	}
	// The API server accepts only the second token, so the session has to be renewed.
	api := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer "+signinproto.TokenPath || r.Header.Get("Impersonate-User") != "login:ci" {
			w.WriteHeader(http.StatusUnauthorized)
		}
		_, _ = io.WriteString(w, "{}")
	}))
	defer api.Close()
	var calls []string
	login := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var answer any = signinproto.Platform{Server: api.URL, CA: string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: api.Certificate().Raw}))}
		if q := (signinproto.Request{}); json.NewDecoder(r.Body).Decode(&q) == nil {
			calls = append(calls, r.URL.Path+" "+q.Invitation+q.Session)
			grant := signinproto.Grant{User: "login:ci", Token: r.URL.Path, Session: "ID", Impersonates: true, Seconds: 600}
			answer = signinproto.Answer{Session: "from " + r.URL.Path, Invited: true, Grant: grant, Warning: "the invitation expires"}
		}
		if err := json.NewEncoder(w).Encode(answer); err != nil {
			t.Error(err)
		}
	}))
	defer login.Close()

	var log bytes.Buffer
	o := &Options{Streams: terminal.Streams{Out: io.Discard, Err: &log}, scratch: t.TempDir()}
	o.Invitation = signinproto.InvitationLink("http://localhost"+login.URL[len("http://127.0.0.1"):], "code")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	c, err := o.connect(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.User(ctx); err != nil || c.Session(ctx) != "ID" {
		t.Errorf("the session is %q: %v", c.Session(ctx), err)
	}
	for _, folder := range []string{home, o.scratch} {
		if files, _ := os.ReadDir(folder); len(files) > 0 {
			t.Errorf("the job has written %v", files)
		}
	}
	cancel()
	o.cleanUp()
	want := []string{signinproto.BeginPath + " code", signinproto.TokenPath + " from " + signinproto.BeginPath, signinproto.EndPath + " from " + signinproto.TokenPath}
	if !slices.Equal(calls, want) || log.String() != "Warning: the invitation expires\n" {
		t.Errorf("the login got %q, want %q. The job printed %q", calls, want, &log)
	}
}
