//go:build node && long

package install

import (
	"archive/tar"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
)

// allowDockerHub adds the registry that the chart allows by default to the test's own registry.
const allowDockerHub = " --allow-images docker.io/library"

// wantPackageExamplesToRun applies the examples of the installed Configuration package in order. The node cannot pull from Docker Hub, so
// an Environment is planned as it is published, and then runs with a web server from the test's registry.
func (c *cluster) wantPackageExamplesToRun(t *testing.T) {
	t.Helper()
	c.extendImage(t, c.Registry.Host()+"/local/busybox:1", "library/nginx:1.28", func(config *v1.Config) {
		config.Cmd = []string{"sh", "-c", "echo hello >/tmp/index.html; exec httpd -f -p 80 -h /tmp"}
	})
	for example := range strings.SplitSeq(strings.TrimPrefix(c.packageExamples(t), "---\n"), "\n---\n") {
		must(t, os.WriteFile(filepath.Join(c.dir, "example.yaml"), []byte(example), 0o600))
		if strings.Contains(example, "\nkind: Environment\n") {
			c.run(t, "kubectl steading plan -f example.yaml")
			c.run(t, `sed -i "s|image: \"|&$HOST/library/|" example.yaml; cat example.yaml`, c.Registry.Host())
		}
		c.run(t, "kubectl apply -f example.yaml; kubectl wait -f example.yaml --for=condition=Ready --timeout=5m")
	}
	c.run(t, "kubectl wait environment/blog -n tenant-example --for=jsonpath='{.status.keepDeleted}'=30d --timeout=2m")
	c.run(t, "kubectl steading exec example/blog -- wget -qO- http://127.0.0.1:80", "hello")
}

// packageExamples returns the examples in the Configuration package that was pushed to the registry.
func (c *cluster) packageExamples(t *testing.T) string {
	t.Helper()
	tag, err := name.NewTag(c.Registry.Host() + "/steading-dev/configuration-steading:" + version)
	must(t, err)
	image, err := remote.Image(tag, remote.WithContext(t.Context()), remote.WithPlatform(v1.Platform{OS: "linux", Architecture: runtime.GOARCH}))
	must(t, err)
	content := mutate.Extract(image)
	defer content.Close() //nolint:errcheck // The image is only read.
	for files := tar.NewReader(content); ; {
		h, err := files.Next()
		if err != nil {
			t.Fatalf("cannot find the package's examples: %v", err)
		}
		if h.Name == ".up/examples.yaml" {
			text, err := io.ReadAll(files)
			must(t, err)
			return string(text)
		}
	}
}
