package install

import (
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chartutil"
)

func TestLoginServiceIsInstalledOnlyIfConfigured(t *testing.T) {
	const (
		file   = "steading/templates/login.yaml"
		least  = "url: 'https://login.example.com:8443', issuer: 'https://id.example.com', clientID: steading, clientSecretName: oidc"
		server = ", apiServer: {url: 'https://k8s.example.com', trustsIssuer: "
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
		"Invitations": {"url: 'https://login.example.com', apiServer: {url: 'https://k8s.example.com', ca: system}", 21, []string{
			"--api-server=https://k8s.example.com - --api-server-ca=system - --plugin-url=https://github.com/steading-dev/steading/releases/download/v",
			"name: steading-registrar",
		}},
		"PrivateRegistry": {least + "}\npackages: {install: true}\nsettings: {runtime: {pullSecretRef: {name: mine}}", 7, []string{"imagePullSecrets: - name: mine"}},
		"Accounts":        {least + server + "false}", 21, []string{"--issuer=", "--username-claim=email"}},
		"Trusted":         {least + server + "true}, groupsPrefix: 'oidc:'", 21, []string{"--api-server-trusts-issuer"}},
		"MCP":             {least + server + "false}, mcp: true", 21, []string{"- --mcp"}},
		"Gateway":         {least + ", gatewayRef: {namespace: gateways, name: public}", 8, []string{"kind: HTTPRoute", "name: public namespace: gateways"}},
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
	for values, want := range map[string]string{
		"login: {url: 'https://login.example.com'}":                                    "needs login.issuer",
		"login: {" + least + ", mcp: true}":                                            "login.mcp needs login.apiServer",
		"login: {" + least + ", apiServer: {url: 'https://k8s.example.com'}}":          "set login.apiServer.trustsIssuer",
		"login: {" + least + server + "false}, groupsPrefix: 'oidc:'}":                 "always have the prefix 'login:'",
		"login: {" + least + server + "false}}\noperators: {groups: ['login:admins']}": "login:admins cannot be an operator",
	} {
		if _, err := renderFiles(loadChart(t), values); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", values, err, want)
		}
	}
}
