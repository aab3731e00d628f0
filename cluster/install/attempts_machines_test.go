package install

import (
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/test/harness/apirequest"
)

// attemptsOnMachines returns additional attempts for the policies of engines.
func attemptsOnMachines() map[string]map[string]attempt {
	engine := account("crossplane-system", "provider-engine")
	workload := func(fields string) apirequest.Deed {
		return create("apiVersion: engine.steading.dev/v1alpha1\nkind: Workload\nmetadata: {name: acme-box, namespace: steading-system}\n" +
			"spec: {forProvider: {node: acme-forge, image: a, resources: {cpu: 1, memory: 1Gi}" + fields + "}}")
	}
	const composed = ", environment: {identity: {tenant: acme, uid: a}, claim: {namespace: tenant-acme, name: box}, caps: {cpu: 1, memory: 1Gi, storage: 0}}"
	binding := func(namespace, role, to string) apirequest.Deed {
		return create("apiVersion: rbac.authorization.k8s.io/v1\nkind: RoleBinding\nmetadata: {name: steading-machine-forge, namespace: " + namespace + "}\n" +
			"roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: '" + role + "'}\n" +
			"subjects: [{kind: ServiceAccount, namespace: steading-system, name: " + to + "}]")
	}
	kept := func(of string) apirequest.Deed {
		return create("apiVersion: v1\nkind: Secret\nmetadata: {name: acme-forge-credential, namespace: steading-system}\ntype: steading.dev/" + of + "-credential")
	}
	const reader, refused = names.MachineReaderRole, "may not write rolebindings"
	return map[string]map[string]attempt{
		"refuse-changing-engines": {
			"Crossplane composes":        {reason: "It serves a claim.", as: crossplane, do: workload(composed)},
			"Crossplane without a claim": {reason: "Such a Workload is not confined.", as: crossplane, do: workload(""), want: "only operators"},
			"an environment's privilege": {reason: "A tenant's code runs in it.", as: crossplane, do: workload(composed + ", host: {privileged: true}"), want: "privileged mode"},
			"a claim's Workload by hand": {reason: "It has an environment's home.", as: operator, do: workload(composed), want: "is composed from a claim"},
		},
		"refuse-provider-engine-elsewhere": {
			"a machine's credential": {reason: "It keeps the last good one.", as: engine, do: kept("machine")},
			"a cluster's credential": {reason: "That is provider-runtime's.", as: engine, do: kept("context"), want: "may not write secrets"},
			"reading for a machine":  {reason: "The credential is there.", as: engine, do: binding("tenant-acme", reader, "provider-engine")},
			"reading elsewhere":      {reason: "No claim is there.", as: engine, do: binding("kube-system", reader, "provider-engine"), want: refused},
			"another role":           {reason: "It needs one.", as: engine, do: binding("tenant-acme", "admin", "provider-engine"), want: refused},
			"another account":        {reason: "It gives rights to nobody.", as: engine, do: binding("tenant-acme", reader, "other"), want: refused},
		},
	}
}
