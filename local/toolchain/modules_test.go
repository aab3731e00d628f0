package toolchain

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"testing"
)

// unaligned lists the tool directories, or single modules in a directory, that may use other module versions than Steading's go.mod. These
// differences cause no additional compilation in "make up".
var unaligned = []string{
	"argocd", "external-secrets", "function-patch-and-transform", "metrics-server", "provider-kubernetes", // Written for older Kubernetes libraries.
	"argocd-newest", "crossplane-newest", // Built with a newer Go, so they share no compiled packages.
	"gitea-runner",                            // Only make forge and its tests build it.
	"containerd-newest",                       // Only make test-node-newest builds it.
	"buildkit",                                // Needs a newer gRPC and containerd.
	"kubernetes", "kubernetes-newest", "node", // Each release compiles only with its own libraries. make up downloads them where it can.
	// Crossplane 2.4 and its CLI do not compile with the API types of 2.5.
	"crossplane github.com/crossplane/crossplane-runtime/v2", "crossplane github.com/crossplane/crossplane/apis/v2",
	"crank github.com/crossplane/crossplane-runtime/v2", "crank github.com/crossplane/crossplane/apis/v2", "crank github.com/crossplane/function-sdk-go",
	"crank github.com/mattn/go-runewidth", "crank github.com/docker/go-connections", "crank github.com/spf13/cast", "openfga github.com/spf13/cast",
	"etcd go.etcd.io/etcd/api/v3", "etcd go.etcd.io/etcd/client/pkg/v3", "etcd go.etcd.io/etcd/client/v3", // They must match etcd's server.
}

// A single module at a different version makes Go recompile everything that imports it, which may be most of Kubernetes' libraries.
func TestTheToolsUseOurVersionsOfModules(t *testing.T) {
	ours, err := requirements(t.Context(), "../..")
	check(t, err)
	folders, err := os.ReadDir("../tools")
	check(t, err)
	modules := []string{recipes[S3].module}
	for _, folder := range folders {
		modules = append(modules, folder.Name())
	}
	for _, name := range modules {
		if slices.Contains(unaligned, name) {
			continue
		}
		theirs, err := requirements(t.Context(), "../tools/"+name)
		check(t, err)
		for module, got := range theirs {
			if want := ours[module]; want != "" && got != want && !slices.Contains(unaligned, name+" "+module) {
				t.Errorf("local/tools/%s requires %s %s, want %s as in go.mod: see contributing/versions.md", name, module, got, want)
			}
		}
	}
}

// A released binary runs with the CRDs and charts of its module, so their versions must match.
func TestReleasesAndModulesHaveTheSameVersion(t *testing.T) {
	for folder, want := range map[string]struct{ module, version string }{
		"etcd":              {"go.etcd.io/etcd/server/v3", etcdVersion},
		"kubernetes":        {"k8s.io/kubernetes", kubernetesVersion},
		"node":              {"k8s.io/kubernetes", kubernetesVersion},
		"kwok":              {"sigs.k8s.io/kwok", kwokVersion},
		"crossplane":        {"github.com/crossplane/crossplane/v2", CrossplaneVersion},
		"crossplane-newest": {"github.com/crossplane/crossplane/v2", newestCrossplane},
		"argocd-newest":     {"github.com/argoproj/argo-cd/v3", argoCDVersion},
	} {
		required, err := requirements(t.Context(), "../tools/"+folder)
		check(t, err)
		if got := required[want.module]; got != want.version {
			t.Errorf("local/tools/%s requires %s %s, but recipe.go says %s", folder, want.module, got, want.version)
		}
	}
}

// requirements returns the versions in a folder's go.mod, by module.
func requirements(ctx context.Context, dir string) (map[string]string, error) {
	// Inside the folder, the go command would download the newer Go that some modules require.
	out, err := runGo(ctx, "", "mod", "edit", "-json", dir+"/go.mod")
	if err != nil {
		return nil, err
	}
	var file struct {
		Require []struct {
			Path    string `json:"Path"`
			Version string `json:"Version"`
		} `json:"Require"`
	}
	if err := json.Unmarshal([]byte(out), &file); err != nil {
		return nil, fmt.Errorf("cannot read go.mod in %s: %w", dir, err)
	}
	versions := map[string]string{}
	for _, r := range file.Require {
		versions[r.Path] = r.Version
	}
	return versions, nil
}
