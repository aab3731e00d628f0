package security

import (
	"slices"
	"testing"

	"github.com/steading-dev/steading/test/rbacaudit"
)

// testLeastPower runs the whole lifecycle of tenants, and expects each verb of the permissions table to be used, except the rare ones.
func testLeastPower(t *testing.T) {
	bound := live(t)
	table, used := rbacaudit.ReadTable(t, rbacaudit.TableFile), suite.WantRightsKept(t)
	// The API server checks the verb bind within the request that creates a binding, and does not log that check.
	for _, r := range table {
		if slices.Contains(r.Verbs, "bind") && !slices.ContainsFunc(r.Names, func(n string) bool { return !bound[n] }) {
			used.Add(r, "bind")
		}
	}
	used.Want(t, table)
}
