//go:build node && long

package node

import (
	"context"
	_ "embed"
	"encoding/csv"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/steading-dev/steading/apis/usage"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/toolchain"
	"github.com/steading-dev/steading/package/build"
	"github.com/steading-dev/steading/test/harness"
)

//go:embed testdata/metrics-server.yaml
var metricsServer string

// busyScript keeps 64 MiB in memory, and uses all the CPU time that its limit allows.
const busyScript = `dd if=/dev/zero of=/dev/null bs=64M`

// TestUsageIsSampledFromMetricsServer waits for one of provider-runtime's samples, which takes up to a quarter of an hour.
func TestUsageIsSampledFromMetricsServer(t *testing.T) {
	beginLong(t)
	tools, err := local.BuildTools(t.Context(), func(line string) { t.Log(line) }, toolchain.MetricsServer)
	must(t, err)
	image := suite.PushImage(t, build.Program{Name: "metrics-server", File: tools.Path(toolchain.MetricsServer)}, "metrics-server", "1").Pinned()
	must(t, suite.Plane.Deploy(t.Context(), []byte(strings.Replace(metricsServer, "image: IMAGE", "image: "+image, 1))))

	suite.NewTenant(t, "sampled", steading.TenantSpec{})
	environment := func(name, script string) *steading.Environment {
		return small("sampled", name, &steading.Runtime{Image: suite.Registry.Host() + "/local/busybox:1", Command: []string{"sh", "-c", script}})
	}
	busy, idle := environment("busy", busyScript), environment("idle", "sleep 1d")
	suite.Create(t, busy, idle)
	for _, e := range []*steading.Environment{busy, idle} {
		suite.WaitFor(t, e, "ready", harness.Ready)
		harness.Eventually(t, "metrics-server has measured "+e.Name, func(context.Context) error { return kubectlIn(t, e, "top", "pod").Run() })
	}

	// The sample is due at a fixed time, which may be later than the timeout of a condition.
	due := time.Now().Truncate(usage.SampleInterval).Add(usage.SampleInterval)
	t.Logf("the next sample is due at %s", due.Format(time.TimeOnly))
	time.Sleep(time.Until(due))
	operator := suite.PluginUser(t, "opal", "steading:operators")
	var peaks map[string]peak
	harness.Eventually(t, "both environments have a sample", func(ctx context.Context) error {
		out, err := operator.Command(ctx, "usage", "sampled", "-o", "csv").Output()
		peaks = peaksIn(t, string(out))
		if err != nil || len(peaks) != 2 {
			return fmt.Errorf("usage printed %q (%w)", out, err)
		}
		return nil
	})
	t.Logf("the peaks are %+v", peaks)
	if p := peaks["busy"]; p.cpu < 0.05 || p.cpu > 0.4 || p.memoryMi < 60 || p.memoryMi > 256 {
		t.Errorf("busy has %+v, want up to its size of 0.3 CPUs, and between 64Mi and 256Mi", p)
	}
	if p := peaks["idle"]; p.cpu >= 0.05 || p.memoryMi >= 60 {
		t.Errorf("idle has %+v", p)
	}
}

type peak struct{ cpu, memoryMi float64 }

// peaksIn returns the peaks of the environments that have a sample in the output of usage.
func peaksIn(t *testing.T, report string) map[string]peak {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(report)).ReadAll()
	must(t, err)
	peaks := map[string]peak{}
	for _, row := range rows {
		cell := func(column string) string { return row[slices.Index(rows[0], column)] }
		cpu, cpuErr := strconv.ParseFloat(cell("peak_cpu"), 64)
		memory, memoryErr := strconv.ParseFloat(cell("peak_memory_gi"), 64)
		if cpuErr == nil && memoryErr == nil {
			peaks[cell("environment")] = peak{cpu, memory * 1024}
		}
	}
	return peaks
}
