package doctor

import (
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
)

func TestATeamsClusterIsNotCheckedAsAPlatform(t *testing.T) {
	registered := answers{
		"/version": "gitVersion: v1.34.3", daemonSets: daemons("cilium"),
		classes: "items: [{metadata: {name: gp3, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}}]",
		"/apis/rbac.authorization.k8s.io/v1/clusterroles/" + names.EnvironmentDeployerRole: "metadata: {annotations: {contexts.steading.dev/acme-lab: user}}",
	}
	run := func() (string, error) {
		server := httptest.NewServer(registered)
		defer server.Close()
		var out strings.Builder
		o := Options{Caller: client.For(&rest.Config{Host: server.URL}, "")}
		o.Out = &out
		err := o.Run(t.Context())
		return out.String(), err
	}
	if out, err := run(); err != nil || !strings.Contains(out, "acme-lab") || !strings.Contains(out, "gp3") || strings.Contains(out, "Crossplane") {
		t.Errorf("%v, after:\n%s", err, out)
	}
	registered[about] = "data: {}"
	if out, _ := run(); !strings.Contains(out, "Crossplane") {
		t.Errorf("a platform that is also a Context's cluster is not checked in full:\n%s", out)
	}
}
