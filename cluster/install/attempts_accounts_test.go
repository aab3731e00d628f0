package install

import "github.com/steading-dev/steading/apis/names"

func attemptsOnAccounts() map[string]map[string]attempt {
	registrar := account(names.SystemNamespace, names.Registrar)
	const (
		head   = "apiVersion: rbac.authorization.k8s.io/v1\n"
		ada    = "name: 'steading:account:ada'"
		hers   = "{kind: ServiceAccount, namespace: steading-accounts, name: ada}"
		onlyAs = "may only impersonate users and groups whose names begin with login:"
	)
	role := func(metadata, rest string) func(reason, want string) attempt {
		return func(reason, want string) attempt {
			return attempt{reason: reason, as: registrar, do: create(head + "kind: ClusterRole\nmetadata: {" + metadata + "}\n" + rest), want: want}
		}
	}
	as := func(resource, names string) string {
		return "rules: [{apiGroups: [''], resources: [" + resource + "], verbs: [impersonate], resourceNames: [" + names + "]}]"
	}
	bind := func(reason, role, subject, want string) attempt {
		return attempt{reason: reason, as: registrar, want: want, do: create(head + "kind: ClusterRoleBinding\nmetadata: {" + ada + "}\n" +
			"roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: '" + role + "'}\nsubjects: [" + subject + "]")}
	}
	return map[string]map[string]attempt{
		"refuse-other-accounts": {
			"a person":        role(ada, as("users", "'login:ada'"))("That is its job.", ""),
			"her groups":      role(ada, as("groups", "'login:dev', 'login:ops'"))("As above.", ""),
			"her binding":     bind("As above.", "steading:account:ada", hers, ""),
			"the operators":   role(ada, as("groups", "'login:dev', 'steading:operators'"))("No sign-in makes an operator.", onlyAs),
			"a system name":   role(ada, as("users", "'system:admin'"))("Nor an administrator.", onlyAs),
			"any name":        role(ada, as("users", ""))("A rule without names allows all.", onlyAs),
			"other resources": role(ada, as("users, serviceaccounts", "'login:ada'"))("It is for people.", onlyAs),
			"another verb":    role(ada, "rules: [{apiGroups: [''], resources: [secrets], verbs: [get]}]")("Tenants give the rights.", onlyAs),
			"a label":         role(ada+", labels: {a: b}", as("users", "'login:ada'"))("Another role could take it in.", onlyAs),
			"another name":    role("name: mine", as("users", "'login:ada'"))("Somebody may have bound that name.", "named steading:account:<name>"),
			"another role":    bind("RBAC lets it bind any.", "cluster-admin", hers, "the ClusterRole of the same name"),
			"another subject": bind("Only accounts act as people.", "steading:account:ada", "{kind: Group, name: 'system:authenticated'}", "ServiceAccounts in steading-accounts"),
			"another's role":  {reason: "It removes only its own.", as: registrar, do: remove("ClusterRole.rbac.authorization.k8s.io/v1 /view"), want: "ClusterRole view"},
		},
	}
}
