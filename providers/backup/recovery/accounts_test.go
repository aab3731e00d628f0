package recovery

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
)

const withAccounts = `
- {apiVersion: steading.dev/v1alpha1, kind: Tenant, metadata: {name: acme, namespace: steading-system}}
- apiVersion: runtime.steading.dev/v1alpha1
  kind: Account
  metadata: {name: a, uid: credential-uid}
  spec: {user: "login:ci", invitation: {digest: credential-digest-0000, expiresAt: "2100-01-01T00:00:00Z", ci: true}}
  status: {sessions: [{id: credential-session, type: Terminal}]}
- apiVersion: runtime.steading.dev/v1alpha1
  kind: Account
  metadata: {name: b}
  spec: {user: "login:jane", provider: {issuer: "https://id.example.com", subject: "1"}}
- {apiVersion: v1, kind: Secret, metadata: {name: steading-ticket-key, namespace: steading-system}, stringData: {key: credential}}
- {apiVersion: v1, kind: Secret, metadata: {name: steading-session-key, namespace: steading-system}, stringData: {key: credential}}`

func TestAKitReservesNamesAndHasNoCredentials(t *testing.T) {
	kit := must(throughAFile(must(Collect(t.Context(), cluster(withAccounts), AsAdministrator))))
	if text := string(must(json.Marshal(kit))); strings.Contains(text, "credential") {
		t.Errorf("the kit has a credential: %s", text)
	}
	kit.Items = append(kit.Items, parse(withAccounts)[3]) // A kit of v0.5.0 has the ticket key.
	kit = must(throughAFile(kit))
	var said []string
	r := Recovery{Client: cluster("[]"), Say: func(line string) { said = append(said, line) }}
	must(0, r.Run(t.Context(), kit))
	want := []string{"Account of login:ci: created; needs a new invitation", "Account of login:jane: created", "Tenant steading-system/acme: created"}
	if diff := cmp.Diff(want, said); diff != "" {
		t.Error(diff)
	}
	recovered := func(user string) (a *v1alpha1.Account) {
		a = &v1alpha1.Account{}
		must(0, runtime.DefaultUnstructuredConverter.FromUnstructured(must(r.Client.Get(t.Context(), accountKind, "", names.Account(user))).Object, a))
		return a
	}
	if ci, jane := recovered("login:ci"), recovered("login:jane"); !credentialcheck.IsVoid(ci) || jane.Spec.Provider.Subject != "1" {
		t.Errorf("the Accounts are %+v and %+v", ci.Spec, jane.Spec)
	}
	if jane := recovered("login:jane"); len(credentialcheck.Sessions(jane, time.Now())) > 0 || credentialcheck.Accepts(jane, "", time.Now()) {
		t.Errorf("a recovered Account accepts old credentials: %+v", jane.Status)
	}
}
