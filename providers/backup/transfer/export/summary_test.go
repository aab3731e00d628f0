package export

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

func TestExportSumsUpItsEnvironments(t *testing.T) {
	for phases, want := range map[string]string{
		"":                  "Failed there is no Environment",
		"Pending Pending":   "Pending 0:",
		"Failed Pending":    "Running 1:",
		"Verifying Pending": "Running 0:",
		"Complete Failed":   "Failed 1:",
		"Skipped":           "Failed 0:",
		"Complete Skipped":  "Complete not included: environment 1",
	} {
		x := &v1alpha1.TenantExport{}
		for i, phase := range strings.Fields(phases) {
			x.Status.Environments = append(x.Status.Environments, v1alpha1.EnvironmentExport{Name: strconv.Itoa(i), Progress: v1alpha1.Progress{Phase: v1alpha1.Phase(phase)}})
		}
		Summarize(x)
		if have := fmt.Sprint(x.Status.Phase, " ", x.Status.Message); !strings.HasPrefix(have, want) || framework.IsReady(&x.Status) != strings.HasPrefix(want, "Complete") {
			t.Errorf("%s: %s, %v; want %s", phases, have, x.Status.Conditions, want)
		}
	}
}
