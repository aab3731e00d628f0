# The permissions of provider-engine. Its ServiceAccount is in steading-system, or in crossplane-system when Crossplane runs it as a
# package.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:provider-engine
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [engine.steading.dev]
  resources: [clusterproviderconfigs, enginegroups, enginenodes, executions, imagebuilds, providerconfigs, providerconfigusages, rawoperations, workloads]
  verbs: [list, watch]
- apiGroups: [engine.steading.dev]
  resources: [clusterproviderconfigs, clusterproviderconfigs/status]
  verbs: [update]
# The Workloads of runners are in their pools' namespaces.
- apiGroups: [engine.steading.dev]
  resources: [workloads, workloads/finalizers, workloads/status]
  verbs: [update]
- apiGroups: [engine.steading.dev]
  resources: [providerconfigusages]
  verbs: [create, delete, update]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
# The provider reports on claims what blocks their deletion. Its relay reads which users a claim belongs to.
- apiGroups: [steading.dev]
  resources: [contexts, environments]
  verbs: [get, list, watch]
- apiGroups: [steading.dev]
  resources: [contexts/status, environments/status]
  verbs: [update]
# The provider grants itself read access to the namespace of a tenant that has a machine: see refuse-provider-engine-elsewhere.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [rolebindings]
  verbs: [create, delete, get, patch]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [clusterroles]
  resourceNames: ["steading:machine-reader"]
  verbs: [bind]
# The provider compares its CRDs with those that it was built with.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  verbs: [list, watch]
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames:
  - clusterproviderconfigs.engine.steading.dev
  - enginegroups.engine.steading.dev
  - enginenodes.engine.steading.dev
  - executions.engine.steading.dev
  - imagebuilds.engine.steading.dev
  - providerconfigs.engine.steading.dev
  - providerconfigusages.engine.steading.dev
  - rawoperations.engine.steading.dev
  - workloads.engine.steading.dev
  verbs: [get]
# The relay registers its own API group while a request needs it, and checks each caller's access.
- apiGroups: [apiregistration.k8s.io]
  resources: [apiservices]
  resourceNames: [v1alpha1.relay.engine.steading.dev]
  verbs: [create, delete, patch]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [extension-apiserver-authentication]
  verbs: [get]
- apiGroups: [authorization.k8s.io]
  resources: [subjectaccessreviews]
  verbs: [create]
- apiGroups: [runtime.steading.dev]
  resources: [accessrequests]
  verbs: [list, watch]
# The relay closes a connection when its session or Account is revoked.
- apiGroups: [runtime.steading.dev]
  resources: [accounts]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: steading:provider-engine
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: steading:provider-engine
subjects:
- kind: ServiceAccount
  name: provider-engine
  namespace: steading-system
- kind: ServiceAccount
  name: provider-engine
  namespace: crossplane-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: provider-engine
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
rules:
# Finalizers and status.
- apiGroups: [engine.steading.dev]
  resources:
  - enginegroups
  - enginegroups/status
  - enginenodes
  - enginenodes/status
  - executions
  - executions/status
  - imagebuilds
  - imagebuilds/status
  - providerconfigs
  - providerconfigs/status
  - rawoperations
  - rawoperations/status
  verbs: [update]
# To record a command's ID before the command starts.
- apiGroups: [engine.steading.dev]
  resources: [executions/status]
  verbs: [patch]
# Required if the admission plugin OwnerReferencesPermissionEnforcement is enabled.
- apiGroups: [engine.steading.dev]
  resources: [enginegroups/finalizers, enginenodes/finalizers, executions/finalizers, imagebuilds/finalizers, rawoperations/finalizers]
  verbs: [update]
# The engine nodes' credentials. The provider reads and watches each by name, and writes only each Context's last good credential.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create, delete, get, list, update, watch]
# To record the resource usage of environments on machines.
- apiGroups: [runtime.steading.dev]
  resources: [usagesamples]
  verbs: [create]
# The variables of Workloads.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get]
# Leader election.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create, get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: provider-engine
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: provider-engine
subjects:
- kind: ServiceAccount
  name: provider-engine
  namespace: steading-system
- kind: ServiceAccount
  name: provider-engine
  namespace: crossplane-system
