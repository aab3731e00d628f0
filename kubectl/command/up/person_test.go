package up_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"sync"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/kubectl/internal/plugintest"
)

// A team is a fake API server with environments of the project shop. The caller is ada. The server records writes, but does not apply them.
type team struct {
	member       bool
	environments []*steading.Environment

	mu     sync.Mutex
	writes []string
}

func stackOf(person, name string, edits ...func(*steading.Environment)) *steading.Environment {
	e := &steading.Environment{Spec: steading.EnvironmentSpec{Type: steading.TypeRuntime, People: steading.People{Person: person}}}
	e.Namespace = "tenant-acme"
	e.Name = name
	e.UID = "1"
	e.Annotations = map[string]string{names.AnnotationProject: "shop", names.AnnotationUpBy: "bob"}
	for _, edit := range edits {
		edit(e)
	}
	return e
}

func (p *team) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	var answer any = struct{}{}
	switch last := path.Base(r.URL.Path); {
	case strings.HasPrefix(last, "selfsubject"):
		allowed := !p.member || !strings.Contains(string(body), "deletecollection")
		answer = json.RawMessage(fmt.Sprintf(`{"status": {"allowed": %t, "userInfo": {"username": "ada"}}}`, allowed))
	case r.Method != http.MethodGet:
		p.mu.Lock()
		defer p.mu.Unlock()
		p.writes = append(p.writes, r.Method+" "+path.Base(path.Dir(r.URL.Path))+"/"+last+" "+string(body))
	case p.member && path.Base(path.Dir(r.URL.Path)) == "secrets":
		w.WriteHeader(http.StatusForbidden)
	case last == "environments":
		answer = map[string][]*steading.Environment{"items": p.environments}
	case path.Base(path.Dir(r.URL.Path)) == "environments":
		answer = nil
		for _, e := range p.environments {
			if e.Name == last {
				answer = e
			}
		}
	}
	if answer == nil {
		http.NotFound(w, r)
		return
	}
	_ = json.NewEncoder(w).Encode(answer) //nolint:errchkjson // If the write fails, the command under test fails.
}

// run returns the command's output, and its writes to the API server.
func (p *team) run(t *testing.T, line string) (output, writes string) {
	t.Helper()
	plugintest.InFolderWith(t, map[string]string{"compose.yaml": "{name: shop, services: {web: {image: web, environment: {API_KEY: hush}}}}"})
	server := httptest.NewServer(p)
	output, _ = plugintest.Execute(t.Context(), t, line+" -n tenant-acme --server "+server.URL)
	server.Close()
	writes = strings.Join(p.writes, "\n")
	p.writes = nil
	return output, writes
}

func TestUpPutsNoSecretIntoAnotherUsersEnvironment(t *testing.T) {
	invited := func(e *steading.Environment) {
		e.Spec.SharedWith = []steading.Colleague{{Kind: "User", Name: "ada", May: steading.MayWork}}
	}
	p := &team{environments: []*steading.Environment{stackOf("bob", "shop-pr-8", invited)}}
	for _, line := range []string{"up shop-pr-8 --wait=false", "up shop-pr-8 --secret-only"} {
		if out, writes := p.run(t, line); !strings.Contains(out, "belongs to bob, who could then read") || writes != "" {
			t.Errorf("%s prints %s and writes %s", line, out, writes)
		}
	}
	if out, writes := p.run(t, "up shop-pr-8 --secret-only --force"); !strings.Contains(writes, "shop-pr-8.compose") {
		t.Errorf("with --force it prints %s and writes %s", out, writes)
	}
}

func TestASecretForAClaimInGitRecordsWhenItWasWritten(t *testing.T) {
	for _, member := range []bool{false, true} {
		if out, writes := (&team{member: member}).run(t, "up --secret-only"); !strings.Contains(writes, names.AnnotationWrittenAt) {
			t.Errorf("member %t: it prints %s and writes %s", member, out, writes)
		}
	}
}

func TestAMemberFindsTheStackThatWasHandedOver(t *testing.T) {
	p := &team{member: true, environments: []*steading.Environment{stackOf("ada", "shop-bob-1f3c"), stackOf("cy", "shop-cy-77aa")}}
	if out, writes := p.run(t, "up --secret-only"); !strings.Contains(writes, "shop-bob-1f3c.compose") {
		t.Errorf("it prints %s and writes %s", out, writes)
	}
	p.environments[1].Spec.Person = "ada"
	if out, writes := p.run(t, "up --wait=false"); !strings.Contains(out, "name one of acme/shop-bob-1f3c, acme/shop-cy-77aa") || writes != "" {
		t.Errorf("with two it prints %s and writes %s", out, writes)
	}
}

func TestAMembersPrintedManifestNamesThatMember(t *testing.T) {
	for _, member := range []bool{true, false} {
		out, writes := (&team{member: member}).run(t, "create web --image nginx --dry-run=client -o yaml")
		if strings.Contains(out, "person: ada") != member || !strings.Contains(out, "image: nginx") || writes != "" {
			t.Errorf("member %t: it prints %s and writes %s", member, out, writes)
		}
	}
}

func TestHandOverRejectsAClaimFromGitUnlessForced(t *testing.T) {
	p := &team{environments: []*steading.Environment{stackOf("", "shop", func(e *steading.Environment) { e.Annotations[gitops.ArgoCDTrackingID] = "a" })}}
	if out, writes := p.run(t, "hand-over shop --to cy"); !strings.Contains(out, "set spec.person in git") || writes != "" {
		t.Errorf("it prints %s and writes %s", out, writes)
	}
	if out, writes := p.run(t, "hand-over shop --to cy --force"); !strings.Contains(writes, `"person":"cy"`) {
		t.Errorf("with --force it prints %s and writes %s", out, writes)
	}
}

func TestDownKeepsTheSecretForTheLastBackup(t *testing.T) {
	p := &team{environments: []*steading.Environment{stackOf("ada", "shop", func(e *steading.Environment) { e.Status.KeepDeleted = "30d" })}}
	out, writes := p.run(t, "down --volumes --wait=false")
	if !strings.Contains(out, "kubectl steading clone acme/shop shop") || !strings.HasPrefix(writes, "DELETE environments/shop") || strings.Contains(writes, "secrets") {
		t.Errorf("it prints %s and writes %s", out, writes)
	}
	out, writes = p.run(t, "down --volumes --wait=false --skip-backup")
	if first, _, _ := strings.Cut(writes, "preconditions"); strings.Contains(out, "clone") || !strings.Contains(first, names.AnnotationSkipFinalExport) || !strings.Contains(writes, "DELETE secrets") {
		t.Errorf("with --skip-backup it prints %s and writes %s", out, writes)
	}
	p.environments[0].Annotations[names.AnnotationProtected] = "true"
	if out, writes := p.run(t, "down --volumes --skip-backup --force"); !strings.Contains(out, "cannot delete acme/shop: it is protected") || writes != "" {
		t.Errorf("protected, it prints %s and writes %s", out, writes)
	}
}
