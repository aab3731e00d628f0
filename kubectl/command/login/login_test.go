package login

import (
	"crypto/rand"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/pflag"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"

	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/credential"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// A laptop is a test fixture with a kubeconfig that has the context "work". Its login service accepts each session only once, as an
// identity provider may do with refresh tokens.
type laptop struct {
	*testing.T
	kubeconfig string
	login      *httptest.Server

	mu       sync.Mutex
	answered int
	groups   []string
	// seen lists the token and the groups of each request to the API server. The server rejects the token in revoked.
	seen    []string
	revoked string
	// refusals is the number of upcoming access reviews that the fake API server will deny.
	refusals int
	// warning is part of each response of the login service.
	warning string
}

var quiet = terminal.Streams{Out: io.Discard, Err: io.Discard}

func newLaptop(t *testing.T) *laptop {
	t.Helper()
	home := t.TempDir()
	for _, variable := range []string{"HOME", "XDG_CONFIG_HOME", "AppData"} {
		t.Setenv(variable, home)
	}
	l := &laptop{T: t, kubeconfig: filepath.Join(home, "config"), groups: []string{"login:dev"}}
	l.check(clientcmd.WriteToFile(api.Config{
		Clusters: map[string]*api.Cluster{"work": {Server: "https://work.localhost"}}, AuthInfos: map[string]*api.AuthInfo{"work": {Token: "mine"}},
		Contexts: map[string]*api.Context{"work": {Cluster: "work", AuthInfo: "work"}}, CurrentContext: "work",
	}, l.kubeconfig))
	server := httptest.NewTLSServer(http.HandlerFunc(l.serveAPI))
	t.Cleanup(server.Close)
	mux := http.NewServeMux()
	mux.HandleFunc(signinproto.PlatformPath, func(w http.ResponseWriter, _ *http.Request) {
		l.write(w, signinproto.Platform{Server: server.URL, CA: pemOf(server), Provider: true})
	})
	mux.HandleFunc("/session/", l.serveSession)
	l.login = httptest.NewServer(mux)
	t.Cleanup(l.login.Close)
	return l
}

func pemOf(s *httptest.Server) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw}))
}

func (l *laptop) serveAPI(w http.ResponseWriter, r *http.Request) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch path.Base(r.URL.Path) {
	case "selfsubjectrulesreviews":
		_, _ = io.WriteString(w, `{"status": {"resourceRules": [{"apiGroups": ["steading.dev"], "resources": ["tenants"], "resourceNames": ["acme"]}]}}`)
		return
	case "selfsubjectaccessreviews":
		_, _ = fmt.Fprintf(w, `{"status": {"allowed": %t}}`, l.refusals == 0)
		l.refusals = max(0, l.refusals-1)
		return
	}
	token := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
	l.seen = append(l.seen, fmt.Sprint(token, " ", r.Header.Get("Impersonate-User"), " ", r.Header.Values("Impersonate-Group")))
	if token == l.revoked {
		w.WriteHeader(http.StatusUnauthorized)
	}
	_, _ = io.WriteString(w, "{}")
}

func (l *laptop) serveSession(w http.ResponseWriter, r *http.Request) {
	l.mu.Lock()
	defer l.mu.Unlock()
	var q signinproto.Request
	if json.NewDecoder(r.Body).Decode(&q) != nil || q.Invitation != "right" && q.Code != "right" && q.Session != fmt.Sprint("session-", l.answered) {
		w.WriteHeader(http.StatusForbidden)
		l.write(w, signinproto.Answer{Problem: "refused"})
		return
	}
	l.answered++
	l.write(w, signinproto.Answer{Session: fmt.Sprint("session-", l.answered), Tenants: []string{"acme"}, Grant: signinproto.Grant{
		User: "login:ada", Groups: l.groups, Token: fmt.Sprint("token-", l.answered), Impersonates: true, Seconds: 600,
	}, Warning: l.warning})
}

func (l *laptop) write(w io.Writer, answer any) {
	if err := json.NewEncoder(w).Encode(answer); err != nil {
		l.Error(err)
	}
}

func (l *laptop) check(err error) {
	l.Helper()
	if err != nil {
		l.Fatal(err)
	}
}

func (l *laptop) caller() *client.Client {
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	c := client.New(flags)
	l.check(flags.Set("kubeconfig", l.kubeconfig))
	return c
}

func (l *laptop) address() string {
	return strings.Replace(l.login.URL, "127.0.0.1", "login.localhost", 1)
}

func (l *laptop) signIn() credential.File {
	l.Helper()
	l.check((&Login{Streams: quiet, Caller: l.caller(), Address: signinproto.InvitationLink(l.address(), "right")}).Run(l.Context()))
	_, file, err := current(l.caller())
	l.check(err)
	return file
}

func (l *laptop) expire(file credential.File) {
	s, err := file.Read()
	l.check(err)
	s.RenewAt = time.Now()
	l.check(file.Write(s))
}

func (l *laptop) text() string {
	text, err := os.ReadFile(l.kubeconfig)
	l.check(err)
	return string(text)
}

func TestLoginAndLogoutLeaveTheOtherContexts(t *testing.T) {
	l := newLaptop(t)
	before := l.text()
	l.signIn()
	file := l.signIn()
	for _, want := range []string{"as: login:ada", "- login:dev", "namespace: tenant-acme", "current-context: localhost:", "token: mine"} {
		if !strings.Contains(l.text(), want) || strings.Contains(l.text(), "session-") {
			t.Errorf("want %q and no secret in:\n%s", want, l.text())
		}
	}
	if info, err := os.Stat(string(file)); err != nil || runtime.GOOS != "windows" && info.Mode().Perm() != 0o600 {
		t.Errorf("the session's file is %v: %v", info, err)
	}
	l.check((&Logout{Streams: quiet, Caller: l.caller()}).Run(t.Context()))
	if _, err := os.Stat(string(file)); err == nil || l.text() != before || l.answered != 3 {
		t.Errorf("the session's file gives %v, the login has answered %d times, and the kubeconfig is:\n%s", err, l.answered, l.text())
	}
	if err := (&Logout{Streams: quiet, Caller: l.caller()}).Run(t.Context()); err == nil || l.text() != before {
		t.Errorf("the logout of another context gives %v, and leaves:\n%s", err, l.text())
	}
}

func TestLogoutKeepsASessionThatItCannotRevoke(t *testing.T) {
	l := newLaptop(t)
	file := l.signIn()
	l.login.Close()
	if err := (&Logout{Streams: quiet, Caller: l.caller()}).Run(t.Context()); err == nil || !strings.Contains(err.Error(), "--force") {
		t.Errorf("have %v", err)
	}
	_, err := file.Read()
	l.check(err)
	l.check((&Logout{Streams: quiet, Caller: l.caller(), Force: true}).Run(t.Context()))
}

func TestLoginPrintsTheServicesWarningOnStandardError(t *testing.T) {
	l := newLaptop(t)
	l.warning = "the invitation expires"
	var stderr strings.Builder
	o := &Login{Streams: terminal.Streams{Out: io.Discard, Err: &stderr}, Caller: l.caller(), Address: signinproto.InvitationLink(l.address(), "right")}
	l.check(o.Run(t.Context()))
	if !strings.Contains(stderr.String(), "Warning: the invitation expires\n") {
		t.Errorf("got %q", &stderr)
	}
}

func TestACodeCanBePasted(t *testing.T) {
	l := newLaptop(t)
	streams := quiet
	streams.In = strings.NewReader("\n right \n")
	l.check((&Login{Streams: streams, Caller: l.caller(), Address: l.address()}).Run(t.Context()))
}

func TestABrokenKubeconfigDoesNotConsumeTheInvitation(t *testing.T) {
	l := newLaptop(t)
	l.check(os.WriteFile(l.kubeconfig, []byte("{"), 0o600))
	if err := (&Login{Streams: quiet, Caller: l.caller(), Address: signinproto.InvitationLink(l.address(), "right")}).Run(t.Context()); err == nil || l.answered > 0 {
		t.Errorf("have %v after %d answers", err, l.answered)
	}
}

func TestConcurrentCommandsRenewOnce(t *testing.T) {
	l := newLaptop(t)
	file := l.signIn()
	l.expire(file)
	var commands sync.WaitGroup
	for range 8 {
		commands.Go(func() {
			if s, err := file.Current(t.Context(), ""); err != nil || s.Grant.Token != "token-2" {
				t.Errorf("have %+v: %v", s.Grant, err)
			}
		})
	}
	commands.Wait()
}

func TestChangedGroupsAndARevokedTokenAreFollowed(t *testing.T) {
	l := newLaptop(t)
	file := l.signIn()
	l.groups, l.revoked = []string{"login:ops"}, "token-1"
	_, err := l.caller().User(t.Context())
	l.check(err)
	if want := []string{"token-1 login:ada [login:dev]", "token-2 login:ada [login:ops]"}; !slices.Equal(l.seen, want) {
		t.Errorf("the plugin has sent %q, want %q", l.seen, want)
	}

	// kubectl reads the old groups from the kubeconfig before it requests a token, so printToken must fail once after a group is lost.
	if err := printToken(t.Context(), quiet, file); err == nil || !strings.Contains(err.Error(), "run the command again") {
		t.Errorf("after the loss of a group: %v", err)
	}
	l.groups = []string{"login:dev", "login:ops"}
	l.expire(file)
	l.check(printToken(t.Context(), quiet, file))
	if !strings.Contains(l.text(), "- login:dev\n    - login:ops") {
		t.Errorf("the kubeconfig is:\n%s", l.text())
	}
}

func TestAddresses(t *testing.T) {
	for text, want := range map[string][]string{
		"Dev.example.com":                           {"https://login.dev.example.com", "https://dev.example.com"},
		"login.example.com/":                        {"https://login.example.com"},
		"https://id.example.com:8443/environments":  {"https://id.example.com:8443"},
		"localhost:8080":                            {"http://login.localhost:8080", "http://localhost:8080"},
		"https://id.example.com/invitation?code=a ": {"https://id.example.com"}, //nolint:gocritic // The space simulates a pasted link.
		"http://example.com/invitation?code=SECRET": nil,
		"https://example.com/invitation":            nil,
		"https://me:SECRET@example.com":             nil,
		"":                                          nil,
	} {
		to, err := parseAddress(text)
		if diff := cmp.Diff(want, to.logins); diff != "" || (err == nil) != (want != nil) || strings.Contains(fmt.Sprint(err), "SECRET") {
			t.Errorf("%q gives %v\n%s", text, err, diff)
		}
	}
}

func TestPastedInvitationLinkIsParsed(t *testing.T) {
	code := rand.Text()
	link := signinproto.InvitationLink("https://login.example.com", code)
	byZsh := strings.NewReplacer("?", `\?`, "=", `\=`).Replace(link)
	for _, text := range []string{byZsh, "'" + link + "'", `"` + link + `"`, "<" + link + ">\n", "“" + link + "”"} {
		if to, err := parseAddress(text); err != nil || to.invitation != code || !slices.Equal(to.logins, []string{"https://login.example.com"}) {
			t.Errorf("%s gives %v: %v", text, to, err)
		}
	}
	for _, text := range []string{code, "code=" + code} {
		if _, err := parseAddress(text); err == nil || !strings.Contains(err.Error(), "whole link") || strings.Contains(err.Error(), code) {
			t.Errorf("%s gives %v", text, err)
		}
	}
}

func TestLogoutOfAnInvitedUserNeedsConfirmation(t *testing.T) {
	l := newLaptop(t)
	file := l.signIn()
	s, err := file.Read()
	l.check(err)
	s.Invited = true
	l.check(file.Write(s))
	if err := (&Logout{Streams: quiet, Caller: l.caller()}).Run(t.Context()); err == nil || !strings.Contains(err.Error(), "--yes") || l.answered != 1 {
		t.Errorf("have %v after %d answers", err, l.answered)
	}
	l.check((&Logout{Streams: quiet, Caller: l.caller(), Yes: true}).Run(t.Context()))
}

func TestCommandsWithoutASessionReportIt(t *testing.T) {
	l := newLaptop(t)
	l.check(l.signIn().Remove())
	if err := (&WhoAmI{Streams: quiet, Caller: l.caller()}).Run(t.Context()); err == nil || !strings.Contains(err.Error(), "a new invitation") {
		t.Errorf("without its file: %v", err)
	}
	l.check(os.WriteFile(l.kubeconfig, nil, 0o600))
	if err := (&Link{Streams: quiet, Caller: l.caller()}).Run(t.Context()); err == nil || !strings.Contains(err.Error(), "not signed in") {
		t.Errorf("without a context: %v", err)
	}
}

func FuzzOnlyLocalhostMayUsePlainHTTP(f *testing.F) {
	for _, seed := range []string{"example.com", "http://localhost.example.com", "http://a.localhost:1/invitation?code=a", "localhost@example.com", "[::1]"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		to, _ := parseAddress(text)
		for _, login := range to.logins {
			if u, err := url.Parse(login); err == nil && u.Scheme != "https" && !httpproto.Local(u.Hostname()) {
				t.Errorf("%q leads to %s", text, login)
			}
		}
	})
}

func TestInvitedUserWaitsForRoles(t *testing.T) {
	l := newLaptop(t)
	l.refusals = 3
	l.signIn()
	if l.refusals != 0 {
		t.Errorf("login has returned %d answers before the roles were bound", l.refusals)
	}
}
