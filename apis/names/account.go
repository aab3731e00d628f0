package names

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
)

// Names by which people without a login of the cluster's own reach its API server.
const (
	// AccountPrefix begins the name of every user and group that the platform issues. So none of them has what a cluster has bound to
	// the same name at an identity provider.
	AccountPrefix = "login:"
	// AccountsNamespace holds the ServiceAccounts that may act as those users.
	AccountsNamespace = "steading-accounts"
	// AccountRolePrefix begins the names of their ClusterRoles and bindings. The ServiceAccount's name follows.
	AccountRolePrefix = "steading:account:"
	// Registrar is the ServiceAccount in steading-system as which provider-runtime writes all three.
	Registrar = "steading-registrar"
)

// AccountUser returns a name with [AccountPrefix], which it may have already.
func AccountUser(name string) string { return AccountPrefix + strings.TrimPrefix(name, AccountPrefix) }

// Account names the Account of a user, so that no user has two.
func Account(user string) string { return accountLabel(user, user) }

// AccountServiceAccount names the ServiceAccount that may act as an Account's user with exactly these groups, which are sorted. A
// token thus keeps working when another session brings other groups.
func AccountServiceAccount(user, accountUID string, groups []string) string {
	return accountLabel(user, accountUID+"\n"+strings.Join(groups, "\n"))
}

func accountLabel(user, unique string) string {
	sum := sha256.Sum256([]byte(unique))
	return labelFor(strings.TrimPrefix(user, AccountPrefix), 40, false) + "-" + hex.EncodeToString(sum[:8])
}
