package invite

import (
	"bytes"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mattn/go-shellwords"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/internal/client"
)

// An operator runs invite against an API server with the Tenants acme and globex.
type operator struct {
	*testing.T
	url      string
	tenants  map[string]*steading.Tenant
	accounts map[string]*v1alpha1.Account
	// frozen is the name of a Tenant whose updates the fake API server rejects.
	frozen string
}

func newOperator(t *testing.T) *operator {
	t.Helper()
	o := &operator{T: t, tenants: map[string]*steading.Tenant{}, accounts: map[string]*v1alpha1.Account{}}
	for _, name := range []string{"acme", "globex"} {
		o.tenants[name] = &steading.Tenant{ObjectMeta: metav1.ObjectMeta{Name: name}}
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		answer := o.serve(r.Method, strings.TrimSuffix(r.URL.Path, "/status"), body)
		if answer == nil {
			w.WriteHeader(http.StatusForbidden)
		}
		if err := json.NewEncoder(w).Encode(answer); err != nil {
			t.Error(err)
		}
	}))
	t.Cleanup(server.Close)
	o.url = server.URL
	return o
}

func (o *operator) serve(method, at string, body []byte) any {
	name, resource := path.Base(at), path.Base(path.Dir(at))
	switch {
	case name == "selfsubjectaccessreviews":
		return map[string]any{"status": map[string]bool{"allowed": true}}
	case resource == "clusterproviderconfigs":
		return map[string]any{"spec": map[string]any{"gate": map[string]string{"loginURL": o.url}}}
	case name == "tenants":
		return map[string]any{"items": []*steading.Tenant{o.tenants["acme"], o.tenants["globex"]}}
	case resource == "tenants" && method == http.MethodGet:
		return o.tenants[name]
	case resource == "tenants" && name != o.frozen && json.Unmarshal(body, o.tenants[name]) == nil:
		return o.tenants[name]
	case name == "accounts" && method == http.MethodGet:
		return map[string]any{"items": slices.Collect(maps.Values(o.accounts))}
	case resource == "accounts" && method == http.MethodGet:
		return o.accounts[name]
	case resource == "accounts" && method == http.MethodDelete:
		delete(o.accounts, name)
		return struct{}{}
	}
	a := &v1alpha1.Account{}
	if !strings.Contains(at, "/accounts") || json.Unmarshal(body, a) != nil {
		return nil
	}
	o.accounts[a.Name] = a
	return a
}

// want runs a command line, and expects a phrase in its output or its error.
func (o *operator) want(line string, succeeds bool, phrase string) {
	o.Helper()
	var out bytes.Buffer
	cmd := Command(client.For(&rest.Config{Host: o.url}, ""))
	args, err := shellwords.Parse(line)
	if err != nil {
		o.Fatal(err)
	}
	cmd.SetArgs(args)
	cmd.SetOut(&out)
	cmd.SetErr(&out)
	cmd.SilenceUsage = true
	if err := cmd.ExecuteContext(o.Context()); (err == nil) != succeeds || !strings.Contains(strings.Join(strings.Fields(out.String()), " "), phrase) {
		o.Errorf("invite %s: %v, want %q in:\n%s", line, err, phrase, &out)
	}
}

func (o *operator) account(name string) *v1alpha1.Account {
	return o.accounts[names.Account(names.AccountUser(name))]
}

func TestCIInvitationIsLimitedToOneTenant(t *testing.T) {
	o := newOperator(t)
	o.want("previews --tenant acme --ci", true, "member of acme.")
	first := o.account("previews").Spec.Invitation.Digest
	o.want("previews --tenant globex --ci", false, "such as globex-previews")
	o.want("previews --tenant globex --ci --replace", false, "--multi-tenant")
	if len(o.tenants["globex"].Spec.Members) > 0 || o.account("previews").Spec.Invitation.Digest != first {
		t.Error("a refused invitation has changed something")
	}
	o.want("previews --tenant globex --ci --multi-tenant", true, "member of acme, member of globex")
	o.want("ada --tenant acme --role owner", true, "owner of acme")
	o.want("ada --tenant globex --ci --multi-tenant", false, "is an owner of acme, and CI must not be an owner")
	o.want("ada --tenant globex --multi-tenant", false, "only to CI")
}

func TestTheCommandInTheExpiryWarningRenewsTheInvitation(t *testing.T) {
	for name, tenants := range map[string][]string{"previews": {"globex"}, "shared": {"acme", "globex"}, "o'neil;$(ci)": {"acme"}} {
		o := newOperator(t)
		warnings := func(after time.Duration) []string {
			return ExpiryWarnings([]v1alpha1.Account{*o.account(name)}, []steading.Tenant{*o.tenants["acme"], *o.tenants["globex"]}, time.Now().Add(after))
		}
		for _, tenant := range tenants {
			o.want(`"`+name+`" --ci --multi-tenant --expire-after 3d --tenant `+tenant, true, "Invited")
		}
		o.account(name).Status.AcceptedAt = new(metav1.Now())
		if got := warnings(4 * 24 * time.Hour); len(got) != 1 || !strings.Contains(got[0], " expired at ") {
			t.Errorf("after the expiry, the warnings are %q", got)
		}
		_, arguments, _ := strings.Cut(strings.Join(warnings(0), ""), "kubectl steading invite ")
		o.want(arguments, true, "Store this link as the CI secret")
		if got := warnings(300 * 24 * time.Hour); len(got) > 0 || len(o.accounts) != 1 {
			t.Errorf("after invite %s, there are %d Accounts and the warnings %q", arguments, len(o.accounts), got)
		}
	}
}

func TestANameThatDiffersOnlyInCaseIsRefused(t *testing.T) {
	o := newOperator(t)
	o.want("ada@example.com --tenant acme", true, "Invited")
	o.want("Ada@example.com --tenant globex", false, "existing name login:ada@example.com")
	o.want("Ada@example.com --revoke", false, "login:ada@example.com exists")
	clear(o.accounts)
	o.want("Ada@example.com --tenant acme", false, "existing name login:ada@example.com")
	o.want("ada@example.com --tenant acme", true, "Invited")
}

func TestRevokeWorksWithoutAnAccountAndCanBeRepeated(t *testing.T) {
	o := newOperator(t)
	o.want("ada --tenant acme --role owner", true, "Invited")
	clear(o.accounts)
	o.want("--list", true, "login:ada no Account owner of acme")
	o.want("ada --revoke", true, "Removed login:ada from the Tenant acme")
	o.want("ada --revoke", true, "nothing to revoke")
}

func TestANameThatKeepsARoleStaysReserved(t *testing.T) {
	o := newOperator(t)
	o.want("ada --tenant acme", true, "Invited")
	o.frozen = "acme"
	o.want("ada --revoke", false, "stays reserved")
	if a := o.account("ada"); a == nil || !credentialcheck.IsVoid(a) {
		t.Fatalf("the Account is %+v", a)
	}
	o.want("--list", true, "reserved, needs a new invitation member of acme")
	o.frozen = ""
	o.want("ada --revoke", true, "Removed login:ada")
	o.want("--list", true, "Nobody is invited")
}

func TestSessionsAreListedAndRevoked(t *testing.T) {
	o := newOperator(t)
	o.want("ada --tenant acme", true, "Invited")
	status := &o.account("ada").Status
	status.AcceptedAt = new(metav1.Now())
	credentialcheck.Add(status, v1alpha1.AccountSession{ID: "LAPTOP", Type: v1alpha1.SessionTerminal}, time.Now())
	credentialcheck.Add(status, v1alpha1.AccountSession{ID: "PHONE", Type: v1alpha1.SessionBrowser}, time.Now())
	before := credentialcheck.AccountID(o.account("ada"))
	o.want("--list", true, "member of acme 2")
	o.want("ada --list", true, "LAPTOP Terminal")
	o.want("ada --sign-out --session TABLET", false, `no session "TABLET"`)
	o.want("ada --sign-out --session=", false, "--session is empty")
	o.want("ada --session LAPTOP", false, "add --sign-out")
	o.want("--sign-out", false, "specify one user name")
	o.want("ben --sign-out", false, "has no Account")
	o.want("ada --sign-out --session LAPTOP", true, "Revoked the session")
	if a := o.account("ada"); credentialcheck.Accepts(a, "LAPTOP", time.Now()) || !credentialcheck.Accepts(a, "PHONE", time.Now()) || !credentialcheck.Accepts(a, before, time.Now()) {
		t.Errorf("the status is %+v", a.Status)
	}
	o.want("--sign-out --all", true, "login:ada needs a new link")
	if a := o.account("ada"); credentialcheck.Accepts(a, "PHONE", time.Now()) || credentialcheck.Accepts(a, before, time.Now()) {
		t.Errorf("the status is %+v", a.Status)
	}
	o.want("ada --replace", true, "The user's earlier invitation was revoked")
}
