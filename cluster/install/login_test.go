package install

import (
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chartutil"
)

func TestTheLoginIsInstalledOnRequest(t *testing.T) {
	const (
		file  = "steading/templates/login.yaml"
		least = "url: 'https://login.example.com:8443', issuer: 'https://id.example.com', clientID: steading, clientSecretName: oidc"
	)
	runtimeChart, err := chartutil.LoadChartfile("../../package/charts/runtime/Chart.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		values  string
		objects int
		want    []string
	}{
		"Off": {},
		"Ingress": {least + ", ingressClassName: traefik, tlsSecretName: tls, caBundle: ca, groupsPrefix: 'oidc:', scopes: [groups], requiredClaims: {hd: x}", 8, []string{
			"image: ghcr.io/steading-dev/gate:" + runtimeChart.Version, "host: login.example.com ", "secretName: tls", "secretName: oidc",
			"--ca-file=", "--groups-prefix=oidc:", "--scope=groups", "--required-claim=hd=x", "containerPort: 8081 name: metrics",
		}},
		"Gateway": {least + ", gatewayRef: {namespace: gateways, name: public}", 8, []string{"kind: HTTPRoute", "name: public namespace: gateways"}},
	} {
		t.Run(name, func(t *testing.T) {
			files, err := renderFiles(loadChart(t), "login: {"+tc.values+"}")
			if err != nil {
				t.Fatal(err)
			}
			objects, err := byIdentity([]byte(files[file]))
			if err != nil || len(objects) != tc.objects {
				t.Fatalf("got %d objects and error %v, want %d:\n%s", len(objects), err, tc.objects, files[file])
			}
			for _, want := range tc.want {
				if got := oneLine(t, objects); !strings.Contains(got, want) {
					t.Errorf("want %q in:\n%s", want, got)
				}
			}
		})
	}
	if _, err := renderFiles(loadChart(t), "login: {url: 'https://login.example.com'}"); err == nil || !strings.Contains(err.Error(), "needs login.issuer") {
		t.Errorf("without an issuer: got %v", err)
	}
}
