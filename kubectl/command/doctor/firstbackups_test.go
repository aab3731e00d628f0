package doctor

import (
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/internal/client"
	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

func TestDoctorNamesTheTenantsThatStartToBeBackedUp(t *testing.T) {
	const size = "status: {namespace: x, caps: {cpu: 1, memory: 1Gi, storage: 2Gi}}"
	server := httptest.NewServer(answers{
		"/apis/backup.steading.dev/v1alpha1/clusterproviderconfigs/default": "spec: {destination: {bucket: backups}}",
		"/apis/steading.dev/v1alpha1/namespaces/steading-system/tenants": `items:
- {metadata: {name: plain}}
- {metadata: {name: paused}, spec: {backup: {keepDeleted: 7d}}}
- {metadata: {name: started}}
- {metadata: {name: own}, spec: {backup: {schedule: '@daily'}}}
- {metadata: {name: without}, spec: {backup: {schedule: none}}}`,
		"/apis/steading.dev/v1alpha1/environments": `items:
- {metadata: {namespace: tenant-plain}, ` + size + `}
- {metadata: {namespace: tenant-plain, annotations: {steading.dev/pull-request: x}}, ` + size + `}
- {metadata: {namespace: tenant-paused}, ` + size + `}
- {metadata: {namespace: tenant-own}, ` + size + `}`,
		"/apis/backup.steading.dev/v1alpha1/tenantexports": `items:
- {metadata: {namespace: tenant-paused}, status: {environments: [{scheduled: true, obsolescence: {}}]}}
- {metadata: {namespace: tenant-started}, status: {environments: [{scheduled: true, obsolescence: {defaultsApply: true}}]}}`,
	})
	defer server.Close()
	got := cluster{Caller: client.For(&rest.Config{Host: server.URL}, "")}.checkBackedUp(t.Context())
	if want := "the environments of plain, paused start to be backed up each night. Their volumes hold at most 4"; !strings.Contains(got.text, want) {
		t.Errorf("got %q, want %q", got.text, want)
	}
}

func TestFirstBackupsAreComparedWithTheFreeSpace(t *testing.T) {
	for free, want := range map[int64]string{100: "has room", 99: "has only"} {
		store := &bundles.Store{}
		store.Free = free
		text, fits := FirstBackups{Tenants: []string{"acme"}, Storage: 100}.Describe(store)
		if !strings.Contains(text, want) || fits != (free == 100) {
			t.Errorf("with %d bytes free: %q, fits: %t", free, text, fits)
		}
	}
}
