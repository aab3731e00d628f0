package install

import (
	"os"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestOnlyANewTenantGetsKeepObsolete(t *testing.T) {
	const line = withStore + " --print tenant"
	k3s.want(t, line, "keepObsolete: 30d")
	installedWithStore(t, withStore).want(t, line, "keepDeleted: 30d", "!keepObsolete")
	k3s.with(storeVolumeIn("Released", "Retain")).want(t, line, "keepDeleted: 30d", "!keepObsolete")
	if nightlyBackups().KeepObsolete != "" {
		t.Error("--bucket and --object-store give existing Tenants spec.backup.keepObsolete")
	}
}

// The simulation cannot import this package, because no provider may depend on the plugin.
func TestTheSimulatedYearUsesThePrintedBackupSettings(t *testing.T) {
	text, err := os.ReadFile("../../../providers/backup/lifetime/testdata/tenant.yaml")
	must(t, err)
	var simulated, printed steading.Tenant
	must(t, yaml.UnmarshalStrict(text, &simulated))
	must(t, yaml.Unmarshal([]byte(k3s.run(t, withStore+" --print tenant")), &printed))
	if diff := cmp.Diff(simulated.Spec.Backup, printed.Spec.Backup); diff != "" {
		t.Errorf("-simulated, +printed:\n%s", diff)
	}
}
