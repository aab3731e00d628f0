package doctor

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/test/fakes/imageregistry"
)

func TestATenantThatPushesToDockerHubIsAWarning(t *testing.T) {
	const others = "items:\n- metadata: {name: plain}\n- {metadata: {name: globex}, spec: {registry: {prefix: ghcr.io/globex}}}"
	for list, want := range map[string]finding{
		others: {trace.Good, "no public repository"},
		others + "\n- {metadata: {name: acme}, spec: {registry: {prefix: docker.io/acme, public: true}}}": {trace.Good, "no public repository"},
		others + "\n- {metadata: {name: acme}, spec: {registry: {prefix: docker.io/acme}}}":               {trace.Waiting, "acme: Docker Hub creates public repositories"},
	} {
		server := httptest.NewServer(answers{"/apis/steading.dev/v1alpha1/namespaces/steading-system/tenants": list})
		got := cluster{Caller: client.For(&rest.Config{Host: server.URL}, "")}.checkBuiltImages(t.Context())
		server.Close()
		if got.state != want.state || !strings.HasPrefix(got.text, want.text) {
			t.Errorf("with %s: got %+v, want %+v", list, got, want)
		}
	}
}

func TestATenantWhoseBuiltImagesArePublicIsListed(t *testing.T) {
	open := httptest.NewServer(registry.New(registry.Logger(log.New(io.Discard, "", 0))))
	defer open.Close()
	public := imageregistry.Start(t, http.StatusOK)
	for about, tc := range map[string]struct {
		host, settings, want string
	}{
		"a builder":            {public, "}, builds: {pushSecretRef: {name: push}}", "acme: built images can be read"},
		"a local docker":       {public, "}", "acme: built images can be read"},
		"a marked registry":    {public, ", public: true}", "no public repository"},
		"a private registry":   {imageregistry.Start(t, http.StatusUnauthorized), "}", "no public repository"},
		"an open registry":     {open.Listener.Addr().String(), "}", "no public repository"},
		"an unexpected answer": {imageregistry.Start(t, http.StatusBadRequest), "}", "not checked"},
	} {
		digest, _ := empty.Image.Digest()
		image, err := name.NewDigest(tc.host + "/acme/web@" + digest.String())
		if err == nil {
			err = remote.Write(image, empty.Image, remote.WithAuth(&authn.Basic{Username: "ada", Password: imageregistry.Password}))
		}
		if err != nil {
			t.Fatal(err)
		}
		server := httptest.NewServer(answers{
			"/apis/steading.dev/v1alpha1/namespaces/steading-system/tenants":  fmt.Sprintf(`items: [{metadata: {name: acme}, spec: {registry: {prefix: "%s/acme"%s}}]`, tc.host, tc.settings),
			"/apis/steading.dev/v1alpha1/namespaces/tenant-acme/environments": fmt.Sprintf(`items: [{spec: {services: [{name: web, image: %q}]}}]`, image),
		})
		got := cluster{Caller: client.For(&rest.Config{Host: server.URL}, "")}.checkBuiltImages(t.Context())
		server.Close()
		if !strings.Contains(got.text, tc.want) {
			t.Errorf("%s: got %+v, want %q", about, got, tc.want)
		}
	}
}
