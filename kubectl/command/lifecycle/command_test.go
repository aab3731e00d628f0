package lifecycle_test

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/kubectl/internal/plugintest"
	"github.com/steading-dev/steading/kubectl/project/manifest"
)

const shop = `apiVersion: steading.dev/v1alpha1
kind: Environment
metadata: {name: shop, namespace: tenant-acme}
spec:
  type: runtime
  contextRef: {name: edge}
  size: {cpu: "1", memory: 4Gi, storage: 5Gi}
  class: gpu
  expose: {enabled: false, access: SignedIn, wake: false}
  network: {isolated: true, allow: [{cidr: 10.0.8.7/32, port: 443}, {cidr: "fd00::/8"}]}
  repository: {url: "https://example.com/shop", ref: main, secretRef: {name: git}}
  hours: [{start: "30 8 * * *", durationSeconds: 1800, timeZone: Asia/Tokyo}]
  stopAfterIdle: 2h
  expireAfter: 14d
  runtime:
    image: node:22
    command: [npm, --silent, start]
    ports: [{name: web, port: 80}, {name: api, port: 8080}]
    env: [{name: A, value: "b=c,d"}]
    workingDir: /data/shop
    envFrom: [{kind: Secret, name: keys}, {kind: Secret, name: shop.compose-runtime}]
    home: {size: 3Gi, path: /data}
`

func TestCreateWritesAManifestWithoutACluster(t *testing.T) {
	t.Setenv("TZ", "Asia/Tokyo")
	t.Chdir(t.TempDir())
	if err := os.WriteFile("variables", []byte("# A flag wins.\nA=1\r\n\n  B=\"as written\" \n"), 0o600); err != nil {
		t.Fatal(err)
	}
	out, _ := plugintest.Execute(t.Context(), t, `create acme/shop --dry-run=client -o yaml --on edge --memory 4Gi --no-expose --isolated
		--repository https://example.com/shop --ref main --stop-after-idle 2h --expire-after 14d --image node:22 --port 80,api=8080
		--class gpu --access signedin --wake=false --allow 10.0.8.7/32:443,fd00::/8 --repository-secret git --hours 8:30-9
		--workdir /data/shop -e A=b=c,d --env-file variables --env-from secret/keys --home-size 3Gi --home-path /data -- npm --silent start`)
	note, out, _ := strings.Cut(out, "\n")
	if !strings.HasSuffix(note, "kubectl create secret generic shop.compose-runtime -n tenant-acme --from-env-file variables") {
		t.Errorf("the first line is %q", note)
	}
	want, _ := manifest.Read(strings.NewReader(shop))
	got, err := manifest.Read(strings.NewReader(out))
	if diff := cmp.Diff(want, got); err != nil || diff != "" || strings.Contains(out, "{}") {
		t.Errorf("%v\n%s\n-want, +got:\n%s", err, out, diff)
	}
}
