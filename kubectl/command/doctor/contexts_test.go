package doctor

import (
	"encoding/base64"
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

func TestContextsOfThePlatformsOwnClusterAreReported(t *testing.T) {
	const bindings = "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings"
	registered := func(credentials, cluster string) answers {
		return answers{
			"/api/v1/namespaces/kube-system":       "metadata: {uid: platform}",
			"/apis/steading.dev/v1alpha1/contexts": "items: [{metadata: {namespace: tenant-acme, name: lab}, spec: {credentials: " + credentials + "}}]",
			"/api/v1/namespaces/steading-system/secrets": "items: [{metadata: {labels: {steading.dev/tenant: acme, steading.dev/context: lab}}, " +
				"data: {cluster: " + base64.StdEncoding.EncodeToString([]byte(cluster)) + "}}]",
		}
	}
	for name, tc := range map[string]struct {
		api  answers
		want finding
	}{
		"NotInstalled":        {answers{}, finding{trace.Good, "no Context"}},
		"AnotherCluster":      {registered("{secretRef: {name: s}}", "edge"), finding{trace.Good, "no Context"}},
		"OwnCluster":          {registered("{secretRef: {name: s}}", "platform"), finding{trace.Waiting, "can administer the platform: acme/lab."}},
		"EncryptedCredential": {registered("{age: x}", "platform"), finding{trace.Good, "no Context"}},
		"NotAnAdministrator":  {answers{bindings: "forbidden"}, finding{trace.Waiting, "permission to read ClusterRoleBindings"}},
		"BindingOfADeletedContext": {
			answers{bindings: "items: [{metadata: {name: admins}, roleRef: {name: cluster-admin}}, {metadata: {name: steading-context-acme-lab}, roleRef: {name: cluster-admin}}]"},
			finding{trace.Waiting, "kubectl delete clusterrolebinding steading-context-acme-lab"},
		},
	} {
		server := httptest.NewServer(tc.api)
		got := cluster{Caller: client.For(&rest.Config{Host: server.URL}, "")}.checkContexts(t.Context())
		server.Close()
		if got.state != tc.want.state || !strings.Contains(got.text, tc.want.text) {
			t.Errorf("%s: got %+v, want %+v", name, got, tc.want)
		}
	}
}
