//go:build node

package node

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/tarball"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/test/harness"
)

// testFirstSteps does what a new user does after make up, with only the commands that the README names.
func testFirstSteps(t *testing.T) {
	must(t, local.InstallPrograms(t.Context(), func(line string) { t.Log(line) }, t.Name(), map[string]string{"/usr/bin/curl": "curl", "/usr/bin/ssh": "openssh-client"}))
	up := makeUp.printed
	for _, text := range []string{"Pods run in real containers", "The first example is running at http://web.globex-hello.localhost:", "Ready: all examples", "\nWeb UI: "} {
		if !strings.Contains(up, text) {
			t.Fatalf("want %q in what make up prints:\n%s", text, up)
		}
	}
	typed(t, "platform status", "edge/kube-apiserver", "environment/web")

	t.Run("the page", func(t *testing.T) {
		resp, err := http.Get(regexp.MustCompile(`\nWeb UI: (\S+)`).FindStringSubmatch(up)[1])
		must(t, err)
		defer resp.Body.Close() //nolint:errcheck // A close error does not matter after reading.
		if body, _ := io.ReadAll(resp.Body); !strings.Contains(string(body), "globex") {
			t.Errorf("got %s, want the tenant globex in:\n%s", resp.Status, body)
		}
	})
	t.Run("an address", func(t *testing.T) {
		address := regexp.MustCompile(`http://web\.globex-hello\.localhost:\d+`).FindString(up)
		if address == "" {
			t.Fatal("make up prints no address of hello")
		}
		typed(t, "curl -fsS --noproxy '*' --retry 60 --retry-delay 1 --retry-all-errors "+address, "Hello from Steading")
		typed(t, "! kubectl get environments -A | grep external-dns")
	})
	t.Run("a URL requires sign-in by default", func(t *testing.T) {
		typed(t, `kubectl wait environment/web -n tenant-globex --for=condition=Exposed --timeout=5m
url=$(kubectl get environment web -n tenant-globex -o jsonpath='{.status.url}')
timeout 120 sh -c "until curl -s --noproxy '*' -o /dev/null -w '%{http_code}' $url | grep 401; do sleep 1; done"`, "401")
	})
	t.Run("logs and a shell", func(t *testing.T) {
		typed(t, "kubectl steading logs hello", "on port 8080")
		typed(t, "echo 'wget -qO- 127.0.0.1:8080' | kubectl steading exec -i hello -- sh", "Hello from Steading")
	})
	t.Run("a second person", func(t *testing.T) {
		// Other tests use the kubeconfig concurrently, so Ada's context is written to a copy.
		typed(t, `export XDG_CONFIG_HOME=`+t.TempDir()+`
cp "$KUBECONFIG" $XDG_CONFIG_HOME/config
export KUBECONFIG=$XDG_CONFIG_HOME/config
kubectl steading share hello --work --with login:ada
kubectl steading login "$(kubectl steading invite ada --tenant globex)"
timeout 120 sh -c 'until kubectl get environment hello; do sleep 0.2; done'
kubectl steading whoami
kubectl steading config-ssh --ssh-config $XDG_CONFIG_HOME/ssh
ssh -F $XDG_CONFIG_HOME/ssh globex.hello.steading 'echo $((6*7)) by ssh'
kubectl steading logout --yes
kubectl steading whoami`, "Signed in as login:ada", "member", "42 by ssh", "operator")
	})
	t.Run("an image of one's own", func(t *testing.T) {
		file := filepath.Join(t.TempDir(), "app.tar")
		save(t, strings.TrimSpace(typed(t, "echo $STEADING_REGISTRY"))+"/local/busybox:1", "app:7", file)
		typed(t, "kubectl steading create globex/app --cpu 250m --image $(platform load "+file+")")
		typed(t, "kubectl steading status app", "/loaded/app:7")
		typed(t, "kubectl steading exec app -- sh -c 'echo $((6*7))'", "42")
		typed(t, "! platform load doc.go", "docker save")
	})
	t.Run("a way out", func(t *testing.T) {
		// Use an IP address reserved for documentation, which the node reaches only by its default route. It needs no cleanup, because it
		// is removed with the platform's network link.
		const address = "198.51.100.77"
		typed(t, `ip address add `+address+`/32 dev steading$(echo $STEADING_REGISTRY | cut -d. -f2)`)
		l, err := net.Listen("tcp", address+":0")
		must(t, err)
		server := &httptest.Server{Listener: l, Config: &http.Server{
			ReadHeaderTimeout: time.Minute,
			Handler:           http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprint(w, "beyond the node") }),
		}}
		server.Start()
		defer server.Close()
		typed(t, "kubectl steading exec hello -- wget -qO- "+server.URL, "beyond the node")
	})
	t.Run("the first backup", func(t *testing.T) {
		commands := strings.Join(harness.Documented(t, "../../../docs/use/backups.md", "## The first backup"), "\n")
		t.Log(typed(t, commands, "Backup first is complete", "index.html was restored"))
		typed(t, "kubectl steading exec hello -- wget -qO- 127.0.0.1:8080", "Hello from Steading")
	})
}

// save writes a variant of a registry's image to a file, as docker save does.
func save(t *testing.T, from, as, file string) {
	t.Helper()
	source, err := name.NewTag(from)
	must(t, err)
	tag, err := name.NewTag(as)
	must(t, err)
	image, err := remote.Image(source)
	must(t, err)
	// Make the image distinct, because a node reports only one digest for an image that has several.
	image, err = mutate.Config(image, v1.Config{Cmd: []string{"sh"}, Env: []string{"PATH=/bin"}, Labels: map[string]string{"saved": as}})
	must(t, err)
	must(t, tarball.WriteToFile(file, tag, image))
}
