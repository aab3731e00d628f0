package up_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/internal/plugintest"
	"github.com/steading-dev/steading/kubectl/project/manifest"
)

func TestUpWritesAManifestWithoutClusterAndSecrets(t *testing.T) {
	plugintest.InFolderWith(t, map[string]string{".env": "WORD=hush", "compose.yaml": `name: my_shop
services:
  web: {build: ., ports: ["8080:80"], environment: [WORD], labels: [a=b]}
  db: {image: "postgres:17", volumes: ["db:/var/lib/postgresql/data"], labels: [a=b]}
volumes: {db: }
`})
	out, code := plugintest.Execute(t.Context(), t, "up -d -n tenant-acme --dry-run=client -o yaml --image web=shop:1 --expose web --memory 3Gi")
	report, claim, _ := strings.Cut(out, "apiVersion:")
	e, err := manifest.Read(strings.NewReader("apiVersion:" + claim))
	if code != 0 || err != nil || strings.Contains(out, "hush") {
		t.Fatalf("exit code %d, %v:\n%s", code, err, out)
	}
	if e.Name != "my-shop" || e.Spec.Services[1].Image != "shop:1" || e.Spec.Expose.Services[0] != "web:80" || e.Spec.Size.Storage.String() != "7Gi" {
		t.Errorf("the manifest:\n%s", claim)
	}
	for _, phrase := range []string{"db: image, volumes", "labels of db, web: has no effect", "--secret-only"} {
		if !strings.Contains(report, phrase) {
			t.Errorf("the report lacks %q:\n%s", phrase, report)
		}
	}
}

func TestOnlyANewEnvironmentGetsCopiedData(t *testing.T) {
	plugintest.InFolderWith(t, map[string]string{"compose.yaml": "services: {web: {image: x}}"})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case strings.HasSuffix(r.URL.Path, "/tenantexports"):
			_, _ = io.WriteString(w, `{"items": [{"metadata": {"name": "nightly"}, "status": {"environments": [
				{"name": "main", "phase": "Complete"}, {"name": "locked", "phase": "Complete", "encryption": {}}, {"name": "broken", "phase": "Failed"}]}}]}`)
		case strings.HasSuffix(r.URL.Path, "/environments/old"):
			_, _ = io.WriteString(w, `{"metadata": {"name": "old", "namespace": "tenant-acme", "uid": "1"}, "spec": {"type": "runtime"}}`)
		case r.Method == http.MethodGet:
			w.WriteHeader(http.StatusNotFound)
		default:
			_, _ = io.Copy(w, r.Body)
		}
	}))
	defer server.Close()
	for line, want := range map[string]string{
		"acme/new --data-from main":      "from:\n    environment: main\n    export: nightly",
		"acme/new --data-from acme/main": "The environment's data comes from backup nightly",
		"acme/new --data-from locked":    "the platform has no key",
		"acme/new --data-from broken":    "broken has no backup",
		"acme/old --data-from main":      "old already exists, so it keeps its own data",
	} {
		out, _ := plugintest.Execute(t.Context(), t, "up --force --wait=false -o yaml --server "+server.URL+" "+line)
		if !strings.Contains(out, want) || strings.HasPrefix(line, "acme/old") && strings.Contains(out, "from:") {
			t.Errorf("%s: want %q in:\n%s", line, want, out)
		}
	}
}

func TestOnlyNewImagesAreCheckedWithThePlatform(t *testing.T) {
	plugintest.InFolderWith(t, map[string]string{"compose.yaml": "services: {a: {image: old, privileged: true}}"})
	var asked atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost && strings.HasSuffix(r.URL.Path, "/environments") {
			asked.Add(1)
			w.WriteHeader(http.StatusForbidden)
		}
		_, _ = io.WriteString(w, `{"metadata": {"name": "shop", "namespace": "tenant-acme", "uid": "1"}, "spec": {"services": [{"name": "a", "image": "old"}]}}`)
	}))
	defer server.Close()
	for image, want := range map[string]int32{"old": 0, "new": 1} {
		out, _ := plugintest.Execute(t.Context(), t, "up acme/shop --force --image a="+image+" --server "+server.URL)
		if got := asked.Swap(0); got != want || !strings.Contains(out, "privileged of a") {
			t.Errorf("it was asked %d times about %s, want %d:\n%s", got, image, want, out)
		}
	}
}

func TestUpReportsInvalidInput(t *testing.T) {
	plugintest.InFolderWith(t, map[string]string{
		"compose.yaml": "services: {web: {image: x}}",
		"host.yaml":    "services: {web: {image: x, privileged: true, pid: host}}",
		"typo.yaml":    "services: {web: {imgae: x}}",
	})
	const up = "up -n tenant-acme --dry-run=client "
	for line, want := range map[string]string{
		up + "a b":                 "at most one environment name",
		up + "--image x:1":         "SERVICE=IMAGE, where SERVICE is one of web",
		up + "--memory 4GB":        "512Mi or 4Gi",
		up + "--secret-only":       "never printed",
		up + "-f host.yaml":        "privileged of web",
		up + "-f typo.yaml":        "imgae",
		up + "-f missing.yaml":     "missing.yaml",
		"down -f missing.yaml":     "specify the environment's name",
		"up --dry-run=server -A":   "set KUBECONFIG",
		up + "--expose wbe":        "correct --expose",
		up + "--data-from other/a": "an environment of acme",
		up + "--expose web:banana": "no such port",
	} {
		if out, code := plugintest.Execute(t.Context(), t, line); code != 1 || !strings.Contains(out, want) {
			t.Errorf("%q: exit code %d, want 1 and %q:\n%s", line, code, want, out)
		}
	}
}

func wantClaim(t *testing.T, line string, phrases ...string) string {
	t.Helper()
	out, code := plugintest.Execute(t.Context(), t, line+" --dry-run=client -o yaml")
	for _, phrase := range phrases {
		if code != 0 || !strings.Contains(out, phrase) {
			t.Fatalf("%s: exit code %d, want %q in:\n%s", line, code, phrase, out)
		}
	}
	return out
}

func TestTheExampleOfPreviews(t *testing.T) {
	t.Chdir("../../../docs/examples/stack")
	t.Setenv("STEADING_SECRET_DB", "hidden")
	const line = "up acme/shop-pr-7 --image web=registry.example.com/acme/shop:1 --image migrate=registry.example.com/acme/shop:1 " +
		"--data-from shop-main --cpu 2 --memory 2Gi --storage 5Gi --isolated --expose web --access Owners --wake --stop-after-idle 2h --expire-after 30d"
	out := wantClaim(t, line, "image: registry.example.com/acme/shop:1", "isolated: true", "access: Owners", "once: true", "recipe: postgres",
		"from:\n    environment: shop-main")
	if strings.Contains(out, "hidden") {
		t.Errorf("the password is printed:\n%s", out)
	}
}

func TestUpPointsOutAMisspelledService(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("compose.yaml", []byte("services: {front: {image: x}, shop-db: {image: x}}"), 0o600); err != nil {
		t.Fatal(err)
	}
	wantClaim(t, "up fornt -n tenant-acme", "Did you mean the service front?", "name: fornt")
	if out := wantClaim(t, "up shop -n tenant-acme"); strings.Contains(out, "Did you mean") {
		t.Errorf("a prefix of a service's name gets a note:\n%s", out)
	}
}

func TestComposeFileTakesPrecedenceOverADevContainer(t *testing.T) {
	t.Chdir(t.TempDir())
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Clean(name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(".devcontainer.json", `{"build": {"dockerfile": "Dockerfile"}, "postCreateCommand": "npm ci"}`)
	write("Dockerfile", "FROM node:22")
	const up = "up acme/shop --registry ghcr.io/acme --platform linux/arm64"
	if first := wantClaim(t, up, "image: ghcr.io/acme/", "-dev-dev:", "npm ci", "builds nothing"); wantClaim(t, up) != first {
		t.Error("the same folder gives another claim")
	}
	write("compose.yaml", "services: {web: {image: nginx}}")
	wantClaim(t, up, "image: nginx")
	wantClaim(t, up+" --devcontainer --image dev=node:24", "image: node:24")
}

// shopPlatform serves the environment acme/shop, which the given user has deployed and whose service web crashes. The caller is ada.
func shopPlatform(t *testing.T, by string) (flags string) {
	t.Helper()
	shop := `{"metadata": {"name": "shop", "namespace": "tenant-acme", "uid": "1",
			"annotations": {"` + names.AnnotationProject + `": "shop", "` + names.AnnotationUpBy + `": "` + by + `"}},
		"spec": {"type": "runtime", "services": [
			{"name": "root-db", "aliases": ["root_db"], "image": "db"}, {"name": "web", "image": "web", "ports": [80]}]},
		"status": {"phase": "Failed", "context": {"name": "platform"},
			"conditions": [{"type": "Deployed", "status": "False", "reason": "ContainerCrashing", "message": "service web keeps crashing"}],
			"services": [{"name": "root-db", "state": "Running"}, {"name": "web", "state": "Failed", "message": "it keeps crashing"}]}}`
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		answer := "{}"
		switch query := r.URL.Query(); path.Base(r.URL.Path) {
		case "shop":
			answer = shop
		case "environments":
			answer = `{"items": [` + shop + `, {"metadata": {"name": "api", "namespace": "tenant-acme"}}]}`
		case "selfsubjectreviews", "selfsubjectaccessreviews":
			answer = `{"status": {"allowed": true, "userInfo": {"username": "ada"}}}`
		case "pods":
			service, _, _ := strings.Cut(strings.TrimPrefix(query.Get("labelSelector"), names.LabelService+"="), ",")
			answer = `{"items": [{"metadata": {"name": "` + service + `"}, "spec": {"containers": [{"name": "service"}]}}]}`
		case "log":
			answer = "said by " + path.Base(path.Dir(r.URL.Path)) + " \x1b[2J\n"
		}
		_, _ = io.WriteString(w, answer)
	}))
	t.Cleanup(server.Close)
	return " -n tenant-acme --server " + server.URL
}

const shopFile = "{name: shop, services: {web: {image: web}, root_db: {image: db}, shop: {image: namesake, profiles: [never]}}}"

func TestFailedUpPrintsTheFailedContainersLog(t *testing.T) {
	plugintest.InFolderWith(t, map[string]string{"compose.yaml": shopFile})
	out, code := plugintest.Execute(t.Context(), t, "up --timeout 2m"+shopPlatform(t, "ada"))
	if code != 1 || !strings.Contains(out, "The last log lines of web:\n| said by web \\x1b[2J\n") {
		t.Errorf("exit code %d:\n%s", code, out)
	}
}

func TestCommandsInTheProjectsFolderNeedNoEnvironment(t *testing.T) {
	plugintest.InFolderWith(t, map[string]string{"compose.yaml": shopFile})
	own, colleagues := shopPlatform(t, "ada"), shopPlatform(t, "bob")
	for line, want := range map[string]string{
		"ps" + own:                           "root-db Running db web Failed web 80 it keeps crashing",
		"ps root_db -o yaml" + own:           "items: - image: db name: root-db state: Running",
		"ps shop cache" + own:                "has no service cache",
		"logs" + own:                         "root-db | said by root-db",
		"logs root_db" + own:                 "said by root-db",
		"logs shop" + own:                    "web | said by web", // The environment takes precedence over the service.
		"logs web root_db" + own:             "web | said by web \x1b[2J root-db | said by root-db",
		"logs cache" + own:                   `"cache" not found`,
		"exec web" + own:                     "has no running container",
		"exec web" + own + " bash -l":        "has no running container",
		"run web" + own + " bash -l":         "has no agent that supports",
		"exec acme/shop web bash" + own:      "exec web -- bash",
		"run web" + own + " -- bash":         "has no agent that supports",
		"restart --wait=false root_db" + own: "shop restarted root_db",
		"restart shop cache" + own:           "has no service cache",
		"logs web" + colleagues:              "acme/shop was created by bob",
		"logs acme/shop web" + colleagues:    "said by web",
	} {
		if out, _ := plugintest.Execute(t.Context(), t, line); !strings.Contains(strings.Join(strings.Fields(out), " "), want) {
			t.Errorf("%s: want %q in:\n%s", line, want, out)
		}
	}
}

func TestACommandWithoutADashReportsAnUnreadableComposeFile(t *testing.T) {
	plugintest.InFolderWith(t, map[string]string{"compose.yaml": "services: {web: [}"})
	platform := shopPlatform(t, "ada")
	for _, command := range []string{" ls", " ls -l"} {
		if out, code := plugintest.Execute(t.Context(), t, "exec web"+platform+command); code != 1 || !strings.Contains(out, "compose.yaml") {
			t.Errorf("exec web%s exited with %d, and printed:\n%s", command, code, out)
		}
	}
}

func TestCallersEnvironmentIsFoundAmongSeveralTenants(t *testing.T) {
	plugintest.InFolderWith(t, map[string]string{"compose.yaml": shopFile})
	for by, want := range map[string]string{"ada": "acme/shop has no copy", "bob": "the tenant is ambiguous"} {
		if out, _ := plugintest.Execute(t.Context(), t, "sync"+strings.TrimPrefix(shopPlatform(t, by), " -n tenant-acme")); !strings.Contains(out, want) {
			t.Errorf("that of %s: want %q in:\n%s", by, want, out)
		}
	}
}

func TestAColleaguesEnvironmentIsNamedBeforeItChanges(t *testing.T) {
	plugintest.InFolderWith(t, map[string]string{"compose.yaml": "{name: shop, services: {web: {image: web, environment: {API_KEY: theirs}}}}"})
	own, colleagues := shopPlatform(t, "ada"), shopPlatform(t, "bob")
	for line, want := range map[string]string{
		"up --secret-only":         "acme/shop was created by bob",
		"up shop --secret-only":    "acme/shop belongs to bob",
		"up shop --wait=false":     "acme/shop belongs to bob",
		"stop shop --wait=false":   "acme/shop belongs to bob",
		"delete shop --wait=false": "acme/shop belongs to bob",
	} {
		if out, _ := plugintest.Execute(t.Context(), t, line+colleagues); !strings.Contains(out, want) {
			t.Errorf("%s: want %q in:\n%s", line, want, out)
		}
		if out, _ := plugintest.Execute(t.Context(), t, line+own); strings.Contains(out, "belongs to") || strings.Contains(out, "created by") {
			t.Errorf("%s takes the caller for a colleague:\n%s", line, out)
		}
	}
	if out, _ := plugintest.Execute(t.Context(), t, "status shop"+colleagues); !strings.Contains(strings.Join(strings.Fields(out), " "), "Created by bob") {
		t.Errorf("status does not say whose it is:\n%s", out)
	}
}

func TestUpWarnsOnlyAboutRemovedVolumesThatExist(t *testing.T) {
	c := newCluster(t, map[string]string{"compose.yaml": "{name: shop, services: {web: {image: '${APP_IMAGE}'}}}"})
	c.wantExit("up", 0)
	c.edit(func(e *steading.Environment) {
		e.Spec.Volumes = []steading.Volume{{Name: "data"}, {Name: "huge"}}
		e.Status.UncreatedVolumes = []string{"huge"}
	})
	if out := c.wantExit("up", 0, "volume data is no longer mounted"); strings.Contains(out, "huge") {
		t.Errorf("up names a volume that was never created:\n%s", out)
	}
}
