//go:build long && node

package install

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/local"
)

// TestEachAlertFires evaluates the alerts with Prometheus's own engine, using the series in testdata/alerts.yaml.
func TestEachAlertFires(t *testing.T) {
	const promtool = "/usr/bin/promtool"
	if err := local.InstallPrograms(t.Context(), func(line string) { t.Log(line) }, "the test of alerts", map[string]string{promtool: "prometheus"}); err != nil {
		t.Fatal(err)
	}
	cases, err := os.ReadFile("testdata/alerts.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var tested []string
	for _, found := range regexp.MustCompile(`alertname="(\w+)"`).FindAllSubmatch(cases, -1) {
		tested = append(tested, string(found[1]))
	}
	for _, a := range alerts(t) {
		if !slices.Contains(tested, a.Alert) {
			t.Errorf("%s has no case in testdata/alerts.yaml", a.Alert)
		}
	}
	rules, err := yaml.Marshal(read(t, "monitoring/20-alerts.yaml")[0].Object["spec"])
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for name, content := range map[string][]byte{"rules.yaml": rules, "cases.yaml": cases} {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if out, err := exec.Command(promtool, "test", "rules", filepath.Join(dir, "cases.yaml")).CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
