package doctor

import (
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

func TestWhatExpiresSoonIsAWarningWithItsRemedy(t *testing.T) {
	const (
		claims       = "/apis/steading.dev/v1alpha1/"
		environments = claims + "environments"
		accounts     = "/apis/runtime.steading.dev/v1alpha1/accounts"
	)
	lastDay := func(metadata string) string {
		return "{metadata: {namespace: tenant-acme, name: dev, creationTimestamp: '2027-01-01T00:00:00Z', " + metadata + "}, " +
			"status: {schedule: {state: Awake, expiresAt: '2027-01-15T00:00:00Z', expiring: true}}},"
	}
	invitation := func(year string) string {
		return "items: [{spec: {user: 'login:ci', invitation: {ci: true, expiresAt: '" + year + "-01-01T00:00:00Z'}}}]"
	}
	for _, tc := range []struct {
		path, answer string
		state        trace.State
		says         string
	}{
		{accounts, invitation("2999"), trace.Good, "no CI invitation"},
		{accounts, invitation("2001"), trace.Waiting, "kubectl steading invite login:ci --ci --replace --tenant acme"},
		{accounts, "forbidden", trace.Waiting, "permission to read Accounts"},
		{environments, "items: [" + lastDay("") + "]", trace.Waiting, `kubectl patch environment dev -n tenant-acme --type merge -p '{"spec":{"expireAfter":"21d"}}'`},
		{environments, "items: [" + strings.Repeat(lastDay(""), 7) + "]", trace.Waiting, "\n2 more environments"},
		{environments, "items: [" + lastDay("labels: {steading.dev/agent: a}") + lastDay("annotations: {steading.dev/pull-request: a}") + "]", trace.Good, "apart from"},
		{claims + "contexts", "items: [{metadata: {namespace: tenant-acme, name: edge}, status: {conditions: [{type: CredentialCurrent, status: 'False', message: renew}]}}]",
			trace.Waiting, "Context acme/edge: renew"},
	} {
		server := httptest.NewServer(answers{
			claims + "namespaces/steading-system/tenants": "items: [{metadata: {name: acme}, spec: {members: [{kind: User, name: 'login:ci'}]}}]", tc.path: tc.answer,
		})
		got := cluster{Caller: client.For(&rest.Config{Host: server.URL}, "")}.checkExpiry(t.Context())
		server.Close()
		if got.state != tc.state || !strings.Contains(got.text, tc.says) {
			t.Errorf("with %s: got %+v, want %s with %q", tc.answer, got, tc.state, tc.says)
		}
	}
}
