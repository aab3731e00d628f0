//go:build node && long

package node

import (
	"context"
	"crypto/ed25519"
	"encoding/pem"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/crypto/ssh"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/test/harness"
)

const builtStack = `name: shop
services:
  web:
    build:
      context: web
      target: server
      args: {GREETING: hello}
      secrets: [token]
      ssh: [default=KEY]
      additional_contexts: {assets: ./assets}
    command: [sleep, "9999"]
    stop_grace_period: 1s
    volumes: ["./web/src:/copied:ro"]
secrets: {token: {file: ./token}}
`

const builtDockerfile = `FROM IMAGE AS compiler
ARG GREETING
COPY src /src
RUN --mount=type=cache,target=/cache --mount=type=secret,id=token --mount=type=ssh \
    echo >>/cache/builds && echo $GREETING $(cat /src/version) $(wc -l </cache/builds) $(wc -c </run/secrets/token) $(stat -c %a /src/lib) \
    $(ssh-add -l | cut -d' ' -f1) >/page
FROM IMAGE AS server
COPY --from=compiler /page /page
COPY --from=assets logo /logo
USER 1234
FROM scratch AS unused
RUN false
`

// search is a script that prints each secret marker that it finds in the environment variables and files that it can read, including those
// of other processes.
const search = `(cat /proc/[0-9]*/environ; for root in "" /proc/[0-9]*/root; do ` +
	`find $root/cache $root/.steading $root/home $root/run $root/dev/shm $root/etc $root/var -type f -size -100k -exec cat {} +; done) ` +
	`2>/dev/null | tr '\0' '\n' | grep -o 'marker-of-[a-z]*' | sort -u | sed s/marker-of-/found:/; echo $((1+1)) ends`

// A developer is a member who has a checkout, and no tool other than the plugin.
type developer struct {
	harness.PluginUser

	t         *testing.T
	name, dir string
	image     string
}

func (d developer) write(files map[string]string) {
	for name, content := range files {
		must(d.t, os.MkdirAll(filepath.Dir(filepath.Join(d.dir, name)), 0o755))
		must(d.t, os.WriteFile(filepath.Join(d.dir, name), []byte(strings.ReplaceAll(content, "IMAGE", d.image)), 0o644))
	}
}

func (d developer) command(flags string) *exec.Cmd {
	cmd := d.Command(d.t.Context(), strings.Fields("up --no-sync --cpu 200m --memory 256Mi --storage 3Gi "+flags)...)
	cmd.Dir = d.dir
	cmd.Env = append(cmd.Env, "PATH="+d.t.TempDir())
	return cmd
}

func (d developer) up(flags string, code int, phrases ...string) string {
	d.t.Helper()
	cmd := d.command(flags)
	out, _ := cmd.CombinedOutput()
	d.judge(cmd, string(out), code, phrases)
	return string(out)
}

func (d developer) judge(cmd *exec.Cmd, out string, code int, phrases []string) {
	d.t.Helper()
	d.t.Logf("%s: %s\n%s", d.name, cmd.Args[1:], out)
	if got := cmd.ProcessState.ExitCode(); got != code {
		d.t.Errorf("exit code %d, want %d", got, code)
	}
	for _, phrase := range phrases {
		if !strings.Contains(out, phrase) {
			d.t.Errorf("the output lacks %q", phrase)
		}
	}
}

// step builds and pushes an image with the given additional Dockerfile lines, and deploys nothing.
func (d developer) step(lines string, code int, phrases ...string) string {
	d.t.Helper()
	d.write(map[string]string{"step.yaml": "name: step\nservices: {one: {build: step}}", "step/Dockerfile": "FROM IMAGE\n" + lines})
	return d.up("-f step.yaml --build --dry-run=server", code, phrases...)
}

// interrupt starts a build step that would never finish, and calls disturb while it runs.
func (d developer) interrupt(disturb func(*exec.Cmd), code int, phrases ...string) {
	d.t.Helper()
	d.write(map[string]string{"step/Dockerfile": "FROM IMAGE\nRUN echo under $((1+1)) way; sleep 7777"})
	cmd := d.command("-f step.yaml --build --dry-run=server")
	screen, err := os.Create(filepath.Join(d.t.TempDir(), "screen"))
	must(d.t, err)
	cmd.Stdout, cmd.Stderr = screen, screen
	must(d.t, errors.Join(cmd.Start(), screen.Close()))
	shown := func() string {
		text, _ := os.ReadFile(screen.Name())
		return string(text)
	}
	harness.Eventually(d.t, "the step runs", func(context.Context) error {
		if !strings.Contains(shown(), "under 2 way") {
			return errors.New(shown())
		}
		return nil
	})
	disturb(cmd)
	_ = cmd.Wait()
	d.judge(cmd, shown(), code, phrases)
}

func (d developer) builder() *steading.Environment {
	return harness.Environment("builds", names.Builder(d.name, ""))
}

// buildingTenant returns a tenant whose pull and push Secrets have markers as passwords, so that the script search can detect a leak.
func buildingTenant(t *testing.T) *steading.Tenant {
	t.Helper()
	ref := func(use string) *steading.LocalSecretReference {
		config := fmt.Sprintf(`{"auths": {%q: {"username": "builds", "password": "marker-of-%s"}}}`, suite.Registry.Host(), use)
		suite.Create(t, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "builds-" + use},
			Type:       corev1.SecretTypeDockerConfigJson, StringData: map[string]string{corev1.DockerConfigJsonKey: config},
		})
		return &steading.LocalSecretReference{Name: "builds-" + use}
	}
	return suite.NewTenant(t, "builds", steading.TenantSpec{
		Members:  []steading.Subject{{Kind: "User", Name: "ada"}, {Kind: "User", Name: "bob"}},
		Registry: &steading.Registry{Prefix: suite.Registry.Host() + "/builds", PullSecretRef: ref("pulls"), Public: true}, // The registry ignores credentials.
		Builds:   &steading.Builds{PushSecretRef: ref("pushes"), Size: steading.MustResources("1", "512Mi", "500Mi")},
		Quota:    steading.Quota{Total: steading.MustResources("1500m", "8Gi", "20Gi")}, // There is room for one builder at a time.
	})
}

func TestBuildsInTheCluster(t *testing.T) {
	beginLong(t)
	must(t, suite.StartBuilds(t.Context()))
	image, err := suite.Registry.PushPrograms(t.Context(), func(string) {}, "builds/base:1", local.Program{File: "/usr/bin/ssh-add", Debian: "openssh-client"})
	must(t, err)
	tenant := buildingTenant(t)
	ada := developer{suite.PluginUser(t, "ada"), t, "ada", t.TempDir(), image}
	bob := developer{suite.PluginUser(t, "bob"), t, "bob", t.TempDir(), image}

	buildAndRebuild(ada)
	if t.Failed() {
		return
	}
	ada.step("RUN echo the cause; false", 1, "the cause", "RUN echo the cause; false", "the build failed")
	ada.step("RUN tail /dev/zero", 1, "has run out of its 512Mi of memory")
	ada.step("RUN dd if=/dev/zero of=/large bs=1M count=600; sleep 600", 1, "has run out of its 500Mi of storage")
	ada.step("RUN true", 0, "pushing to")
	endBuilds(ada)

	ada.step("RUN --mount=type=cache,target=/cache echo marker-of-ada | tee /cache/note /note", 0)
	const searching = "RUN --mount=type=cache,target=/cache " + search + "; false"
	ada.step(searching, 1, "found:ada") // Control: the search would find this cache if it were shared.
	harness.Change(t, &suite, tenant, func(tenant *steading.Tenant) { tenant.Spec.Builds.StopAfterIdle = "20s" })
	found := bob.step(searching, 1, "The build is waiting for capacity", "2 ends")
	// Search the builder's container directly. A build step that escapes BuildKit's sandbox has the same access as the builder's user.
	found += bob.Run(t, "exec", "builds/"+bob.builder().Name, "--", "sh", "-c", search)
	if !strings.Contains(found, "found:pulls") || strings.Contains(found, "found:pushes") || strings.Contains(found, "found:ada") {
		t.Errorf("want only the credential that pulls, got:\n%s", found)
	}
	ada.up("", 0, "unchanged:")
	if power := harness.Get(t, &suite, ada.builder()).Status.Power; power != steading.PowerStopped {
		t.Errorf("after an up without a change the builder is %s, want it stopped", power)
	}
	ada.step("RUN --mount=type=cache,target=/cache cat /cache/note | tr - +", 0, "marker+of+ada")
}

func buildAndRebuild(d developer) {
	_, private, err := ed25519.GenerateKey(nil)
	must(d.t, err)
	key, err := ssh.MarshalPrivateKey(private, "")
	must(d.t, err)
	d.write(map[string]string{
		"compose.yaml": strings.ReplaceAll(builtStack, "KEY", filepath.Join(d.dir, "key")), "key": string(pem.EncodeToMemory(key)), "token": "12345",
		"assets/logo": "logo", "web/Dockerfile": builtDockerfile, "web/src/version": "one", "web/src/lib/large": strings.Repeat("x", 2<<20),
	})
	environment := "builds/" + names.PersonalEnvironment("shop", d.name)
	serves := func(want string) {
		d.t.Helper()
		d.Want(d.t, "exec "+environment+" web -- cat /page /logo", 0, want)
	}
	d.up("", 0, "Starting builder builds/builder-ada-", "pushing to "+names.BuilderRepository(suite.Registry.Host()+"/builds", "builds", "ada", "", "shop-web"))
	serves("hello one 1 5 755 256 logo")
	d.Want(d.t, "exec "+environment+" web -- stat -c %u /copied/version", 0, "1234")
	d.write(map[string]string{"web/src/version": "two"})
	d.up("", 0, "sent 2 of") // The file is sent twice: for the build context, and for the copy.
	serves("hello two 2 5 755 256 logo")

	d.write(map[string]string{"chain.yaml": `name: chain
services:
  base: {build: {context: assets, dockerfile_inline: "FROM IMAGE\nENV BASE=7"}, profiles: [build]}
  app: {build: {context: assets, dockerfile_inline: "FROM shared\nRUN echo on $$((BASE*6))", additional_contexts: {shared: "service:base"}}}`})
	d.up("builds/chain -f chain.yaml --build --dry-run=server", 0, "using the image of service base for shared", "on 42")

	d.write(map[string]string{".devcontainer/devcontainer.json": `{"build": {"dockerfile": "Dockerfile"}}`, ".devcontainer/Dockerfile": "FROM IMAGE\nRUN echo for $((1+1)) editors"})
	d.up("builds/dev --devcontainer --build --dry-run=server", 0, "for 2 editors", "pushing to")
}

func endBuilds(d developer) {
	namespace := names.EnvironmentNamespace("builds", d.builder().Name)
	d.interrupt(func(cmd *exec.Cmd) { must(d.t, cmd.Process.Signal(os.Interrupt)) }, 130)
	harness.Eventually(d.t, "Ctrl-C has ended the step", func(context.Context) error {
		if processes, code := d.Try(d.t, "exec", "builds/"+d.builder().Name, "--", "ps"); code != 0 || strings.Contains(processes, "sleep 7777") {
			return errors.New(processes)
		}
		return nil
	})
	d.interrupt(func(*exec.Cmd) { suite.Delete(d.t, new(runtimePod(d.t, namespace))) }, 1, `run "up" again`)
	d.step("RUN true && true", 0, "pushing to")
}
