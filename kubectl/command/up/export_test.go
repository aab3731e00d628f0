package up_test

import (
	"errors"
	"io"
	"log"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/project/build"
	"github.com/steading-dev/steading/kubectl/project/compose"
	"github.com/steading-dev/steading/kubectl/project/manifest"
	"github.com/steading-dev/steading/test/harness/needs"
)

const (
	manifestFile  = "deploy/shop.yaml"
	writeManifest = "manifest acme/shop -o " + manifestFile
	checkManifest = "manifest --check -o " + manifestFile
)

// newCheckout returns a cluster whose directory is a git repository. The files are added to its index, unless .gitignore lists them.
func newCheckout(t *testing.T, files map[string]string) *cluster {
	t.Helper()
	needs.Program(t, "git")
	c := newCluster(t, files)
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	c.git("init", "--quiet")
	c.git("add", "--all")
	return c
}

func (c *cluster) git(args ...string) {
	c.t.Helper()
	if out, err := exec.Command("git", args...).CombinedOutput(); err != nil {
		c.t.Fatalf("git %s: %v: %s", args, err, out)
	}
}

// manifest returns the manifest's text and its claim, and the values of its ConfigMaps by key.
func (c *cluster) manifest() (string, *steading.Environment, map[string]string) {
	c.t.Helper()
	text, err := os.ReadFile(manifestFile)
	if err != nil {
		c.t.Fatal(err)
	}
	e, err := manifest.Read(strings.NewReader(string(text)))
	if err != nil {
		c.t.Fatal(err)
	}
	values := map[string]string{}
	for document := range strings.SplitSeq(string(text), "\n---\n") {
		var m corev1.ConfigMap
		if err := yaml.Unmarshal([]byte(document), &m); err != nil {
			c.t.Fatal(err)
		}
		maps.Copy(values, m.Data)
		for key, value := range m.BinaryData {
			values[key] = string(value)
		}
	}
	return string(text), e, values
}

func TestManifestChangesWithCommittedConfiguration(t *testing.T) {
	original := map[string]string{"app.conf": "workers=1\n", "app.env": "LEVEL=info\n", ".env": "MODE=fast\n"}
	c := newCheckout(t, map[string]string{"db.conf": "\x00\xff", "compose.yaml": `name: shop
services:
  web: {image: x, command: "serve --mode ${MODE}", env_file: app.env, volumes: ["./app.conf:/etc/app.conf:ro"]}
  db: {image: y, volumes: ["./db.conf:/etc/db.conf:ro"]}
`})
	c.write(original)
	c.git("add", "--all")
	c.wantExit(checkManifest, 1, "does not exist yet")
	c.wantExit(writeManifest, 0, "Wrote "+manifestFile)
	first, before, values := c.manifest()
	want := map[string]string{"env.web.LEVEL": "info", "env.web.COMPOSE_COMMAND_2": "fast", "file.web.etc_app.conf": "workers=1\n", "file.db.etc_db.conf": "\x00\xff"}
	if diff := cmp.Diff(want, values); diff != "" || strings.Contains(first, "Secret") {
		t.Errorf("the ConfigMaps differ (-want +got):\n%s\n%s", diff, first)
	}
	if got := before.Annotations["argocd.argoproj.io/sync-options"]; got != "Prune=confirm,Delete=confirm" {
		t.Errorf("the claim's sync options are %q", got)
	}
	c.takeRequests()
	for file, content := range map[string]string{"app.conf": "workers=8\n", "app.env": "LEVEL=debug\n", ".env": "MODE=safe\n"} {
		_, value, _ := strings.Cut(strings.TrimSpace(content), "=")
		c.wantExit(checkManifest, 0, "is up to date")
		c.write(map[string]string{file: content})
		c.wantExit(checkManifest, 1, "is out of date", value)
		c.wantExit(writeManifest, 0)
		if _, e, _ := c.manifest(); !cmp.Equal(e.Spec.Services[0], before.Spec.Services[0]) || cmp.Equal(e.Spec.Services[1], before.Spec.Services[1]) {
			t.Errorf("a change of %s must change web, and not db: %+v", file, e.Spec.Services)
		}
		c.write(original)
		c.wantExit(writeManifest, 0)
		if reverted, _, _ := c.manifest(); reverted != first {
			t.Errorf("reverting %s does not restore the manifest:\n%s", file, cmp.Diff(first, reverted))
		}
	}
	if requests := c.takeRequests(); len(requests) > 0 {
		t.Errorf("the command contacted the cluster although the manifest exists: %q", requests)
	}
}

func TestManifestProtectsTheClaimFromFluxsPrune(t *testing.T) {
	const protection = "    kustomize.toolkit.fluxcd.io/prune: disabled\n"
	c := newCheckout(t, map[string]string{"compose.yaml": "name: shop\nservices: {web: {image: x}}"})
	c.git("add", "--all")
	c.wantExit(writeManifest, 0)
	protected, _, _ := c.manifest()
	if !strings.Contains(protected, protection) {
		t.Fatalf("the claim is not protected:\n%s", protected)
	}
	c.write(map[string]string{manifestFile: strings.Replace(protected, protection, "", 1)})
	c.wantExit(checkManifest, 0, "Flux can prune", "is up to date")
	c.wantExit(writeManifest, 0)
	if again, _, _ := c.manifest(); again != protected {
		t.Errorf("an earlier manifest does not get the protection:\n%s", again)
	}
	c.write(map[string]string{manifestFile: strings.Replace(protected, "prune: disabled", "prune: enabled", 1)})
	c.wantExit(writeManifest, 0)
	if _, e, _ := c.manifest(); e.Annotations["kustomize.toolkit.fluxcd.io/prune"] != "enabled" {
		t.Errorf("the user's value was replaced: %v", e.Annotations)
	}
}

func TestManifestIsUpToDateInACheckoutWithAnotherName(t *testing.T) {
	const services = "services: {web: {image: x, environment: ['PROJECT=${COMPOSE_PROJECT_NAME}']}}"
	c := newCheckout(t, map[string]string{"compose.yaml": services})
	c.wantExit(writeManifest, 0)
	clone := filepath.Join(t.TempDir(), "workspace")
	if err := os.CopyFS(clone, os.DirFS(".")); err != nil {
		t.Fatal(err)
	}
	t.Chdir(clone)
	c.wantExit(checkManifest, 0, "is up to date")

	c.write(map[string]string{"compose.yaml": "name: renamed\n" + services})
	c.wantExit(checkManifest, 1, "project: renamed")
}

func TestManifestHasTheLineEndingsThatGitStores(t *testing.T) {
	c := newCheckout(t, map[string]string{
		"compose.yaml":   "{name: shop, services: {web: {image: x, volumes: ['./conf:/conf:ro']}}}",
		".gitattributes": "always eol=crlf\nstored -text\n", "conf/plain": "a\n", "conf/always": "a\r\n", "conf/stored": "a\r\n",
	})
	c.write(map[string]string{"conf/plain": "a\r\n"}) // As after a checkout with core.autocrlf.
	c.wantExit(writeManifest, 0)
	_, _, values := c.manifest()
	want := map[string]string{"file.web.conf_plain": "a\n", "file.web.conf_always": "a\r\n", "file.web.conf_stored": "a\r\n"}
	if diff := cmp.Diff(want, values); diff != "" {
		t.Errorf("the ConfigMap differs (-want +got):\n%s", diff)
	}
}

func TestManifestRejectsAMountedFileThatIsTrackedButMissing(t *testing.T) {
	c := newCheckout(t, map[string]string{"compose.yaml": "{name: shop, services: {web: {image: x, volumes: ['./app.conf:/app.conf:ro']}}}", "app.conf": "a"})
	if err := os.Remove("app.conf"); err != nil {
		t.Fatal(err)
	}
	c.wantExit(writeManifest, 1, "web mounts app.conf, which git tracks but which does not exist")
}

var uncommitted = map[string]string{
	".env": "DB_USER=hush-user\nSHARED=same\n", "local.env": "EXTRA=hush-extra-${DB_USER}\nEMPTY=\n", "password.txt": "hush-password",
	"conf/local.conf": "hush-local", "certs/ca.crt": "hush-ca", "license": "hush-license", "sub/.env": "INCLUDED=hush-included\n",
}

func newCheckoutWithSecrets(t *testing.T) *cluster {
	t.Helper()
	files := maps.Clone(uncommitted)
	maps.Copy(files, map[string]string{
		".gitignore": strings.Join(slices.Collect(maps.Keys(uncommitted)), "\n"), ".gitattributes": "encrypted.conf filter=crypt\n",
		"conf/main.conf": "main", "conf/encrypted.conf": "hush-decrypted", "conf/tls.pem": "-----BEGIN PRIVATE KEY-----\nhush-key",
		"app.env":          "LEVEL=info\nDERIVED=${FROM_SHELL}/path\nAPI_TOKEN=hush-token\n",
		"sub/compose.yaml": "services: {sub: {image: x, environment: [INCLUDED, \"OTHER=${INCLUDED}\"]}}",
		"compose.yaml": `name: shop
include: [sub/compose.yaml]
services:
  web:
    image: x
    command: "serve --user ${DB_USER:?}"
    env_file: [app.env, local.env]
    environment: {FROM_SHELL: , SHARED: "${SHARED}", LITERAL: same}
    secrets: [password, shell]
    configs: [inline]
    volumes: ["./conf:/conf:ro", "./certs:/certs:ro", "./license:/license:ro"]
secrets: {password: {file: password.txt}, shell: {environment: FROM_SHELL}}
configs: {inline: {content: "user ${DB_USER}"}}
`})
	t.Setenv("FROM_SHELL", "hush-shell")
	return newCheckout(t, files)
}

func TestManifestContainsNoUncommittedValue(t *testing.T) {
	c := newCheckoutWithSecrets(t)
	out := c.wantExit(writeManifest, 0, "key env.web.FROM_SHELL of the Secret shop.compose", "key file.web.run_secrets_password of")
	text, _, values := c.manifest()
	if diff := cmp.Diff(map[string]string{"env.web.LEVEL": "info", "file.web.conf_main.conf": "main"}, values); diff != "" {
		t.Errorf("the ConfigMaps differ (-want +got):\n%s", diff)
	}
	if strings.Contains(text+out, "hush") || strings.Contains(text+out, "withheld") {
		t.Errorf("the manifest or the output contains a secret value or a placeholder:\n%s\n%s", text, out)
	}

	out = c.wantExit(writeManifest+" --print-secret", 0)
	printed, _, _ := strings.Cut(out[max(strings.Index(out, "apiVersion:"), 0):], manifestFile)
	var secret corev1.Secret
	if err := yaml.UnmarshalStrict([]byte(printed), &secret); err != nil || secret.Name != "shop.compose" || secret.Namespace != "tenant-acme" {
		t.Fatalf("%v:\n%s", err, out)
	}
	got := map[string]string{}
	for key, value := range secret.Data {
		got[key] = string(value)
	}
	want := map[string]string{
		"env.web.API_TOKEN": "hush-token", "env.web.COMPOSE_COMMAND_2": "hush-user", "env.web.DERIVED": "hush-shell/path", "env.web.EXTRA": "hush-extra-hush-user",
		"env.web.FROM_SHELL": "hush-shell", "env.web.SHARED": "same", "env.sub.INCLUDED": "hush-included", "env.sub.OTHER": "hush-included",
		"file.web.run_secrets_password": "hush-password", "file.web.inline": "user hush-user", "file.web.license": "hush-license",
		"file.web.conf_local.conf": "hush-local", "file.web.conf_encrypted.conf": "hush-decrypted", "file.web.certs_ca.crt": "hush-ca",
		"file.web.run_secrets_shell": "hush-shell", "file.web.conf_tls.pem": "-----BEGIN PRIVATE KEY-----\nhush-key",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the Secret differs (-want +got):\n%s", diff)
	}
}

func TestManifestCheckNeedsNoSecrets(t *testing.T) {
	c := newCheckoutWithSecrets(t)
	c.wantExit(writeManifest, 0)
	c.git("add", "--all")
	c.git("clean", "-dfX")
	t.Setenv("FROM_SHELL", "")
	c.wantExit(checkManifest, 0, "is up to date")
	if err := os.Unsetenv("FROM_SHELL"); err != nil {
		t.Fatal(err)
	}
	c.wantExit(checkManifest, 0, "is up to date")
	c.wantExit(writeManifest+" --print-secret", 1, "the Secret needs DB_USER, FROM_SHELL,", "password.txt")
	c.write(map[string]string{"conf/main.conf": "changed"})
	c.wantExit(checkManifest, 1, "is out of date")
}

func TestManifestKeepsTheSettingsThatUpRemembers(t *testing.T) {
	c := newCheckout(t, map[string]string{"compose.yaml": "{name: shop, services: {web: {image: x, ports: ['80']}}}"})
	c.wantExit("up --cpu 2 --stop-after-idle 2h --expose web", 0)
	c.edit(func(e *steading.Environment) {
		e.Spec.SharedWith = []steading.Colleague{{}}
		e.Annotations[names.AnnotationRestartOf("web")] = "now"
	})
	c.wantExit("up --dry-run=client -o yaml", 0, "this dry run omits", "--stop-after-idle")
	c.wantExit("manifest -o "+manifestFile, 0, "takes its settings from the environment acme/shop", "omits spec.sharedWith")
	c.wantExit(writeManifest+" --memory 3Gi", 0)
	text, e, _ := c.manifest()
	if s := e.Spec; s.Size.CPU.String() != "2" || s.Size.Memory.String() != "3Gi" || s.StopAfterIdle != "2h" || !slices.Equal(s.Expose.Services, []string{"web:80"}) {
		t.Errorf("the manifest has lost a setting:\n%s", text)
	}
	if e.Spec.State != "" || e.Spec.SharedWith != nil || strings.Contains(text, "restart") {
		t.Errorf("the manifest contains the state of daily use:\n%s", text)
	}

	edited := "# Reviewed.\n" + strings.Replace(text, "stopAfterIdle: 2h", "stopAfterIdle: 4h", 1)
	c.write(map[string]string{manifestFile: edited})
	c.wantExit(writeManifest, 0, "is up to date")
	if now, _, _ := c.manifest(); now != edited {
		t.Errorf("a manifest that is up to date was rewritten:\n%s", now)
	}
}

func TestManifestCheckKeepsBuiltAndGivenImages(t *testing.T) {
	c := newCheckout(t, map[string]string{
		"Dockerfile":   "FROM a",
		"compose.yaml": "{name: shop, services: {web: {build: ., volumes: ['.:/app']}, db: {image: 'db:1'}, cache: {image: 'cache:1'}}}",
	})
	c.wantExit(writeManifest+" --offline --no-build", 1, "has no image for web")
	c.wantExit(writeManifest+" --offline --image web=shop:7 --image db=db:2", 0, "the mount at /app of web, which is not synced")
	c.wantExit(checkManifest, 0, "--check does not detect changes")
	c.wantExit(checkManifest+" --image web=shop:8", 1, "shop:8")
	c.write(map[string]string{"compose.yaml": "{name: shop, services: {web: {build: ., volumes: ['.:/app']}, db: {image: 'db:1'}, cache: {image: 'cache:2'}}}"})
	c.wantExit(checkManifest, 1, "cache:2")
	if requests := c.takeRequests(); len(requests) > 0 {
		t.Errorf("the command contacted the cluster: %q", requests)
	}
}

func TestManifestPinsTheImageThatIsBuiltWithTheRealArguments(t *testing.T) {
	server := httptest.NewServer(registry.New(registry.Logger(log.New(io.Discard, "", 0))))
	defer server.Close()
	host := server.Listener.Addr().String()
	c := newCheckout(t, map[string]string{"web/Dockerfile": "FROM a", "compose.yaml": "{name: shop, services: {web: {build: {context: web, args: [FLAVOR]}}}}"})
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	t.Setenv("FLAVOR", "plain")

	// The registry already has the image for these arguments, so docker is not needed.
	p, err := compose.Load(t.Context(), compose.Source{})
	if err != nil {
		t.Fatal(err)
	}
	repository := names.BuiltImage(host, "shop", "web")
	tag, err := build.RecipeOf(p.Builds()[0], p).Tag(t.Context(), []string{"linux/amd64"})
	ref, failure := name.NewTag(repository + ":" + tag)
	if err := errors.Join(err, failure, remote.Write(ref, empty.Image)); err != nil {
		t.Fatal(err)
	}
	c.wantExit(writeManifest+" --offline --platform linux/amd64 --registry "+host, 0)
	if text, e, _ := c.manifest(); !strings.HasPrefix(e.Spec.Services[0].Image, repository+"@sha256:") {
		t.Errorf("the image is not pinned:\n%s", text)
	}
	c.wantExit(checkManifest, 0, "is up to date")
}

func TestManifestRejectsBadInputAndKeepsTheFile(t *testing.T) {
	const file = "{name: shop, services: {web: {image: x}}}"
	c := newCheckout(t, map[string]string{
		"compose.yaml": file, "other.yaml": "{apiVersion: v1, kind: Service, metadata: {name: web}}",
		"words.yaml": "services: {web: {image: x, command: 'serve ${FLAGS}'}}", "host.yaml": "services: {web: {image: x, privileged: true}}",
	})
	c.wantExit(writeManifest, 0)
	before, _, _ := c.manifest()
	c.write(map[string]string{"local.yaml": file, "merged.yaml": "kind: Environment\n<<<<<<< HEAD\n"})
	t.Setenv("FLAGS", "--one --two")
	for line, want := range map[string]string{
		"manifest":                               "specify the manifest's file",
		"manifest acme/shop -o yaml":             "specify the manifest's file",
		"manifest -o merged.yaml":                "merge conflict in line 2",
		"manifest -o other.yaml":                 "contains Service web",
		"manifest -o compose.yaml":               "contains something else",
		"manifest acme/other -o " + manifestFile: "is the manifest of acme/shop",
		writeManifest + " -f local.yaml":         "local.yaml is not in git",
		writeManifest + " -f words.yaml":         "write the command as a list",
		writeManifest + " -f host.yaml":          "no manifest was generated",
	} {
		if out, code := c.run(t.Context(), line); code == 0 || !strings.Contains(out, want) {
			t.Errorf("%s: exit code %d, want a failure and %q:\n%s", line, code, want, out)
		}
	}
	if after, _, _ := c.manifest(); after != before {
		t.Errorf("a failed command changed the manifest:\n%s", after)
	}
}

func TestRunComparesAFileWithItsConfigMap(t *testing.T) {
	c := newDatabaseCluster(t)
	c.edit(func(e *steading.Environment) {
		e.Spec.Services[0].Files[0].From = &steading.KeyReference{VariablesFrom: steading.VariablesFrom{Kind: "ConfigMap", Name: "files"}, Key: "key"}
	})
	c.intercept = func(w http.ResponseWriter, r *http.Request) bool {
		isConfigMap := strings.HasSuffix(r.URL.Path, "/configmaps/files")
		if isConfigMap {
			_, _ = io.WriteString(w, `{"data": {"key": "first"}}`)
		}
		return isConfigMap
	}
	if c.command("run app -- true") == "" {
		t.Error("the command has not run, although the file is unchanged")
	}
	c.write(map[string]string{"key": "second"})
	c.command("run app -- true", "a mounted file")
}
