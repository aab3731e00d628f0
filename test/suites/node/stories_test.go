//go:build node

package node

import (
	"testing"

	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/rbacaudit"
)

// TestStories runs the end-to-end tests in parallel, the longest first. On two cores, the platform and its examples leave about 700m of CPU
// for requests, and an environment requests a quarter of its size, at most 250m. A test must therefore delete a large environment, and keep
// only a small one.
func TestStories(t *testing.T) {
	harness.Together(t, harness.Stories{
		testTutorial, testTheDefaultsLoseNoData, testFirstSteps, testNetworkPolicies, testFailuresAndRollback, testLoginAndWaking, testCodingAgent, testOwnersEnterEnvironments,
		testJobsRunOnce, testPrivateRepositoryAndSecret, testSetUp, testWorkInTheDefaultRuntime, testPackages,
	})
}

// TestUsedPermissionsAreWithinTheTable checks the requests of the end-to-end tests, so it runs after them.
func TestUsedPermissionsAreWithinTheTable(t *testing.T) { wantPowerWithinTheTable(t) }

// wantPowerWithinTheTable expects the roles in cluster/install to be sufficient for all requests of Steading's ServiceAccounts. The check
// is needed because Crossplane's RBAC manager grants them more when they are installed as packages.
func wantPowerWithinTheTable(t *testing.T) {
	t.Helper()
	all := rbacaudit.Requests(t, suite.Plane.AuditLog())
	table := rbacaudit.ReadTable(t, "../../scenarios/security/testdata/power.yaml")
	everybody := func(string) bool { return true }
	if judged := (rbacaudit.Used{}).Judge(t, table, platform.Processes(), everybody, all); judged < 100 {
		t.Errorf("%d requests were judged, so this shows nothing", judged)
	}
}

// TestNoServiceAccountIsClusterAdmin checks that no account is an administrator when Crossplane, its RBAC manager and everything else are
// installed from charts and packages.
func TestNoServiceAccountIsClusterAdmin(t *testing.T) {
	rbacaudit.WantNoAdministrator(t, suite.Admin)
	rbacaudit.WantNoAdministratorUsed(t, rbacaudit.Requests(t, suite.Plane.AuditLog()))
}
