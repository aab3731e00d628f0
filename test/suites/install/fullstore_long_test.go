//go:build node && long

package install

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/steading-dev/steading/test/harness/browser"
)

const (
	nearlyFull = "the built-in object store is at least 80% full"
	// awaitReason waits until the reason that follows it is the reason of the Tenant's condition BackedUp.
	awaitReason = `kubectl wait -n steading-system tenant/acme --timeout=5m --for=jsonpath='{.status.conditions[?(@.type=="BackedUp")].reason}'=`
	// storeTenths is the number of backups whose data would fill the store.
	storeTenths = 10
)

// TestFullStoreWarnsFirstAndIsRepairedAsAdvised fills a store of 50Mi on the node's disk, which does not enforce that size.
func TestFullStoreWarnsFirstAndIsRepairedAsAdvised(t *testing.T) {
	c := newCluster(t)
	c.run(t, "echo 'objectStore: {size: 50Mi}' >small.yaml; kubectl steading install --yes --skip-proof --tenant acme --values small.yaml"+c.flags)
	c.run(t, "kubectl steading create acme/dev --image $HOST/local/busybox:1 -- sleep 86400")
	c.run(t, awaitReason+"OnSchedule")

	taken := 0
	for strings.Contains(c.storeFinding(t), "✓") {
		if taken == storeTenths {
			t.Fatal("the store has accepted its size without a warning")
		}
		taken++
		c.run(t, backUpNewData(taken)) // The test fails here if a backup is refused before the warning.
	}
	c.run(t, awaitReason+"StoreNearlyFull")
	c.run(t, "kubectl steading status", nearlyFull)
	warning := c.run(t, "kubectl steading status tenant/acme", nearlyFull)
	serve, _ := c.command(t, "exec kubectl steading ui --no-browser")
	serve.Stdout = nil
	c.run(t, "curl --silent --show-error --fail --location --cookie-jar cookies '"+browser.Serve(t, serve)+"' | grep -F 'object store'", nearlyFull)

	// A backup briefly needs twice its size, so the next one or two no longer fit.
	c.run(t, "! { "+backUpNewData(taken+1)+" && "+backUpNewData(taken+2)+"; }", "the bucket is full")

	// The cluster has no ingress controller, so doctor may fail for another reason.
	advice := c.run(t, printedCommand(t, warning, "doctor")+" || true", "backups by tenant: acme", "acme (StoreNearlyFull)")
	c.run(t, printedCommand(t, advice, "bundles delete"), "deleted acme/")
	c.run(t, "timeout 120 sh -c 'until kubectl steading backups acme/dev | grep Lost; do sleep 1; done'")
	c.run(t, "kubectl steading bundles verify acme", fmt.Sprintf("acme/backup-%d/", taken))
	c.run(t, backUpNewData(taken+3))
	c.run(t, awaitReason+"OnSchedule")
	if finding := c.storeFinding(t); !strings.Contains(finding, "✓") {
		t.Errorf("doctor still reports %q", finding)
	}
}

// backUpNewData returns a script that replaces the environment's data with 5Mi of other data, and takes a backup.
func backUpNewData(number int) string {
	return fmt.Sprintf("%s'head -c 5242880 /dev/urandom >~/data' && kubectl steading backup acme/dev --name backup-%d --timeout 5m", inDev, number)
}

// storeFinding returns doctor's line about the object store.
func (c *cluster) storeFinding(t *testing.T) string {
	t.Helper()
	return c.run(t, "{ kubectl steading doctor 2>&1 || true; } | grep 'Object store'", "of 50.0Mi free")
}

// printedCommand returns the first command in an output that has the given subcommand and ends its line.
func printedCommand(t *testing.T, output, subcommand string) string {
	t.Helper()
	command := regexp.MustCompile(`(?m)kubectl steading ` + subcommand + `( [-./\w]+)*$`).FindString(output)
	if command == "" {
		t.Fatalf("found no command kubectl steading %s in %q", subcommand, output)
	}
	return command
}
