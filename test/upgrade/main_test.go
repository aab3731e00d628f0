//go:build node

package upgrade

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/upgrade/released"
)

// thisTree and oldTree are the roots of the two source trees.
const thisTree = "../.."

var (
	oldTree string
	suite   harness.Suite

	first = flag.Bool("first", false, "start from the first release, instead of the last")
)

// TestMain starts a platform of a release. Only packages, charts and image come from there; the cluster is this tree's.
func TestMain(m *testing.M) {
	if err := local.CanRunNode(context.Background(), func(line string) { fmt.Println(line) }); err != nil {
		os.Exit(released.Skip(err))
	}
	flag.Parse()
	commit := released.Last
	if *first {
		commit = released.First
	}
	os.Exit(released.With(thisTree, commit, func(dir string) int {
		oldTree = dir
		if err := allowOlderKubernetes(); err != nil {
			fmt.Println("cannot prepare the release's chart:", err)
			return 1
		}
		return suite.Run(m, platform.Options{
			Name: "upgrade", Node: local.NodeContainerd, Source: oldTree, Edge: true,
			// A life takes seconds here. Crossplane's circuit breaker would take that for a composite that never settles.
			CrossplaneArgs: []string{"--circuit-breaker-burst=10000"},
		})
	}))
}

// allowOlderKubernetes is the one change to the first release: its chart asks for a newer Kubernetes than it needs, and than runs here.
func allowOlderKubernetes() error {
	file := filepath.Join(oldTree, "cluster/install/Chart.yaml")
	chart, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return os.WriteFile(file, bytes.Replace(chart, []byte(">=1.35.0-0"), []byte(">=1.32.0-0"), 1), 0o600)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
