package kubectl_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/kubectl"
	"github.com/steading-dev/steading/kubectl/internal/plugintest"
)

// An outcome is what happens to a command's write of a claim that git manages.
type outcome string

const (
	rejected outcome = "rejected"
	warned   outcome = "written with a warning"
	written  outcome = "written"
)

// claimWrites lists the commands that change or delete an existing claim. The key is a command line, which runs against [gitServer].
var claimWrites = map[string]outcome{
	"stop shop --wait=false":                 rejected,
	"stop shop --wait=false --force":         warned,
	"stop shop web --wait=false":             written,
	"stop stateless --wait=false":            written,
	"start stopped --wait=false":             rejected,
	"start shop --for 1h --wait=false":       written,
	"restart shop --wait=false":              warned,
	"restart stateless --wait=false":         written,
	"rm --stop shop web --wait=false":        written,
	"down shop --wait=false":                 rejected,
	"down shop --wait=false --force":         warned,
	"up shop --wait=false":                   rejected,
	"up shop --wait=false --force":           warned,
	"update shop --wait=false":               written,
	"share shop --with ben --end":            warned,
	"share shop --with ben --copy":           warned,
	"share stateless --with cy":              written,
	"hand-over shop --to cy":                 rejected,
	"hand-over shop --to cy --force":         written,
	"delete shop --wait=false":               rejected,
	"delete shop --wait=false --skip-backup": rejected,
	"delete shop --wait=false --force":       written,
	"purge shop old":                         written,
	"invite ben --revoke":                    warned,

	"network shop --allow-host api.models.test --wait=false": written,
}

// otherCommands lists the remaining commands, by the reason why claimWrites has no line for them.
var otherCommands = map[string]string{
	"write no existing claim": `backup backups bundles clone completion config config-ssh create credential doctor download login logout logs options
		manifest plan ps report restore seal secret status token usage version whoami why`,
	// These commands need a running container, a forge or a second cluster before they write. Their writes pass through the same guard.
	"wake an environment with an annotation":           "attach code connect cp exec open run ssh",
	"update a Context from another cluster":            "context",
	"print the steps to take in git instead":           "move",
	"kill a runner with an annotation":                 "runners",
	"write with the code of stop, up or delete":        "build mcp preview sync ui wait",
	"reject a platform that was not installed by them": "install uninstall",
}

func TestEveryCommandIsClassifiedForGitOps(t *testing.T) {
	var known []string
	for line := range claimWrites {
		known = append(known, strings.Fields(line)[0])
	}
	for _, commands := range otherCommands {
		known = append(known, strings.Fields(commands)...)
	}
	for _, cmd := range kubectl.Command("test").Commands() {
		if !cmd.Hidden && !slices.Contains(known, cmd.Name()) {
			t.Errorf("add the command %s to claimWrites if it changes or deletes an existing claim, and otherwise to otherCommands", cmd.Name())
		}
	}
}

func TestWritesToClaimsFromGitAreRejectedOrWarnedAbout(t *testing.T) {
	for line, underGit := range claimWrites {
		for _, tool := range []gitops.Tool{gitops.ArgoCD, gitops.Flux, gitops.None} {
			want := underGit
			if tool == gitops.None {
				want = written
			}
			s := &gitServer{tool: tool}
			output, code := s.run(t, line)
			got := map[[3]bool]outcome{{false, false, true}: rejected, {true, true, true}: warned, {true, true, false}: written}[[3]bool{
				code == 0, len(s.writes) > 0, tool != gitops.None && strings.Contains(output, string(tool)),
			}]
			if got != want {
				t.Errorf("%q under %q: want %s, but it exits with %d, writes %v and prints:\n%s", line, tool, want, code, s.writes, output)
			}
			// Flux keeps only the fields of a manager whose name does not start with kubectl.
			mustBeKept := tool == gitops.ArgoCD || tool == gitops.Flux && want == written
			for _, write := range s.writes {
				if strings.HasPrefix(write, http.MethodPatch) && strings.HasSuffix(write, " steading-plugin") != mustBeKept {
					t.Errorf("%q under %q has the wrong field manager: %s", line, tool, write)
				}
			}
		}
	}
}

func TestWarningNamesTheChangeToCommit(t *testing.T) {
	output, _ := (&gitServer{tool: gitops.Flux}).run(t, "share shop --with ben --copy")
	if want := `set spec.sharedWith to [{"kind":"User","may":"Copy","name":"ben"}]`; !strings.Contains(output, want) {
		t.Errorf("want %q in:\n%s", want, output)
	}
}

// A gitServer is a fake API server with a Tenant and three environments that a tool has applied. Argo CD uses client-side apply, and Flux
// uses server-side apply. The server records the writes to claims, but does not apply them.
type gitServer struct {
	tool gitops.Tool
	// schedule is the environments' status.schedule as JSON, or empty.
	schedule string

	mu     sync.Mutex
	writes []string
}

func (s *gitServer) run(t *testing.T, line string) (output string, code int) {
	t.Helper()
	plugintest.InFolderWith(t, map[string]string{"compose.yaml": "{name: shop, services: {web: {image: 'web:2'}}}"})
	server := httptest.NewServer(s)
	defer server.Close()
	return plugintest.Execute(t.Context(), t, line+" -n tenant-acme --server "+server.URL)
}

// claim returns a stored claim. spec and status are its fields, manifest is what git sets, and owned is the same in the format of
// managedFields.
func (s *gitServer) claim(namespace, name, spec, status, manifest, owned string) json.RawMessage {
	annotations, more := `"steading.dev/project": "shop"`, ""
	switch s.tool {
	case gitops.ArgoCD:
		annotations += fmt.Sprintf(`, %q: "app", "kubectl.kubernetes.io/last-applied-configuration": %q`, gitops.ArgoCDTrackingID, manifest)
	case gitops.Flux:
		more = fmt.Sprintf(`, "labels": {%q: "apps"}, "managedFields": [{"manager": "kustomize-controller", "operation": "Apply", "fieldsV1": %s}]`,
			gitops.FluxKustomization, owned)
	case gitops.None:
	}
	return fmt.Appendf(nil, `{"metadata": {"namespace": %q, "name": %q, "uid": "1", "annotations": {%s}%s}, "spec": {%s}, "status": {%s}}`,
		namespace, name, annotations, more, spec, status)
}

func (s *gitServer) claims() map[string]json.RawMessage {
	const (
		ben      = `{"kind": "User", "name": "ben", "may": "Work"}`
		ownedBen = `{"k:{\"kind\":\"User\",\"name\":\"ben\"}": {".": {}, "f:kind": {}, "f:name": {}, "f:may": {}}}`
		services = `"type": "runtime", "services": [{"name": "web", "image": "web:1", "update": {}}]`
		ownedWeb = `"f:services": {"k:{\"name\":\"web\"}": {".": {}, "f:name": {}, "f:image": {}}}`
		shop     = services + `, "state": "Running", "sharedWith": [` + ben + `]`
		members  = `"members": [{"kind": "User", "name": "login:ben"}]`
	)
	status := `"phase": "Running", "power": "Running", "conditions": [{"type": "Observed", "status": "True", "reason": "Current"}]`
	if s.schedule != "" {
		status += `, "schedule": ` + s.schedule
	}
	if len(s.writes) == 0 {
		status += `, "keptVolumes": [{"name": "old", "uid": "2"}]`
	}
	return map[string]json.RawMessage{
		"environments/shop": s.claim("tenant-acme", "shop", shop, status,
			`{"metadata": {"annotations": {"steading.dev/restart": "1"}}, "spec": {`+shop+`}}`,
			`{"f:metadata": {"f:annotations": {"f:steading.dev/restart": {}}}, "f:spec": {"f:state": {}, "f:sharedWith": `+ownedBen+`, `+ownedWeb+`}}`),
		"environments/stateless": s.claim("tenant-acme", "stateless", services+`, "state": "Running"`, status, `{"spec": {`+services+`}}`, `{"f:spec": {`+ownedWeb+`}}`),
		"environments/stopped": s.claim("tenant-acme", "stopped", services+`, "state": "Stopped"`, status,
			`{"spec": {"state": "Stopped"}}`, `{"f:spec": {"f:state": {}}}`),
		"tenants/acme": s.claim("steading-system", "acme", members, "", `{"spec": {`+members+`}}`, `{"f:spec": {"f:members": {}}}`),
	}
}

func (s *gitServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Query().Has("watch") {
		<-r.Context().Done()
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	_, _ = io.Copy(io.Discard, r.Body)
	last := path.Base(r.URL.Path)
	object, isClaim := s.claims()[path.Base(path.Dir(r.URL.Path))+"/"+last]
	switch {
	case strings.HasPrefix(last, "selfsubject"):
		object = json.RawMessage(`{"status": {"allowed": true, "userInfo": {"username": "ada"}}}`)
	case isClaim && r.Method != http.MethodGet && !r.URL.Query().Has("dryRun"):
		s.writes = append(s.writes, r.Method+" "+last+" "+r.URL.Query().Get("fieldManager"))
	case !isClaim:
		var items []string
		selected := strings.TrimPrefix(r.URL.Query().Get("fieldSelector"), "metadata.name=")
		for key, claim := range s.claims() {
			if path.Dir(key) == last && (selected == "" || selected == path.Base(key)) {
				items = append(items, string(claim))
			}
		}
		object = json.RawMessage(`{"items": [` + strings.Join(items, ",") + `]}`)
	}
	_, _ = w.Write(object)
}
