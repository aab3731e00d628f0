package up_test

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// newUpgradedCluster returns a cluster whose environment an earlier plugin has written, with the records of that plugin.
func newUpgradedCluster(t *testing.T, cache string) *cluster {
	t.Helper()
	c := newCluster(t, map[string]string{"compose.yaml": `{name: shop, services: {cache: {image: "` + cache + `"}, web: {image: x, ulimits: {core: 0}}}}`})
	c.wantExit("up", 0)
	c.edit(func(e *steading.Environment) {
		e.Annotations[names.AnnotationComposeSources] = `{"cache":{"files":["compose.yaml"],"has07":true,"ownStores":true},"web":{"files":["compose.yaml"],"postponed":true}}`
	})
	return c
}

func (c *cluster) dropUlimits() {
	c.edit(func(e *steading.Environment) { e.Spec.Services[1].Ulimits = nil })
}

func TestOnlyTheFirstChangeAfterAnUpgradeWarnsOfLostMemory(t *testing.T) {
	c := newUpgradedCluster(t, "redis:7")
	if out := c.wantExit("up", 0); strings.Contains(out, "may restart") {
		t.Errorf("an up that changes no service announces restarts:\n%s", out)
	}
	c.dropUlimits()
	c.wantExit("up", 0, "all of its services may restart", "a restart of cache loses the data", "This changes and restarts web")
	if len(c.shop().Spec.Services[1].Ulimits) != 1 {
		t.Error("up has not applied the setting that the earlier plugin omitted")
	}
	c.dropUlimits()
	if out := c.wantExit("up", 0); strings.Contains(out, "may restart") {
		t.Errorf("a later change announces restarts:\n%s", out)
	}

	c = newUpgradedCluster(t, "postgres:17")
	c.dropUlimits()
	if out := c.wantExit("up", 0, "all of its services may restart"); strings.Contains(out, "in memory") {
		t.Errorf("up warns of a database that loses nothing:\n%s", out)
	}
}

func TestAResizeAfterAnUpgradeWarnsOfLostMemory(t *testing.T) {
	c := newUpgradedCluster(t, "redis:7")
	c.wantExit("up --storage 13Gi", 0, "all of its services may restart", "a restart of cache loses the data")
	if out := c.wantExit("up --storage 14Gi", 0); strings.Contains(out, "may restart") {
		t.Errorf("a later resize announces restarts:\n%s", out)
	}
}
