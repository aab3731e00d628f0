package names

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
)

// Names of the objects through which users who have no credentials for the cluster access its API server.
const (
	// AccountPrefix is the prefix of every user and group name that the platform issues. Without the prefix, such a user could receive
	// permissions that the cluster has bound to an identity provider's user of the same name.
	AccountPrefix = "login:"
	// AccountsNamespace contains the ServiceAccounts that may impersonate the users of Accounts.
	AccountsNamespace = "steading-accounts"
	// AccountRolePrefix is the name prefix of the ClusterRoles and bindings of the ServiceAccounts in [AccountsNamespace]. The
	// ServiceAccount's name follows the prefix.
	AccountRolePrefix = "steading:account:"
	// Registrar is the ServiceAccount in steading-system that provider-runtime uses to write the ServiceAccounts in [AccountsNamespace],
	// and their ClusterRoles and bindings.
	Registrar = "steading-registrar"
)

// AccountUser returns the name with [AccountPrefix], adding the prefix if it is missing.
func AccountUser(name string) string { return AccountPrefix + strings.TrimPrefix(name, AccountPrefix) }

// Account returns the name of a user's Account. The name is derived from the user, so that no user has two Accounts.
func Account(user string) string { return accountLabel(user, user) }

// AccountServiceAccount names the ServiceAccount that may impersonate an Account's user with exactly the given groups, which must be
// sorted. Each list of groups has its own ServiceAccount, so a token remains valid when another session has different groups.
func AccountServiceAccount(user, accountUID string, groups []string) string {
	return accountLabel(user, accountUID+"\n"+strings.Join(groups, "\n"))
}

func accountLabel(user, unique string) string {
	sum := sha256.Sum256([]byte(unique))
	return labelFor(strings.TrimPrefix(user, AccountPrefix), 40, false) + "-" + hex.EncodeToString(sum[:8])
}
