package names

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
)

// Names through which users without the cluster's own credentials access its API server.
const (
	// AccountPrefix is the prefix of every user and group name that the platform issues. It prevents them from receiving permissions that a
	// cluster has bound to the same name from an identity provider.
	AccountPrefix = "login:"
	// AccountsNamespace contains the ServiceAccounts that may impersonate those users.
	AccountsNamespace = "steading-accounts"
	// AccountRolePrefix begins the names of their ClusterRoles and bindings. The ServiceAccount's name follows.
	AccountRolePrefix = "steading:account:"
	// Registrar is the ServiceAccount in steading-system that provider-runtime uses to write those ServiceAccounts, ClusterRoles and
	// bindings.
	Registrar = "steading-registrar"
)

// AccountUser returns the name with [AccountPrefix], adding the prefix if it is missing.
func AccountUser(name string) string { return AccountPrefix + strings.TrimPrefix(name, AccountPrefix) }

// Account returns the name of a user's Account. The name is derived from the user, so that no user has two Accounts.
func Account(user string) string { return accountLabel(user, user) }

// AccountServiceAccount names the ServiceAccount that may impersonate an Account's user with exactly these groups, which must be sorted. A
// token therefore remains valid when another session has different groups.
func AccountServiceAccount(user, accountUID string, groups []string) string {
	return accountLabel(user, accountUID+"\n"+strings.Join(groups, "\n"))
}

func accountLabel(user, unique string) string {
	sum := sha256.Sum256([]byte(unique))
	return labelFor(strings.TrimPrefix(user, AccountPrefix), 40, false) + "-" + hex.EncodeToString(sum[:8])
}
