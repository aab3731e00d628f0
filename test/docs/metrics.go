package docs

import (
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local/platform"
)

// testMetricsAreDocumented checks that docs/reference/metrics.md lists our metrics that the processes serve. The generator ensures that it
// lists nothing else.
func testMetricsAreDocumented(t *testing.T) {
	suite.NewTenant(t, "measured", steading.TenantSpec{}) // A process that has done nothing serves no metrics.
	suite.WantMetricsDocumented(t, platform.Function, platform.Provider)
}
