//go:build node

package firsthour

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/tarball"

	"github.com/steading-dev/steading/local/host"
	"github.com/steading-dev/steading/test/harness"
)

func TestFirstHour(t *testing.T) {
	if err := host.CanRunContainers(t.Context()); err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	sh := &shell{profile: fmt.Sprintf("platform() { %[1]s/steading-local --state-dir=%[1]s/state \"$@\"; }\n", dir)}
	sh.want(t, "go build -buildvcs=false -o "+dir+" ../../local/cmd/steading-local")
	t.Cleanup(func() { sh.want(t, "platform down") })
	up := sh.want(t, "platform up --node=auto --timeout=10m", "pods: real containers", "environment/hello", "\npage: ")
	t.Log(up)
	sh.profile += strings.Join(regexp.MustCompile(`(?m)^export .*\n`).FindAllString(up, -1), "")

	t.Run("the page", func(t *testing.T) {
		_, address, _ := strings.Cut(up, "\npage: ")
		resp, err := http.Get(strings.TrimSpace(address))
		must(t, err)
		defer resp.Body.Close() //nolint:errcheck // Only read.
		if body, _ := io.ReadAll(resp.Body); !strings.Contains(string(body), "globex") {
			t.Errorf("got %s, want the tenant globex in:\n%s", resp.Status, body)
		}
	})
	t.Run("an address", func(t *testing.T) {
		address := regexp.MustCompile(`http://web\.globex-hello\.localhost:\d+`).FindString(up)
		if address == "" {
			t.Fatal("make up prints no address of hello")
		}
		sh.want(t, "curl -fsS --noproxy '*' --retry 60 --retry-delay 1 --retry-all-errors "+address, "Hello from Steading")
		sh.want(t, "! kubectl get environments -A | grep external-dns")
	})
	t.Run("logs and a shell", func(t *testing.T) {
		sh.want(t, "kubectl steading logs hello", "on port 8080")
		sh.want(t, "echo 'wget -qO- 127.0.0.1:8080' | kubectl steading exec -i hello -- sh", "Hello from Steading")
	})
	t.Run("an image of one's own", func(t *testing.T) {
		file := filepath.Join(dir, "app.tar")
		save(t, strings.TrimSpace(sh.want(t, "echo $STEADING_REGISTRY"))+"/local/busybox:1", "app:7", file)
		sh.want(t, "kubectl steading create globex/app --image $(platform load "+file+")")
		sh.want(t, "kubectl steading status app", "/loaded/app:7")
		sh.want(t, "kubectl steading exec app -- sh -c 'echo $((6*7))'", "42")
		sh.want(t, "! platform load doc.go", "docker save")
	})
	t.Run("a way out", func(t *testing.T) {
		// An address for documentation, which the node reaches only by its default route. It ends with the platform's link.
		const address = "198.51.100.77"
		sh.want(t, `ip address add `+address+`/32 dev steading$(echo $STEADING_REGISTRY | cut -d. -f2)`)
		l, err := net.Listen("tcp", address+":0")
		must(t, err)
		server := &httptest.Server{Listener: l, Config: &http.Server{
			ReadHeaderTimeout: time.Minute,
			Handler:           http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprint(w, "beyond the node") }),
		}}
		server.Start()
		defer server.Close()
		sh.want(t, "kubectl steading exec hello -- wget -qO- "+server.URL, "beyond the node")
	})
	t.Run("the first backup", func(t *testing.T) {
		commands := strings.Join(harness.Documented(t, "../../docs/use/backups.md", "## The first backup"), "\n")
		t.Log(sh.want(t, commands, "Backup first is complete", "index.html is back"))
		sh.want(t, "kubectl steading exec hello -- wget -qO- 127.0.0.1:8080", "Hello from Steading")
	})
}

// A shell runs command lines after those that the user has pasted.
type shell struct{ profile string }

func (s *shell) want(t *testing.T, command string, texts ...string) string {
	t.Helper()
	cmd := exec.Command("bash", "-ec", s.profile+command)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+os.DevNull)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", command, err, out)
	}
	for _, text := range texts {
		if !strings.Contains(string(out), text) {
			t.Fatalf("%s: want %q in:\n%s", command, text, out)
		}
	}
	return string(out)
}

// save writes an image of a registry to a file, as docker save does.
func save(t *testing.T, from, as, file string) {
	t.Helper()
	source, err := name.NewTag(from)
	must(t, err)
	tag, err := name.NewTag(as)
	must(t, err)
	image, err := remote.Image(source)
	must(t, err)
	must(t, tarball.WriteToFile(file, tag, image))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
