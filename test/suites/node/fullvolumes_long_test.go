//go:build node && long

package node

import (
	"cmp"
	"flag"
	"fmt"
	"testing"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local/blockvolumes"
	"github.com/steading-dev/steading/test/scenarios/fullvolumes"
)

var fillSeed = flag.Uint64("fill-seed", 0, "selects the moments at which the volumes are filled; 0 chooses a new seed")

// TestFullVolumes uses XFS, because the kubelet of some machines may not grow a mounted ext4.
func TestFullVolumes(t *testing.T) {
	beginLong(t)
	const tenant, class = "filled", "xfs"
	suite.Create(t, blockvolumes.StorageClass(class, blockvolumes.XFS, ""))
	offerStorageClass(t, class)
	suite.NewTenant(t, tenant, steading.TenantSpec{
		Owners: []steading.Subject{{Kind: "User", Name: "filler"}}, Classes: &steading.TenantClasses{Allowed: []string{class}, Default: class},
	})
	seed := cmp.Or(*fillSeed, uint64(time.Now().Unix()))
	t.Logf("-fill-seed=%d", seed)
	fullvolumes.Run(t, fullvolumes.Platform{
		Admin: suite.Admin, Owner: suite.PluginUser(t, "filler"), Tenant: tenant, Registry: suite.Registry.Host(),
		KubeletDir: fmt.Sprintf("/proc/%d/root/mnt/kubelet", suite.Plane.Supervisor.Pid("kubelet")),
	}, seed)
}
