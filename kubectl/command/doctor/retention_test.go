package doctor

import (
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

func TestRetentionSuggestsTheFieldAndListsLeftovers(t *testing.T) {
	const (
		without    = "{metadata: {name: acme}, spec: {backup: {}}}"
		with       = "{metadata: {name: acme}, spec: {backup: {keepObsolete: 30d}}}"
		recovered  = "{metadata: {name: acme, annotations: {steading.dev/adopt-from: earlier}}, spec: {backup: {keepObsolete: 30d}}}"
		dev        = "{metadata: {namespace: tenant-acme, name: dev, uid: live}}"
		unresolved = "{metadata: {namespace: tenant-acme, name: dev, uid: live}, status: {conditions: [{type: DataKept, status: 'False', reason: RestoreUnfinished}]}}"
		scheduled  = "name: dev, bundle: old, scheduled: true, uid: deleted, startedAt: '2020-01-01T00:00:00Z'"
		safety     = "name: dev, bundle: safety, safetyOf: restore, uid: live"
	)
	recent := "name: dev, bundle: recent, scheduled: true, uid: deleted, startedAt: '" + time.Now().UTC().Format(time.RFC3339) + "'"
	for name, tc := range map[string]struct {
		tenant, environment string
		backups             []string
		state               trace.State
		suffix              string
	}{
		"NoBackups":         {"{metadata: {name: acme}}", "", nil, trace.Off, "spec.backup"},
		"FieldIsMissing":    {without, "", nil, trace.Waiting, `kubectl patch tenant acme -n steading-system --type merge -p '{"spec":{"backup":{"keepObsolete":"30d"}}}'`},
		"Leftovers":         {with, dev, []string{scheduled, safety}, trace.Waiting, "run kubectl steading bundles delete old safety"},
		"InUse":             {with, dev, []string{"name: dev, bundle: a, scheduled: true, uid: live", "name: gone, bundle: requested"}, trace.Good, ""},
		"EndsByItself":      {with, "", []string{scheduled + ", obsolescence: {period: 30d}"}, trace.Good, ""},
		"BaseOfALastBackup": {with, "", []string{scheduled, "name: dev, bundle: last, stores: [{base: old}]"}, trace.Good, ""},
		"UnresolvedRestore": {with, unresolved, []string{scheduled, safety}, trace.Good, ""},
		"Recovered":         {recovered, "", []string{scheduled, recent}, trace.Waiting, "no other platform uses them, and you no longer need them, run kubectl steading bundles delete old"},
	} {
		var exports []string
		for _, b := range tc.backups {
			exports = append(exports, "{metadata: {namespace: tenant-acme}, status: {environments: [{phase: Complete, "+b+"}]}}")
		}
		server := httptest.NewServer(answers{
			"/apis/steading.dev/v1alpha1/namespaces/steading-system/tenants": "items: [" + tc.tenant + "]",
			"/apis/steading.dev/v1alpha1/environments":                       "items: [" + tc.environment + "]",
			"/apis/backup.steading.dev/v1alpha1/tenantexports":               "items: [" + strings.Join(exports, ", ") + "]",
		})
		got := cluster{Caller: client.For(&rest.Config{Host: server.URL}, "")}.checkRetention(t.Context())
		server.Close()
		if got.state != tc.state || !strings.HasSuffix(got.text, tc.suffix) {
			t.Errorf("%s: got %+v, want %s that ends in %q", name, got, tc.state, tc.suffix)
		}
	}
}
