// Package inheritance_test checks the network and the access of every kind of environment that Steading derives from another. It needs no platform.
package inheritance_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"strings"
	"sync/atomic"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	"k8s.io/client-go/rest"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/agentgrant"
	"github.com/steading-dev/steading/gate/mcp/tools"
	"github.com/steading-dev/steading/internal/allowlist"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl"
	"github.com/steading-dev/steading/kubectl/cli/specflags"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/up"
	"github.com/steading-dev/steading/kubectl/project/build"
	"github.com/steading-dev/steading/providers/backup/schedule"
)

const restricted = `{"isolated": true, "egress": {"presets": ["npm"], "hosts": [{"name": "api.test", "credential": {"secretKeyRef": {"name": "key"}}}]}}`

// current has the networks of the existing environments, and saved has those in the backup.
var (
	current = map[string]string{
		"dev": restricted, "tightened": restricted, "open": "null", "isolated": `{"isolated": true}`, "default": "null",
		"other": `{"isolated": true, "egress": {"presets": ["go", "npm"]}}`,
		"pr-1":  `{"isolated": true, "egress": {"mode": "Audit", "presets": ["go", "pypi"]}}`,
	}
	saved = map[string]string{"dev": restricted, "tightened": "null", "open": "null", "isolated": "null", "deleted": restricted}
)

func TestDerivedEnvironmentsInheritRestrictions(t *testing.T) {
	const hosts, withKey = "npm api.test", "npm api.test +key"
	for name, tc := range map[string]struct {
		derive derivation
		want   string
	}{
		"Clone":                     {plugin("clone acme/dev new --from nightly"), withKey},
		"CloneOfAnEarlierBackup":    {plugin("clone acme/tightened new --from nightly"), withKey},
		"CloneOfADeletedSource":     {plugin("clone acme/deleted new"), withKey},
		"DataFrom":                  {plugin("up acme/new --data-from dev"), hosts},
		"DataFromAnEarlierBackup":   {plugin("up acme/new --data-from tightened"), hosts},
		"DataFromADeletedSource":    {plugin("up acme/new --data-from deleted"), hosts},
		"DataFromAnIsolatedSource":  {plugin("up acme/new --data-from isolated"), "isolated"},
		"DataFromAnOpenSource":      {plugin("up acme/new --data-from open"), "open"},
		"DataFromWithHosts":         {plugin("up acme/new --data-from dev --allow-host go"), "go"},
		"DataFromWithoutIsolation":  {plugin("up acme/new --data-from dev --isolated=false"), "open"},
		"Plan":                      {plugin("plan acme/dev"), withKey},
		"Preview":                   {preview("new"), hosts},
		"ExistingPreview":           {preview("pr-1"), hosts},
		"ExistingPreviewWithHosts":  {preview("pr-1", "go"), "go"},
		"Agent":                     {agent("dev", ""), hosts},
		"AgentWithSeveralLent":      {agent("dev open other", ""), "npm"},
		"AgentWithAnOpenOneLent":    {agent("open", ""), "isolated"},
		"AgentFollowsTheDefault":    {agent("default", ""), "isolated"},
		"AgentWithDefaultAndList":   {agent("default other", ""), "go"},
		"AgentWithHosts":            {agent("dev", "", "go"), "go"},
		"AgentsClone":               {agent("dev", "dev"), withKey},
		"AgentsCloneOfAnOpenSource": {agent("dev open", "open"), hosts},
		"AgentsCloneWithHosts":      {agent("dev", "dev", "go"), "go"},
		"Builder":                   {computed(func(e *steading.Environment) *steading.Network { return build.NetworkFor(e.Spec.Network) }), hosts},
		"Rehearsal":                 {computed(func(e *steading.Environment) *steading.Network { return schedule.ScratchNetwork(e, nil) }), hosts},
	} {
		t.Run(name, func(t *testing.T) {
			api := newAPIServer(t)
			output := tc.derive(t, api)
			written := api.written.Load()
			if written == nil {
				t.Fatalf("no claim was written:\n%s", output)
			}
			if got := describe(written.Spec.Network); got != tc.want {
				t.Errorf("the network is %q, want %q", got, tc.want)
			}
		})
	}
}

func describe(n *steading.Network) string {
	switch {
	case n == nil || !n.Isolated:
		return "open"
	case n.Egress == nil:
		return "isolated"
	case n.Egress.Mode == steading.EgressAudit:
		return "audited"
	}
	words := allowlist.Entries(*n.Egress)
	for _, h := range n.Egress.Hosts {
		if h.Credential != nil {
			words = append(words, "+"+h.Credential.SecretKeyRef.Name)
		}
	}
	return strings.Join(words, " ")
}

// A derivation writes a claim, and returns its output.
type derivation func(*testing.T, *apiServer) string

func plugin(line string) derivation {
	return func(t *testing.T, api *apiServer) string {
		root, out := kubectl.Command("test"), &strings.Builder{}
		root.SetOut(out)
		root.SetErr(out)
		root.SetArgs(strings.Fields(line + " --server " + api.URL))
		kubectl.Run(t.Context(), root)
		return out.String()
	}
}

// preview runs up with the network settings of the preview command.
func preview(name string, hosts ...string) derivation {
	return func(t *testing.T, api *apiServer) string {
		o := up.Options{Flags: up.Flags{
			Name: "acme/" + name, DataFrom: "dev", Force: true, Settings: specflags.Settings{Isolated: true, ReplacesNetwork: true, Hosts: hosts},
		}}
		o.Caller = api.client()
		o.Streams = terminal.Streams{Out: io.Discard, Err: io.Discard}
		return fmt.Sprint(o.Run(t.Context()))
	}
}

// agent calls clone_environment, or create_environment if source is empty.
func agent(lent, source string, hosts ...string) derivation {
	return func(t *testing.T, api *apiServer) string {
		o := tools.Options{Template: agentgrant.DefaultTemplate(), MaxEnvironments: 1}
		must(t, allowlist.Add(o.Template.Network, hosts...))
		for name := range strings.FieldsSeq(lent) {
			o.Lent = append(o.Lent, client.Ref{Resource: client.Environments, Namespace: "tenant-acme", Name: name})
		}
		server := tools.New(api.client(), o)
		defer server.Close()
		near, far := sdk.NewInMemoryTransports()
		_, err := server.MCP().Connect(t.Context(), far, nil)
		must(t, err)
		session, err := sdk.NewClient(&sdk.Implementation{Name: "test"}, nil).Connect(t.Context(), near, nil)
		must(t, err)
		defer func() { _ = session.Close() }()
		call := &sdk.CallToolParams{Name: "create_environment", Arguments: map[string]string{"image": "x"}}
		if source != "" {
			call = &sdk.CallToolParams{Name: "clone_environment", Arguments: map[string]string{"environment": source}}
		}
		result, err := session.CallTool(t.Context(), call)
		must(t, err)
		return fmt.Sprint(result.Content[0])
	}
}

func computed(network func(source *steading.Environment) *steading.Network) derivation {
	return func(t *testing.T, api *apiServer) string {
		e := &steading.Environment{}
		must(t, json.Unmarshal(claim("dev", restricted), e))
		e.Spec.Network = network(e)
		api.written.Store(e)
		return ""
	}
}

// An apiServer serves the environments and one backup. It records and rejects the write of a claim, so that no caller waits for a rollout.
type apiServer struct {
	*httptest.Server
	written atomic.Pointer[steading.Environment]
	// requested is the last backup that a caller has created.
	requested atomic.Pointer[backupv1.TenantExport]
}

// newAPIServer also changes to a directory with a compose file.
func newAPIServer(t *testing.T) *apiServer {
	api := &apiServer{}
	api.Server = httptest.NewServer(api)
	t.Cleanup(api.Close)
	t.Chdir(t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	t.Setenv("KUBECONFIG", os.DevNull)
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	must(t, os.WriteFile("compose.yaml", fmt.Appendf(nil, "services: {web: {image: '%s/web'}}", api.Listener.Addr()), 0o600))
	return api
}

func (a *apiServer) client() *client.Client { return client.For(&rest.Config{Host: a.URL}, "") }

func (a *apiServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	name, selected := path.Base(r.URL.Path), strings.TrimPrefix(r.URL.Query().Get("fieldSelector"), "metadata.name=")
	switch reads := r.Method == http.MethodGet; {
	case r.URL.Query().Has("watch"):
		<-r.Context().Done()
	case name == "tenantexports" && reads:
		_, _ = fmt.Fprintf(w, `{"items": [%s]}`, a.backup(cmp.Or(selected, "nightly")))
	case strings.Contains(r.URL.Path, "/tenantexports"):
		if x := new(backupv1.TenantExport); json.Unmarshal(body, x) == nil {
			a.requested.Store(x)
		}
		_, _ = io.WriteString(w, a.backup("nightly"))
	case reads && current[name] != "":
		_, _ = w.Write(claim(name, current[name]))
	case reads && current[selected] != "":
		_, _ = fmt.Fprintf(w, `{"items": [%s]}`, claim(selected, current[selected]))
	case reads && name == "environments":
		_, _ = io.WriteString(w, "{}")
	case reads:
		w.WriteHeader(http.StatusNotFound)
	case r.URL.Query().Has("dryRun"), !strings.Contains(r.URL.Path, "/environments"):
		_, _ = w.Write(body)
	default:
		if r.Method == http.MethodPatch {
			body, _ = jsonpatch.MergePatch(claim(name, current[name]), body)
		}
		if e := new(steading.Environment); json.Unmarshal(body, e) == nil {
			a.written.Store(e)
		}
		w.WriteHeader(http.StatusBadRequest)
	}
}

func claim(name, network string) []byte {
	inEffect := "null"
	if name == "default" {
		inEffect = `{"presets": ["go"]}`
	}
	return fmt.Appendf(nil, `{"metadata": {"name": %q, "namespace": "tenant-acme", "uid": %[1]q},
		"spec": {"type": "runtime", "from": {"environment": "dev"}, "network": %s,
			"expose": {"services": ["web"], "access": "Public", "routes": [{"host": "web", "path": "/hooks", "access": "Public"}]}},
		"status": {"egress": %s}}`, name, network, inEffect)
}

func (a *apiServer) backup(export string) string {
	var all []string
	for name, network := range saved {
		if x := a.requested.Load(); x != nil && x.Spec.Environments[0] != name {
			continue
		}
		all = append(all, fmt.Sprintf(`{"name": %q, "phase": "Complete", "claim": %q}`, name, claim(name, network)))
	}
	return fmt.Sprintf(`{"metadata": {"name": %q, "namespace": "tenant-acme", "creationTimestamp": "2026-01-01T00:00:00Z"},
		"status": {"phase": "Complete", "environments": [%s]}}`, export, strings.Join(all, ","))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
