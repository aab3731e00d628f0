package install

func attemptsOnBackups() map[string]map[string]attempt {
	const (
		nightly = "TenantExport.backup.steading.dev/v1alpha1 tenant-acme/nightly"
		origin  = "Origin.backup.steading.dev/v1alpha1 steading-system/acme-dev"
		task    = "Task.runtime.steading.dev/v1alpha1 steading-system/acme-dev"
		values  = "Secret.v1 tenant-acme/closed.compose"
		// needy identifies a stored Environment whose hook lists a nonexistent component or service in needs.
		needy = "Environment.steading.dev/v1alpha1 tenant-acme/needy"
	)
	own, asPackage := account("steading-system", "provider-backup"), account("crossplane-system", "provider-backup")
	runtime := account("crossplane-system", "provider-runtime")
	export := func(namespace, rest string) string {
		return "apiVersion: backup.steading.dev/v1alpha1\nkind: TenantExport\nmetadata: {name: now, namespace: " + namespace + "}\n" + rest
	}
	secret := func(namespace, kind string) string {
		return "apiVersion: v1\nkind: Secret\nmetadata: {name: new, namespace: " + namespace + "}\ntype: " + kind
	}
	binding := func(namespace, role, account string) string {
		return "apiVersion: rbac.authorization.k8s.io/v1\nkind: RoleBinding\nmetadata: {name: steading-backup-dev, namespace: " + namespace + "}\n" +
			"roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: '" + role + "'}\n" +
			"subjects: [{kind: ServiceAccount, namespace: steading-system, name: " + account + "}]"
	}
	needs := func(names string) string {
		return "{type: runtime, services: [{name: db, image: postgres}], components: [{name: cloud, chart: cloud, version: 1.0.0, hooks: {needs: [" + names + "]}}]}"
	}
	const role, orders, binds = "steading:backup-secrets", "may write only the Secrets of Tasks", "may bind only"
	return map[string]map[string]attempt{
		"refuse-forging-backups": {
			"an owner exports":       {reason: "It needs no spec.", as: owner, do: create(export("tenant-acme", ""))},
			"the provider schedules": {reason: "That is its job.", as: own, do: create(export("tenant-acme", "spec: {trigger: Schedule}"))},
			"the provider reports":   {reason: "It keeps the status.", as: asPackage, do: changeStatus(nightly, "status: {phase: Complete}")},
			"an owner schedules":     {reason: "It would push good backups out.", as: owner, do: create(export("tenant-acme", "spec: {trigger: Schedule}")), want: "may set spec.trigger; remove the field"},
			"somebody reports":       {reason: "Retention trusts it.", as: argocd, do: changeStatus(nightly, "status: {phase: Complete}"), want: "may write the status"},
			"an update exports":      {reason: "It asks as an owner does.", as: runtime, do: create(export("tenant-acme", ""))},
			"an update elsewhere":    {reason: "It serves claims only.", as: runtime, do: create(export("acme-dev", "")), want: "set metadata.namespace"},
			"an export elsewhere":    {reason: "It is nobody's.", as: argocd, do: create(export("tenant-squatter", "")), want: "set metadata.namespace"},
		},
		"refuse-unknown-needs": {
			"needs that exist":        {reason: "The claim has them.", as: owner, do: create(environment("new", "tenant-acme", needs("db, cloud, devops")))},
			"a wrong name":            {reason: "No clone could start.", as: owner, do: create(environment("new", "tenant-acme", needs("db, cache"))), want: `hooks.needs names "cache"`},
			"a stored claim changes":  {reason: "Its wrong name is old.", as: owner, do: change(needy, "spec: {runtime: {image: newer}}")},
			"a second wrong name":     {reason: "That one is new.", as: owner, do: change(needy, "spec: {runtime: {hooks: {needs: [gone, lost]}}}"), want: `"lost"`},
			"a needed service leaves": {reason: "The name was right.", as: owner, do: change(needy, "spec: {services: null}"), want: `"db"`},
			"a recovery":              {reason: "The claim was stored.", as: operator, do: create(environment("new", "tenant-acme, annotations: {steading.dev/adopt-from: lost}", needs("cache")))},
		},
		"refuse-provider-backup-elsewhere": {
			"its lease":             {reason: "It elects a leader.", as: own, do: create("apiVersion: coordination.k8s.io/v1\nkind: Lease\nmetadata: {name: provider-backup, namespace: steading-system}")},
			"an order":              {reason: "Units read it.", as: own, do: create(secret("steading-system", "steading.dev/task-order"))},
			"a copy":                {reason: "A last backup reads it.", as: own, do: create(secret("steading-system", "steading.dev/reference-copy"))},
			"its binding":           {reason: "It reads what claims name.", as: own, do: create(binding("tenant-acme", role, "provider-backup"))},
			"a Secret comes back":   {reason: "A claim names it.", as: asPackage, do: create(secret("tenant-acme", "Opaque"))},
			"a key comes back":      {reason: "A claim names it.", as: asPackage, do: change(values, "data: {added: dHdv}")},
			"the first key":         {reason: "A claim names it.", as: asPackage, do: change("Secret.v1 tenant-acme/db-values", "data: {added: dHdv}")},
			"changing a value":      {reason: "Others use it.", as: asPackage, do: change(values, "data: {kept: dHdv}"), want: orders},
			"removing a key":        {reason: "Others use it.", as: asPackage, do: change(values, "data: {kept: null}"), want: orders},
			"labeling a Secret":     {reason: "The label allows its deletion.", as: asPackage, do: change("Secret.v1 tenant-acme/db-values", "metadata: {labels: {steading.dev/compose-of: a}}"), want: orders},
			"another lease":         {reason: "Others elect leaders.", as: asPackage, do: create(lease("kube-system")), want: "may write only the Lease"},
			"a ConfigMap elsewhere": {reason: "No claim names it.", as: asPackage, do: create(configMap("kube-system")), want: orders},
			"a Secret of operators": {reason: "It only reads them.", as: own, do: create(secret("steading-system", "Opaque")), want: orders},
			"deleting a Secret":     {reason: "What exists stays.", as: asPackage, do: remove("Secret.v1 tenant-acme/db-values"), want: orders},
			"a compose Secret":      {reason: "Its environment is gone.", as: asPackage, do: remove("Secret.v1 tenant-acme/closed.compose")},
			"a binding elsewhere":   {reason: "It has no way into environments.", as: own, do: create(binding("acme-dev", role, "provider-backup")), want: binds},
			"a binding of another":  {reason: "It gives nothing away.", as: own, do: create(binding("tenant-acme", role, "default")), want: binds},
			"another role":          {reason: "It needs one.", as: asPackage, do: create(binding("tenant-acme", "view", "provider-backup")), want: binds},
		},
		"refuse-changing-managed-resources": {
			"a task is renewed":        {reason: "provider-backup writes it.", as: own, do: change(task, "spec: {forProvider: {renewedUntil: '2031-01-01T00:00:00Z'}}")},
			"a task is reported on":    {reason: "provider-runtime runs it.", as: runtime, do: changeStatus(task, "status: {atProvider: {restoredFrom: x}}")},
			"an origin is reported on": {reason: "provider-backup keeps it.", as: asPackage, do: changeStatus(origin, "status: {atProvider: {phase: Running}}")},
			"somebody changes a task":  {reason: "It runs code in an environment.", as: argocd, do: change(task, "spec: {forProvider: {unitImage: mine}}"), want: "managed by provider-backup"},
			"an origin is redirected":  {reason: "The claim decides.", as: asPackage, do: change(origin, "spec: {forProvider: {from: {export: other}}}"), want: "metadata and status only"},
		},
		"refuse-deleting-managed-resources": {
			"a task is done":          {reason: "provider-backup ends it.", as: own, do: remove(task)},
			"an operator ends a task": {reason: "That ends its pause.", as: operator, do: remove(task)},
			"an origin is deleted":    {reason: "It goes with its claim.", as: asPackage, do: remove(origin), want: "deleted with its claim"},
		},
	}
}
