package imageconfig

import (
	"context"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/oci"
)

func TestAnImageIsReadOnceAndOutlivesItsRegistry(t *testing.T) {
	var pulls atomic.Int32
	handler := registry.New(registry.Logger(log.New(io.Discard, "", 0)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet && strings.Contains(r.URL.Path, "/blobs/") {
			pulls.Add(1)
		}
		handler.ServeHTTP(w, r)
	}))
	defer server.Close()
	host := server.Listener.Addr().String()
	image, err := mutate.Config(empty.Image, v1.Config{Cmd: []string{"bash"}, Volumes: map[string]struct{}{"/data/": {}, "/sys/fs/cgroup": {}}})
	if err != nil {
		t.Fatal(err)
	}
	index := mutate.AppendManifests(empty.Index,
		mutate.IndexAddendum{Add: empty.Image, Descriptor: v1.Descriptor{Platform: &v1.Platform{OS: "unknown"}}},
		mutate.IndexAddendum{Add: image, Descriptor: v1.Descriptor{Platform: &v1.Platform{OS: "linux"}}})
	tag, err := name.NewTag(host + "/library/db:1")
	if err == nil {
		err = remote.WriteIndex(tag, index)
	}
	if err != nil {
		t.Fatal(err)
	}

	r, c, known := NewReader(), oci.Client{Insecure: []string{host}}, Facts{Image: tag.String(), Volumes: []string{"/found"}}
	have := r.Update(t.Context(), c, known)
	want := Facts{Image: tag.String(), Digest: have.Digest, Volumes: []string{"/data", "/found"}, Cmd: []string{"bash"}}
	again := r.Update(t.Context(), c, known)
	server.Close()
	for _, f := range []Facts{have, again, r.Update(t.Context(), c, Of(map[string]string{Annotation: have.String()}))} {
		if diff := cmp.Diff(want, f); diff != "" {
			t.Errorf("-want, +have:\n%s", diff)
		}
	}
	if pulls.Load() != 1 {
		t.Errorf("the configuration was read %d times", pulls.Load())
	}
}

func TestInitFor(t *testing.T) {
	node := Facts{Entrypoint: []string{"docker-entrypoint.sh"}, Cmd: []string{"node"}}
	for name, tc := range map[string]struct {
		facts   Facts
		runtime steading.Runtime
		want    Init
	}{
		"an interpreter":                  {node, steading.Runtime{}, Agent},
		"other arguments":                 {node, steading.Runtime{Args: []string{"postgres"}}, Agent},
		"declined":                        {node, steading.Runtime{Init: new(false)}, NoInit},
		"an image with tini":              {Facts{Entrypoint: []string{"/usr/bin/tini", "--"}, Cmd: []string{"node"}}, steading.Runtime{}, NoInit},
		"an image with s6-overlay":        {Facts{Entrypoint: []string{"/init"}}, steading.Runtime{}, NoInit},
		"asked for, with a known command": {node, steading.Runtime{Init: new(true)}, Agent},
		"an unknown image":                {Facts{}, steading.Runtime{Args: []string{"bash"}}, NoInit},
		"asked for":                       {Facts{}, steading.Runtime{Init: new(true)}, Pause},
		"a command":                       {Facts{}, steading.Runtime{Command: []string{"sleep"}}, Agent},
		"a command, declined":             {node, steading.Runtime{Command: []string{"sleep"}, Init: new(false)}, NoInit},
		"s6-overlay":                      {node, steading.Runtime{Command: []string{"/init"}}, NoInit},
	} {
		if have := tc.facts.InitFor(tc.runtime.Container().Service); have != tc.want {
			t.Errorf("%s: have %q, want %q", name, have, tc.want)
		}
	}
}

// configured is a fake registry whose only image has this configuration.
type configured v1.Config

func (configured) Digest(context.Context, string) (string, error) { return "sha256:aa", nil }

func (c configured) Config(context.Context, string, string) (v1.Config, error) {
	return v1.Config(c), nil
}

func TestArgumentsAreTheCommandOfAnImageWithoutAnEntrypoint(t *testing.T) {
	for want, image := range map[string]configured{
		"/app serve":       {},
		"/init /app serve": {Entrypoint: []string{"/init"}},
		"":                 {Entrypoint: []string{strings.Repeat("x", longestCommand+1)}},
	} {
		stored := Facts{Image: "shop:1", Digest: "sha256:aa"}
		facts := Of(map[string]string{Annotation: NewReader().Update(t.Context(), image, stored).String()})
		if got := strings.Join(facts.CommandOf(steading.Service{Args: []string{"/app", "serve"}}), " "); got != want {
			t.Errorf("the command is %q, want %q", got, want)
		}
	}
}
