//go:build node && long

package node

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/modelcontextprotocol/go-sdk/auth"
	"github.com/modelcontextprotocol/go-sdk/mcp"
	"github.com/modelcontextprotocol/go-sdk/oauthex"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/browser"
	"github.com/steading-dev/steading/test/harness/databases"
	"github.com/steading-dev/steading/test/scenarios/backups"
)

// hostedAgents is a tenant with a stack, whose owner Ada has signed in with a terminal and a browser.
type hostedAgents struct {
	*loginReplicas
	shop          shop
	operator, ada harness.PluginUser
	tab           *browser.Browser
	// callback is the clients' redirect URI.
	callback string
}

// TestHostedAgents tests MCP over HTTP with the official clients, a browser, two replicas of the login service, and real containers.
func TestHostedAgents(t *testing.T) {
	beginLong(t)
	backups.Started(t, &suite)
	h := &hostedAgents{operator: suite.PluginUser(t, "opal", "steading:operators"), shop: newShop(t, "hosted", func(spec *steading.EnvironmentSpec) {
		spec.Services = spec.Services[:3]
		spec.Size = steading.MustResources("3", "1536Mi", "6Gi")
	})}
	h.loginReplicas = startLoginReplicas(t)
	packages := databases.Npm(t, "testdata/mcp")
	h.tab = browser.Start(t)
	callback := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	defer callback.Close()
	h.callback = callback.URL + "/back"
	h.tab.Allow(t, h.callback)
	h.ada = h.invite(t, "ada", "owner")
	h.tab.Open(t, strings.TrimSpace(h.ada.Run(t, "login", "--link")))
	h.tab.Eval(t, `document.querySelector("button").click()`)
	h.tab.See(t, "#account", "ada")
	h.shop.await(steading.PowerRunning)
	h.ada.Want(t, "status shop", 0, suite.Login()+"/mcp/hosted/shop")

	t.Run("the TypeScript client signs in for one environment", func(t *testing.T) { h.typeScriptClient(t, packages) })
	t.Run("the conformance suite passes", h.conformance)
	t.Run("a viewer gets no shell", func(t *testing.T) {
		agent := h.withToken(t, h.invite(t, "vic", "viewer"), "/mcp/hosted/shop", "shop", "--max-environments", "0")
		agent.WantRefusal(t, "run_command", in("shop", harness.Arguments{"service": "db", "command": "true"}), "you are a viewer")
	})
	t.Run("an agent edits in parallel, and repairs a crashing service", h.composeProject)
	t.Run("a command survives its replica, but not its grant", h.replicasAndRevocation)
	t.Run("stdio and HTTP give the same results", func(t *testing.T) {
		overHTTP := workInAClone(t, h.goClient(t))
		if diff := cmp.Diff(workInAClone(t, h.ada.Agent(t, "shop")), overHTTP); diff != "" {
			t.Errorf("-stdio, +HTTP:\n%s", diff)
		}
		h.tab.Open(t, h.url+httpproto.LoginSessionsPath)
		h.tab.See(t, ".item", "Go client")
		h.tab.WantAccessible(t)
		h.tab.WantAccessible(t)
		h.operator.Want(t, "invite ada --list", 0, "Go client in hosted")
	})
}

// invite signs a new user in at the replicas.
func (h *hostedAgents) invite(t *testing.T, name, role string) harness.PluginUser {
	t.Helper()
	link := strings.TrimSpace(h.operator.Run(t, "invite", name, "--tenant", "hosted", "--role", role))
	user := suite.PluginUser(t, "nobody")
	must(t, os.Remove(user.Kubeconfig))
	for _, args := range [][]string{{"login", strings.Replace(link, suite.Login(), h.url, 1)}, {"status", "hosted/shop"}} {
		harness.Eventually(t, name+" can run "+args[0], func(context.Context) error {
			if out, code := user.Try(t, args...); code != 0 {
				return errors.New(out)
			}
			return nil
		})
	}
	return user
}

func (h *hostedAgents) withToken(t *testing.T, user harness.PluginUser, path string, args ...string) harness.Agent {
	t.Helper()
	token := strings.TrimSpace(user.Run(t, append([]string{"mcp", "--print-token"}, args...)...))
	return harness.ConnectAgent(t, &mcp.StreamableClientTransport{Endpoint: h.url + path, HTTPClient: harness.BearerClient(token)})
}

// approve allows an authorization request in the browser, and returns the parameters that the client receives.
func (h *hostedAgents) approve(t *testing.T, request, client, script string) url.Values {
	t.Helper()
	h.tab.Open(t, request)
	h.tab.See(t, "dd", client)
	h.tab.WantAccessible(t)
	h.tab.Eval(t, script+`; document.querySelector("button").click()`)
	h.tab.Wait(t, `location.pathname == "/back"`)
	result, err := url.ParseQuery(h.tab.Eval(t, "location.search.slice(1)"))
	must(t, err)
	return result
}

func (h *hostedAgents) goClient(t *testing.T) harness.Agent {
	t.Helper()
	handler, err := auth.NewAuthorizationCodeHandler(&auth.AuthorizationCodeHandlerConfig{
		DynamicClientRegistrationConfig: &auth.DynamicClientRegistrationConfig{
			Metadata: &oauthex.ClientRegistrationMetadata{ClientName: "Go client", RedirectURIs: []string{h.callback}},
		},
		AuthorizationCodeFetcher: func(_ context.Context, args *auth.AuthorizationArgs) (*auth.AuthorizationResult, error) {
			result := h.approve(t, args.URL, "Go client", `document.querySelector("[value='hosted/shop']").click()`)
			return &auth.AuthorizationResult{Code: result.Get("code"), State: result.Get("state"), Iss: result.Get("iss")}, nil
		},
	})
	must(t, err)
	return harness.ConnectAgent(t, &mcp.StreamableClientTransport{Endpoint: h.url + "/mcp", OAuthHandler: handler})
}

func (h *hostedAgents) typeScriptClient(t *testing.T, packages string) {
	const call = `{"environment": "shop", "service": "db", "command": "psql -qAt -U app -c 'TABLE runs'", "wait_seconds": 50}`
	cmd := exec.CommandContext(t.Context(), "node", filepath.Join(packages, "client.js"), h.url+"/mcp/hosted/shop", h.callback, call)
	cmd.Stderr = t.Output()
	keyboard, errIn := cmd.StdinPipe()
	screen, errOut := cmd.StdoutPipe()
	must(t, errors.Join(errIn, errOut, cmd.Start()))
	lines := bufio.NewScanner(screen)
	if !lines.Scan() {
		t.Fatalf("the client has exited: %v", cmd.Wait())
	}
	_, err := fmt.Fprintln(keyboard, h.approve(t, lines.Text(), "TypeScript client", "").Get("code"))
	must(t, errors.Join(err, keyboard.Close()))
	if lines.Scan(); lines.Text() != `{"output":"1\n","exit_code":0}` {
		t.Errorf("the result is %s", lines.Text())
	}
	must(t, cmd.Wait())
}

// conformance runs the scenarios that apply to any server with tools. The others need capabilities that the server does not declare,
// protocol sessions, or tools with fixed names. The suite cannot send a token, so a proxy adds one.
func (h *hostedAgents) conformance(t *testing.T) {
	token := strings.TrimSpace(h.ada.Run(t, "mcp", "--print-token"))
	login, err := url.Parse(h.url)
	must(t, err)
	proxy := httptest.NewUnstartedServer(nil)
	proxy.Config.Handler = &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(login)
		r.Out.Header.Set("Authorization", "Bearer "+token)
		if r.In.Header.Get("Origin") == proxy.URL {
			r.Out.Header.Set("Origin", h.url)
		}
	}}
	proxy.Start()
	defer proxy.Close()
	for _, scenario := range []string{"server-initialize", "ping", "tools-list", "dns-rebinding-protection"} {
		cmd := exec.CommandContext(t.Context(), "conformance", "server", "--url", proxy.URL+"/mcp", "--scenario", scenario)
		cmd.Dir = t.TempDir()
		out, err := cmd.CombinedOutput()
		t.Logf("%s:\n%s", scenario, out)
		if err != nil || !regexp.MustCompile(`Passed: [1-9]\S+ 0 failed, 0 warnings`).Match(out) {
			t.Errorf("%s has not passed: %v", scenario, err)
		}
	}
}

func (h *hostedAgents) replicasAndRevocation(t *testing.T) {
	ben, e := h.invite(t, "ben", "member"), harness.Environment("hosted", "box")
	agent := h.withToken(t, ben, "/mcp", "--agent", "nightly", "--cpu", "300m", "--memory", "256Mi", "--max-environments", "1", "--allow-host", "listed.test")
	agent.Want(t, "create_environment", harness.Arguments{"name": "box", "image": pushDebian(t), "command": []string{"perl", "-e", "sleep"}})
	agent.WantRefusal(t, "create_environment", harness.Arguments{"image": pushDebian(t)}, "may have 1 environments")
	agent.WantRefusal(t, "read_logs", in("shop", harness.Arguments{}), "you have no environment")
	agent.Want(t, "run_command", in("box", harness.Arguments{"command": `perl -e 'gethostbyname("unlisted.test.")'`}), "allowlist refused unlisted.test")
	agent.Want(t, "list_environments", nil, "300m CPU, 256Mi memory")
	start := func(command string) harness.Arguments {
		return harness.Arguments{"handle": agent.Want(t, "run_command", in("box", harness.Arguments{"command": command, "wait_seconds": 0}))["handle"]}
	}
	waiter := start(`perl -e 'select(undef, undef, undef, 0.1) until -e "go"; print "went"'`)
	start(`trap '' HUP; echo $$ >pid; exec perl -e sleep`)

	h.serving.Store(1)
	agent.Want(t, "list_environments", nil, fmt.Sprint(waiter["handle"]))
	must(t, suite.Plane.Supervisor.Kill(replicaName(0)))
	agent.Want(t, "write_file", in("box", harness.Arguments{"path": "go", "content": ""}))
	agent.Want(t, "read_output", harness.Arguments{"handle": waiter["handle"], "wait_seconds": 600}, `"output":"went"`, `"exit_code":0`)
	agent.Want(t, "get_address", in("box", harness.Arguments{"port": 3000}), "kubectl steading open hosted/box 3000")
	events, err := exec.Command(suite.Kubectl(), "--kubeconfig", h.operator.Kubeconfig, "get", "events", "-n", e.Namespace).CombinedOutput()
	if err != nil || !strings.Contains(string(events), `created by the coding agent "nightly" for login:ben`) {
		t.Errorf("%v; the events are:\n%s", err, events)
	}

	running := func() bool {
		return strings.Contains(h.ada.Run(t, "exec", "box", "--", "sh", "-c", `read pid <$HOME/pid; test -e /proc/$pid && echo running; true`), "running")
	}
	if !running() {
		t.Fatal("the command does not run before the revocation")
	}
	session := regexp.MustCompile(`(\S+) +Agent`).FindStringSubmatch(h.operator.Want(t, "invite ben --list", 0, "nightly in hosted"))[1]
	revoked := time.Now()
	h.operator.Want(t, "invite ben --sign-out --session "+session, 0)
	harness.Eventually(t, "the agent has lost access, and its command has exited", func(ctx context.Context) error {
		if _, err := agent.ListTools(ctx, nil); err == nil || running() {
			return fmt.Errorf("a request gives %w", err)
		}
		return nil
	})
	t.Logf("the revocation took %s", time.Since(revoked).Round(time.Second))
	h.wantReasonsForRevocation(t, ben)
	suite.Delete(t, e)
}

func (h *hostedAgents) wantReasonsForRevocation(t *testing.T, ben harness.PluginUser) {
	t.Helper()
	var complaint strings.Builder
	shell := ben.Command(t.Context(), "exec", "box", "--", "perl", "-le", `$| = 1; print "in"; sleep`)
	shell.Stderr = &complaint
	screen, err := shell.StdoutPipe()
	must(t, errors.Join(err, shell.Start()))
	bufio.NewScanner(screen).Scan()
	h.operator.Want(t, "invite ben --sign-out", 0)
	harness.Eventually(t, "Ben is told that his session has ended", func(context.Context) error {
		out, _ := ben.Try(t, "status", "hosted/box")
		if strings.Contains(out, "impersonate") {
			t.Errorf("got %s", out)
		}
		if !strings.Contains(out, "your session has ended") {
			return errors.New(out)
		}
		return nil
	})
	if err := shell.Wait(); err == nil || !strings.Contains(complaint.String(), "lost access") {
		t.Errorf("the shell has exited with %v: %s", err, &complaint)
	}
}

// workInAClone clones the stack with its database, works in the clone and deletes it. It returns the results that do not depend on timing.
func workInAClone(t *testing.T, agent harness.Agent) (results []map[string]any) {
	t.Helper()
	call := func(tool string, arguments harness.Arguments, phrases ...string) {
		t.Helper()
		arguments["service"] = "worker"
		results = append(results, agent.Want(t, tool, in("copy", arguments), phrases...))
	}
	agent.Want(t, "clone_environment", in("shop", harness.Arguments{"name": "copy"}), `"yours":true`)
	const test = `ask() { psql -qAt -h shop_db -U app -c "$1"; }; until [ -e /out/go ]; do ask "SELECT pg_sleep(0.2)" >/dev/null; done; ask "SELECT 'wrong', max(n) FROM runs"`
	call("write_file", harness.Arguments{"path": "/out/test.sh", "content": test})
	call("edit_file", harness.Arguments{"path": "/out/test.sh", "old": "wrong", "new": "right"})
	long := agent.Want(t, "run_command", in("copy", harness.Arguments{"service": "worker", "command": "sh /out/test.sh", "wait_seconds": 1}), `"handle"`)
	call("run_command", harness.Arguments{"command": ": >/out/go", "wait_seconds": 600}, `"exit_code":0`)
	results = append(results, agent.Want(t, "read_output", harness.Arguments{"handle": long["handle"], "wait_seconds": 600}, `"output":"right|1\n"`, `"exit_code":0`))
	agent.Want(t, "read_logs", in("copy", harness.Arguments{"service": "db"}), "ready to accept connections")
	agent.Want(t, "delete_environment", in("copy", harness.Arguments{}), `"phase":"Delet`)
	suite.WantGone(t, harness.Environment("hosted", "copy"))
	return results
}
