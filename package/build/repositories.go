package build

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
)

// dockerHub lists the hostnames of Docker Hub, whose repository names consist of only an account and a name.
var dockerHub = []string{"docker.io", "index.docker.io", "registry-1.docker.io"}

func (o Options) flat() bool { return o.Flat || slices.Contains(dockerHub, o.Registry) }

// repositoryOf returns the repository to which an artifact is published. In a flat layout, charts/runtime becomes runtime-chart. A
// component's chart gets no such suffix, because Environments and backups refer to the chart by its name.
func (o Options) repositoryOf(artifact string) string {
	if !o.flat() {
		return path.Join(o.path(), artifact)
	}
	if chart, ok := strings.CutPrefix(artifact, "charts/"); ok {
		return path.Join(o.path(), chart+"-chart")
	}
	return path.Join(o.path(), strings.TrimPrefix(artifact, ComponentCharts))
}

// settingsFile is the path of the example ClusterProviderConfig in the source tree.
const settingsFile = "package/provider-runtime/examples/clusterproviderconfig.yaml"

// published matches the name of an artifact in the source files.
var published = regexp.MustCompile(regexp.QuoteMeta(publicRegistry+"/") + `[a-z/-]+`)

// Settings returns the example ClusterProviderConfig, with its references changed to the repositories that a build with these options
// publishes to.
func Settings(o Options) (string, error) {
	o, err := o.complete()
	if err != nil {
		return "", err
	}
	example, err := fs.ReadFile(os.DirFS(o.RepoDir), settingsFile)
	if err != nil {
		return "", fmt.Errorf("cannot read the example settings: %w", err)
	}
	return published.ReplaceAllStringFunc(string(example), func(name string) string {
		return o.repositoryOf(strings.TrimPrefix(name, publicRegistry+"/"))
	}), nil
}
