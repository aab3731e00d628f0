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

func TestRetentionListsLeftovers(t *testing.T) {
	const (
		without    = "{metadata: {name: acme}}"
		forever    = "{metadata: {name: acme}, spec: {backup: {keepObsolete: forever}}}"
		with       = "{metadata: {name: acme}, spec: {backup: {keepObsolete: 30d}}}"
		recovered  = "{metadata: {name: acme, annotations: {steading.dev/adopt-from: earlier}}, spec: {backup: {keepObsolete: 30d}}}"
		dev        = "{metadata: {namespace: tenant-acme, name: dev, uid: live}}"
		unresolved = "{metadata: {namespace: tenant-acme, name: dev, uid: live}, status: {conditions: [{type: DataKept, status: 'False', reason: RestoreUnfinished}]}}"
		cloned     = "{metadata: {namespace: tenant-acme, name: dev, uid: live}, status: {conditions: [{type: Restored, status: 'True', reason: Restored}]}}"
		renamed    = "{metadata: {namespace: tenant-acme, name: again, creationTimestamp: '2020-03-01T00:00:00Z'}, spec: {from: {environment: dev}}}"
		scheduled  = "name: dev, bundle: old, scheduled: true, uid: deleted, startedAt: '2020-01-01T00:00:00Z'"
		newer      = "name: dev, bundle: newer, scheduled: true, uid: deleted, startedAt: '2020-01-02T00:00:00Z'"
		safety     = "name: dev, bundle: safety, safetyOf: restore, uid: live"
		own        = "name: dev, bundle: own, scheduled: true, uid: live, startedAt: '2021-01-01T00:00:00Z'"
		longAgo    = "2020-02-01T00:00:00Z"
	)
	now := time.Now().UTC().Format(time.RFC3339)
	newSafety := safety + ", startedAt: '" + now + "'"
	for name, tc := range map[string]struct {
		// deleted is the time of the recorded deletion of the environment dev.
		tenant, environment, deleted string
		backups                      []string
		state                        trace.State
		suffix                       string
	}{
		"KeptForever":                {forever, "", longAgo, []string{scheduled, newer}, trace.Off, "obsolete backups"},
		"FromBeforeTheDefault":       {without, "", longAgo, []string{scheduled, newer}, trace.Waiting, "run kubectl steading bundles delete newer old"},
		"DeletedLongAgo":             {with, "", longAgo, []string{scheduled, newer}, trace.Waiting, "run kubectl steading bundles delete newer old"},
		"DeletedJustNow":             {with, "", now, []string{scheduled, newer}, trace.Good, ""},
		"MerelyAbsent":               {with, "", "", []string{scheduled, newer}, trace.Waiting, "run kubectl steading bundles delete old"},
		"Recreated":                  {with, cloned, longAgo, []string{scheduled, newer, own}, trace.Good, ""},
		"RecreatedAsAnother":         {with, renamed, longAgo, []string{scheduled, newer}, trace.Good, ""},
		"OldSafetyCopy":              {with, dev, "", []string{safety, own}, trace.Waiting, "run kubectl steading bundles delete safety"},
		"NewSafetyCopy":              {with, dev, "", []string{newSafety, own}, trace.Good, ""},
		"OnlyASafetyCopy":            {with, dev, "", []string{safety}, trace.Good, ""},
		"Requested":                  {with, "", longAgo, []string{"name: dev, bundle: requested"}, trace.Good, ""},
		"EndsByItself":               {with, "", longAgo, []string{scheduled + ", obsolescence: {period: 30d}"}, trace.Good, ""},
		"BaseOfALastBackup":          {with, "", longAgo, []string{scheduled, "name: dev, bundle: last, stores: [{base: old}]"}, trace.Good, ""},
		"UnresolvedRestore":          {with, unresolved, "", []string{safety, own}, trace.Good, ""},
		"RecoveredButEmpty":          {recovered, dev, "", []string{scheduled, own}, trace.Good, ""},
		"RecoveredWithoutANewBackup": {recovered, cloned, "", []string{scheduled}, trace.Good, ""},
		"Recovered":                  {recovered, cloned, "", []string{scheduled, own}, trace.Waiting, "no other platform uses them, and you no longer need them, run kubectl steading bundles delete old"},
	} {
		var events string
		if tc.deleted != "" {
			events = "{spec: {identity: {tenant: acme, environment: dev}, transition: Deleted, time: '" + tc.deleted + "'}}"
		}
		var exports []string
		for _, b := range tc.backups {
			exports = append(exports, "{metadata: {namespace: tenant-acme}, spec: {trigger: Found}, status: {environments: [{phase: Complete, "+b+"}]}}")
		}
		server := httptest.NewServer(answers{
			"/apis/steading.dev/v1alpha1/namespaces/steading-system/tenants": "items: [" + tc.tenant + "]",
			"/apis/steading.dev/v1alpha1/environments":                       "items: [" + tc.environment + "]",
			"/apis/runtime.steading.dev/v1alpha1/usageevents":                "items: [" + events + "]",
			"/apis/backup.steading.dev/v1alpha1/tenantexports":               "items: [" + strings.Join(exports, ", ") + "]",
		})
		got := cluster{Caller: client.For(&rest.Config{Host: server.URL}, "")}.checkRetention(t.Context())
		server.Close()
		if got.state != tc.state || !strings.HasSuffix(got.text, tc.suffix) {
			t.Errorf("%s: got %+v, want %s that ends in %q", name, got, tc.state, tc.suffix)
		}
	}
}
