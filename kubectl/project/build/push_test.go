//go:build unix

package build

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/random"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"github.com/steading-dev/steading/internal/publicrepo"
)

// relayingDocker is a script that passes its arguments to the test through one FIFO, and reads the exit code and the output from another.
const relayingDocker = `#!/bin/sh
echo "$@" >"$0.in"
read -r code output <"$0.out"
echo "$output"
exit "$code"
`

// A strictRegistry is a registry whose tags are immutable, with a fake docker that pushes to it. Each build produces a new image.
type strictRegistry struct {
	host string
	// private makes pulls require a credential.
	private bool
	tags    sync.Map
	built   map[string]v1.Image
}

func newStrictRegistry(t *testing.T, private bool) *strictRegistry {
	t.Helper()
	s, inner := &strictRegistry{private: private, built: map[string]v1.Image{}}, registry.New(registry.Logger(log.New(io.Discard, "", 0)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, _, authenticated := r.BasicAuth(); s.private && !authenticated {
			w.Header().Set("WWW-Authenticate", `Basic realm="test"`)
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		if r.Method == http.MethodPut && strings.Contains(r.URL.Path, "/manifests/") && !strings.Contains(r.URL.Path, "sha256:") {
			if _, exists := s.tags.LoadOrStore(r.URL.Path, true); exists {
				http.Error(w, `{"errors": [{"code": "TAG_INVALID"}]}`, http.StatusBadRequest)
				return
			}
		}
		inner.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	s.host = server.Listener.Addr().String()
	t.Setenv("DOCKER_CONFIG", write(t, t.TempDir(), "config.json", "{}"))
	s.serveDocker(t)
	return s
}

func (s *strictRegistry) serveDocker(t *testing.T) {
	t.Helper()
	docker := filepath.Join(t.TempDir(), "docker")
	must(0, os.WriteFile(docker, []byte(relayingDocker), 0o700))
	must(0, syscall.Mkfifo(docker+".in", 0o600))
	must(0, syscall.Mkfifo(docker+".out", 0o600))
	t.Setenv("PATH", filepath.Dir(docker))
	go func() {
		for {
			args := strings.Fields(string(must(os.ReadFile(docker + ".in"))))
			if len(args) == 0 {
				return
			}
			must(0, os.WriteFile(docker+".out", []byte(s.run(args)+"\n"), 0o600))
		}
	}()
	t.Cleanup(func() { must(0, os.WriteFile(docker+".in", nil, 0o600)) })
}

// run returns the exit code and the output of a docker command.
func (s *strictRegistry) run(args []string) string {
	switch args[0] {
	case "build":
		s.built[strings.TrimPrefix(args[2], "--tag=")] = must(random.Image(1, 1))
	case "image":
		_, architecture, _ := strings.Cut(args[len(args)-1], "-linux-")
		return "0 linux/" + cmp.Or(architecture, "amd64") + " {}"
	case "tag":
		s.built[args[2]] = s.built[args[1]]
	case "push":
		if err := remote.Write(must(name.ParseReference(args[1])), s.built[args[1]], remote.WithAuthFromKeychain(authn.DefaultKeychain)); err != nil {
			return "1"
		}
		return fmt.Sprint("0 digest: ", must(s.built[args[1]].Digest()))
	}
	return "0"
}

// build returns the image and the output of a build.
func (s *strictRegistry) build(t *testing.T, afresh bool, platforms ...string) (image, output string) {
	t.Helper()
	var out bytes.Buffer
	b := &Builder{Platforms: platforms, Afresh: afresh, Log: &out}
	images, err := b.Build(t.Context(), []Recipe{{Name: "web", Repository: s.host + "/shop-web", From: "base"}})
	if err != nil {
		t.Fatal(err, "\n", &out)
	}
	return images["web"], out.String()
}

func TestARebuildWorksWithImmutableTagsAndTheNextBuildKeepsItsImage(t *testing.T) {
	s := newStrictRegistry(t, false)
	for _, platforms := range [][]string{{"linux/amd64"}, {"linux/amd64", "linux/arm64"}} {
		earlier, _ := s.build(t, false, platforms...)
		for range 2 {
			rebuilt, _ := s.build(t, true, platforms...)
			next, output := s.build(t, false, platforms...)
			if rebuilt == earlier || next != rebuilt || !strings.Contains(output, "unchanged") {
				t.Errorf("%s: the rebuild of %s is %s, and the next build returns %s:\n%s", platforms, earlier, rebuilt, next, output)
			}
			earlier = rebuilt
		}
	}
}

func TestDockerDoesNotPushToAPublicRepositoryWithACredential(t *testing.T) {
	for name, tc := range map[string]struct {
		credential, private, refused bool
		// public is the path of the prefix that the Tenant marks as public.
		public string
	}{
		"a public repository":  {credential: true, refused: true},
		"a marked prefix":      {credential: true, public: "/acme"},
		"another prefix":       {credential: true, public: "/acm", refused: true},
		"a private repository": {credential: true, private: true},
		"an open registry":     {},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStrictRegistry(t, tc.private)
			if tc.credential {
				write(t, os.Getenv("DOCKER_CONFIG"), "config.json", fmt.Sprintf(`{"auths": {%q: {"username": "ada", "password": "secret"}}}`, s.host))
			}
			var out strings.Builder
			b := &Builder{Platforms: amd64, Log: &out}
			if tc.public != "" {
				b.PublicPrefix = s.host + tc.public
			}
			_, err := b.Build(t.Context(), []Recipe{{Name: "web", Repository: s.host + "/acme/web", From: "base"}})
			if errors.Is(err, publicrepo.ErrPublic) != tc.refused || (err != nil) != tc.refused || strings.Contains(out.String(), "building") == tc.refused {
				t.Errorf("got %v, after:\n%s", err, &out)
			}
		})
	}
}

func TestOnDockerHub(t *testing.T) {
	for prefix, want := range map[string]bool{
		"acme": true, "docker.io/acme": true, "index.docker.io/acme": true, "registry-1.docker.io/acme": true,
		"": false, "ghcr.io/acme": false, "docker.io.example.com/acme": false, "localhost:5000": false,
	} {
		if got := OnDockerHub(prefix); got != want {
			t.Errorf("%q: got %t", prefix, got)
		}
	}
}
