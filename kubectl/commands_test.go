package kubectl

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// execute runs a command line without a kubeconfig, and returns all its output.
func execute(ctx context.Context, t *testing.T, line string) (string, int) {
	t.Helper()
	t.Setenv("KUBECONFIG", os.DevNull)
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	root, out := Command("test"), &strings.Builder{}
	root.SetOut(out)
	root.SetErr(out)
	root.SetArgs(strings.Fields(line))
	code := Run(ctx, root)
	return out.String(), code
}

func TestEachCommandHasExamplesWhoseFlagsExist(t *testing.T) {
	for _, cmd := range Command("test").Commands() {
		examples := strings.Split(cmd.Example, "kubectl steading "+cmd.Name())[1:]
		if len(examples) == 0 && !cmd.Hidden {
			t.Errorf("%s has no example", cmd.Name())
		}
		for _, example := range examples {
			line, _, _ := strings.Cut(example, "\n")
			line, _, _ = strings.Cut(line, " | ")
			found, args, _ := cmd.Find(strings.Fields(line))
			if err := found.ParseFlags(args); err != nil {
				t.Errorf("%s%s: %v", cmd.Name(), line, err)
			}
		}
	}
}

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
    env: [{name: A, value: "b=c,d"}, {name: B, value: '"as written" '}]
    workingDir: /data/shop
    envFrom: [{kind: Secret, name: keys}]
    home: {size: 3Gi, path: /data}
`

func TestCreateWritesAManifestWithoutACluster(t *testing.T) {
	t.Setenv("TZ", "Asia/Tokyo")
	t.Chdir(t.TempDir())
	if err := os.WriteFile("variables", []byte("# A flag wins.\nA=1\r\n\n  B=\"as written\" \n"), 0o600); err != nil {
		t.Fatal(err)
	}
	out, _ := execute(t.Context(), t, `create acme/shop --dry-run=client -o yaml --on edge --memory 4Gi --no-expose --isolated
		--repository https://example.com/shop --ref main --stop-after-idle 2h --expire-after 14d --image node:22 --port 80,api=8080
		--class gpu --access signedin --wake=false --allow 10.0.8.7/32:443,fd00::/8 --repository-secret git --hours 8:30-9
		--workdir /data/shop -e A=b=c,d --env-file variables --env-from secret/keys --home-size 3Gi --home-path /data -- npm --silent start`)
	want, _ := readManifest(strings.NewReader(shop))
	got, err := readManifest(strings.NewReader(out))
	if diff := cmp.Diff(want, got); err != nil || diff != "" || strings.Contains(out, "{}") {
		t.Errorf("%v\n%s\n-want, +got:\n%s", err, out, diff)
	}
}

func TestMistakesSayWhatToDo(t *testing.T) {
	const create = "create acme/shop --dry-run=client --image nginx "
	for line, want := range map[string]string{
		"stauts":                      "Did you mean this?",
		"status":                      "set KUBECONFIG",
		"status -o wide":              "choose one of json, yaml",
		"status -n default":           "write -n tenant-NAME",
		"status --watch":              "needs a name",
		"usage a/b/c":                 "TENANT/ENVIRONMENT",
		"usage --from yesterday":      "as in 2026-12-01",
		"why":                         "give one name",
		"stop pool/linux":             "is for environments",
		"stop acme/web -n tenant-b":   "leave -n out",
		"plan -f " + os.DevNull:       "give exactly one",
		"create acme/shop":            "--image or --version",
		create + "--memory 4GB":       "512Mi or 4Gi",
		create + "--port 8080:80":     "as in api=8080",
		create + "--port 80,443":      "name each",
		create + "--env A":            "NAME=VALUE",
		create + "--env-from keys":    "secret/NAME",
		create + "--hours 8":          "Mon-Fri 8:00-20:00",
		create + "--allow 10.0.0.1":   "10.0.8.0/24",
		create + "--allow 10.0.0.0/8": "needs --isolated",
		create + "--access all":       "Owners, SignedIn, Public",
		"logs":                        "logs ENVIRONMENT",
		"delete":                      "give a name",
		create + "--ref main":         "needs --repository",
		create + "--\x1b[2J":          `--\x1b[2J`,
	} {
		if out, code := execute(t.Context(), t, line); code != 1 || !strings.Contains(out, want) {
			t.Errorf("%q: exit code %d, want 1 and %q:\n%s", line, code, want, out)
		}
	}
}

func FuzzSettingsGiveAManifestThatReadsBack(f *testing.F) {
	f.Add("api=80", "A=\u009b\n---\n", "cm/a", "1.5Gi")
	f.Add("=", "=", "/", "1e999999999")
	f.Fuzz(func(t *testing.T, port, variable, source, memory string) {
		s, e := settings{ports: []string{port}, variables: []string{variable}, sources: []string{source}, memory: memory}, &steading.Environment{}
		out := &strings.Builder{}
		if s.apply(e) != nil || encode(out, formatYAML, manifestOf(e)) != nil {
			return
		}
		if back, err := readManifest(strings.NewReader(out.String())); err != nil || back.Spec.Runtime.Ports[0].Port != e.Spec.Runtime.Ports[0].Port {
			t.Errorf("%v:\n%s", err, out)
		}
	})
}

func TestAnInterruptedPlanDeletesOnlyDrafts(t *testing.T) {
	const drafts = `{"items": [
		{"metadata": {"name": "left"}, "spec": {"state": "Planned"}, "status": {"phase": "Registered"}},
		{"metadata": {"name": "young", "creationTimestamp": "2999-01-01T00:00:00Z"}, "spec": {"state": "Planned"}, "status": {"phase": "Registered"}},
		{"metadata": {"name": "in-use"}, "spec": {"state": "Planned"}, "status": {"phase": "Running", "context": {"name": "edge"}}}]}`
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	var mu sync.Mutex
	var deleted []string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		if _, name, _ := strings.Cut(r.URL.Path, "/environments/"); r.Method == http.MethodDelete {
			deleted = append(deleted, name[:4])
		}
		if r.Method == http.MethodPost && !r.URL.Query().Has("dryRun") {
			interrupt()
		}
		_, _ = io.WriteString(w, strings.ReplaceAll(drafts, `"metadata": {`, `"metadata": {"labels": {"`+draftLabel+`": "true"}, `))
	}))
	out, code := execute(ctx, t, "plan acme/shop --image nginx --server "+server.URL)
	server.Close()
	if code != 130 || !slices.Equal(deleted, []string{"left", "plan"}) {
		t.Errorf("exit code %d, deleted %q:\n%s", code, deleted, out)
	}
}

func TestAWatchOutlastsAnOutageAndFailsOnADeletion(t *testing.T) {
	var reads atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		answer := "{}"
		if strings.HasSuffix(r.URL.Path, "/environments") {
			switch reads.Add(1) {
			case 1:
				answer = `{"items": [{"metadata": {"name": "web"}}]}`
			case 2:
				w.WriteHeader(http.StatusServiceUnavailable)
			}
		}
		_, _ = io.WriteString(w, answer)
	}))
	defer server.Close()
	if out, code := execute(t.Context(), t, "status acme/web --watch --server "+server.URL); code != 1 || !strings.Contains(out, "is deleted") {
		t.Errorf("exit code %d:\n%s", code, out)
	}
}
