package doctor

import (
	"net/http/httptest"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

func TestEveryFalseBackedUpIsAWarning(t *testing.T) {
	tenant := func(name, condition string) string {
		return "\n- {metadata: {name: " + name + "}, status: {conditions: [{type: BackedUp, " + condition + "}]}}"
	}
	const full, unscheduled = "status: 'False', reason: StoreNearlyFull, message: no room", "\n- metadata: {name: plain}"
	working := tenant("fine", "status: 'True', reason: OnSchedule")
	troubled := tenant("a", full) + tenant("b", "status: 'False', reason: Suspended") + tenant("c", full)
	for list, want := range map[string]finding{
		"":                               {trace.Off, "no tenant has scheduled backups"},
		"items:" + unscheduled:           {trace.Off, "no tenant has scheduled backups"},
		"items:" + working + unscheduled: {trace.Good, "the scheduled backups of 1 of 2 tenants work, and none reports a problem"},
		"items:" + working + troubled:    {trace.Waiting, "a, c (StoreNearlyFull): no room; b (Suspended)"},
	} {
		server := httptest.NewServer(answers{"/apis/steading.dev/v1alpha1/namespaces/steading-system/tenants": list})
		got := cluster{Caller: client.For(&rest.Config{Host: server.URL}, "")}.checkBackedUp(t.Context())
		server.Close()
		if got != want {
			t.Errorf("with %s: got %+v, want %+v", list, got, want)
		}
	}
}
