package install

import "testing"

func TestATenantGetsItsBackupsFromThePlatformsDefaults(t *testing.T) {
	k3s.want(t, withStore+" --print tenant", "kind: Tenant", "!backup")
	installed(t).want(t, "install --dry-run --version 0.9.0 --object-store", "the environments of acme start to be backed up each night", "!Give the tenant")
	installed(t).want(t, "install --dry-run --version 0.9.0", "!start to be backed up")
}
