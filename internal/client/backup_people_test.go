package client

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/rest"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestADeletedEnvironmentReturnsToItsUsers(t *testing.T) {
	const (
		shared  = "person: mia, sharedWith: [{kind: User, name: vic, may: Open}, {kind: User, name: gone, may: Work}, {kind: Group, name: qa, may: Open}]"
		revoked = "person: mia"
	)
	stay := []steading.Colleague{{Kind: "User", Name: "vic", May: steading.MayOpen}, {Kind: "Group", Name: "qa", May: steading.MayOpen}}
	for name, tc := range map[string]struct {
		restored, newest, as string
		want                 steading.People
		note                 string
	}{
		"users with a role":       {shared, shared, "dev", steading.People{Person: "mia", SharedWith: stay}, "no role in the tenant: gone."},
		"another name":            {shared, shared, "copy", steading.People{}, ""},
		"access revoked later":    {shared, revoked, "dev", steading.People{Person: "mia"}, ""},
		"the user has left":       {"person: gone", "person: gone", "dev", steading.People{}, "hand-over acme/dev"},
		"transferred to somebody": {"person: mia", "person: max", "dev", steading.People{}, "and later to max"},
	} {
		t.Run(name, func(t *testing.T) {
			with := func(people string) func(*backupv1.EnvironmentExport) {
				return func(e *backupv1.EnvironmentExport) { e.Claim = "spec: {type: runtime, " + people + "}" }
			}
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				var response any = backupv1.TenantExportList{Items: []backupv1.TenantExport{export("old", 2, with(tc.restored)), export("new", 1, with(tc.newest))}}
				if strings.HasSuffix(r.URL.Path, "/tenants/acme") {
					response = steading.Tenant{Spec: steading.TenantSpec{
						Members: []steading.Subject{{Kind: "User", Name: "mia"}, {Kind: "User", Name: "max"}}, Viewers: []steading.Subject{{Kind: "User", Name: "vic"}},
					}}
				}
				if err := json.NewEncoder(w).Encode(response); err != nil {
					t.Error(err)
				}
			}))
			t.Cleanup(server.Close)
			deleted, notes := dev.DeepCopy(), &strings.Builder{}
			deleted.UID = ""
			clone, err := For(&rest.Config{Host: server.URL}, dev.Namespace).Clone(t.Context(), deleted, tc.as, CloneOptions{Export: "old", Progress: notes})
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want, clone.Environment.Spec.People); diff != "" {
				t.Errorf("-want, +got:\n%s", diff)
			}
			if !strings.Contains(notes.String(), tc.note) || (notes.Len() == 0) != (tc.note == "") {
				t.Errorf("the notes are %q, want %q", notes, tc.note)
			}
		})
	}
}
