package install

func attemptsOnEngines() map[string]map[string]attempt {
	const cache = "Workload.engine.steading.dev/v1alpha1 steading-system/cache"
	own, asPackage := account("steading-system", "provider-engine"), account("crossplane-system", "provider-engine")
	node := func(namespace string) string {
		return "apiVersion: engine.steading.dev/v1alpha1\nkind: EngineNode\nmetadata: {name: forge, namespace: " + namespace + "}\n" +
			"spec: {forProvider: {endpoint: 'tcp://forge.example.com:2376', credentialsSecretRef: {name: forge}}}"
	}
	workload := func(namespace, fields string) string {
		return "apiVersion: engine.steading.dev/v1alpha1\nkind: Workload\nmetadata: {name: job, namespace: " + namespace + "}\n" +
			"spec: {forProvider: {image: job, resources: {cpu: 1, memory: 1Gi}, " + fields + "}}"
	}
	confined := func(fields, want string) attempt {
		return attempt{reason: "A tenant's code runs in it, whoever writes it.", as: operator, do: create(workload("tenant-acme", fields)), want: want}
	}
	return map[string]map[string]attempt{
		"refuse-changing-engines": {
			"an operator adds a node":  {reason: "Machines are the operators'.", as: pureOperator, do: create(node("steading-system"))},
			"an operator's bind mount": {reason: "The machine is his.", as: pureOperator, do: create(workload("steading-system", "node: a, host: {mounts: [{hostPath: /srv, path: /srv}]}"))},
			"a confined workload":      confined("group: a, capabilities: {drop: [ALL], add: [CHOWN]}", ""),
			"a bind mount":             confined("group: a, host: {mounts: [{hostPath: /srv, path: /srv}]}", "may not use bind mounts"),
			"privileged mode":          confined("group: a, host: {privileged: true}", "privileged mode"),
			"the host's files":         confined("group: a, host: {raw: true}", "raw filesystem"),
			"the host's network":       confined("group: a, host: {network: true}", "host networks"),
			"a capability":             confined("group: a, capabilities: {add: [SYS_ADMIN]}", "may not add a capability"),
			"a node by name":           confined("node: a", "must specify a group"),
			"an operator deletes":      {reason: "As above.", as: pureOperator, do: remove(cache)},
			"the provider reports":     {reason: "It keeps the status.", as: asPackage, do: changeStatus(cache, "status: {atProvider: {state: Running}}")},
			"the namespace is deleted": {reason: "Kubernetes empties it.", as: garbageCollector, do: remove(cache)},
			"a node elsewhere":         {reason: "The provider has no rights there.", as: operator, do: create(node("tenant-acme")), want: "belongs in namespace steading-system"},
			"somebody adds a node":     {reason: "RBAC alone gives no machine.", as: argocd, do: create(node("steading-system")), want: "only operators"},
			"somebody deletes":         {reason: "As above.", as: argocd, do: remove(cache), want: "only operators"},
			"the provider decides":     {reason: "It only reports.", as: asPackage, do: change(cache, "spec: {forProvider: {image: other}}"), want: "only operators"},
			"the provider deletes":     {reason: "As above.", as: asPackage, do: remove(cache), want: "only operators"},
		},
		"refuse-provider-engine-elsewhere": {
			"its lease":     {reason: "It elects a leader.", as: own, do: create("apiVersion: coordination.k8s.io/v1\nkind: Lease\nmetadata: {name: provider-engine, namespace: steading-system}")},
			"another lease": {reason: "Others elect leaders.", as: asPackage, do: create(lease("kube-system")), want: "may not write leases"},
			"a ConfigMap":   {reason: "It makes none.", as: asPackage, do: create(configMap("kube-system")), want: "may not write configmaps"},
			"a Secret":      {reason: "It only reads them.", as: asPackage, do: create(credentials("forge", "steading-system")), want: "may not write secrets"},
		},
	}
}
