//go:build node

package upgrade

import (
	"context"
	"flag"
	"fmt"
	"os"
	"testing"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/needs"
	"github.com/steading-dev/steading/test/upgrade/released"
)

// thisTree and oldTree are the roots of the two source trees.
const thisTree = "../.."

// oldest is the oldest release with services.
const oldest = "v0.3.0"

var (
	oldTree string
	from    = released.Last()
	suite   harness.Suite
)

// fromPrevious reports whether the upgrade starts from the previous release, and not from [oldest].
func fromPrevious() bool { return from == released.Last() }

func TestMain(m *testing.M) {
	flag.Func("from", "start from "+oldest+" instead of the previous release", func(version string) (err error) {
		if version != oldest && version != released.Last().Version {
			return fmt.Errorf("the scenarios support only %s and %s", oldest, released.Last().Version)
		}
		from, err = released.Named(version)
		return err
	})
	flag.Parse()
	os.Exit(run(m))
}

// run starts a platform with the release installed. Only the packages, charts and images come from the release. The cluster is set up by
// this source tree.
func run(m *testing.M) int {
	ctx := context.Background()
	err := local.CanRunNode(ctx, func(line string) { fmt.Println(line) })
	if err != nil {
		return needs.MissingForSuite(err)
	}
	if oldTree, err = os.MkdirTemp("", "steading-released-"); err != nil {
		fmt.Println("cannot make a folder for the release:", err)
		return 1
	}
	defer os.RemoveAll(oldTree) //nolint:errcheck // The directory is temporary.
	if err := from.CheckOut(ctx, thisTree, oldTree); err != nil {
		return needs.MissingForSuite(err)
	}
	if err := prepareRelease(); err != nil {
		fmt.Println("cannot prepare the release:", err)
		return 1
	}
	return suite.Run(m, platform.Options{
		Name: "upgrade", Node: local.NodeContainerd, Source: oldTree, Edge: true, Addresses: true, Backups: true,
	})
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
