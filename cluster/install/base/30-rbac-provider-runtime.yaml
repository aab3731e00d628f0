# The power of provider-runtime on the cluster it runs on, which is also the platform's own target. It never acts as this
# account on a registered context, nor does Helm: see steading:environment-deployer.
# It runs under an account of this name in steading-system, or in crossplane-system when Crossplane runs it as a package. To the
# latter Crossplane's RBAC manager adds its own kinds, and to read, make and change Secrets, ConfigMaps, Events and Leases in all
# namespaces.
#
# What RBAC cannot say is said by two policies: refuse-provider-foreign-namespaces (of namespaces only those that carry
# Steading's identity) and refuse-provider-elsewhere (objects only in such namespaces). They bind both accounts. Reads are not
# asked about: what is said below of Secrets that cannot be read or listed holds for a provider that is no package.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:provider-runtime
  labels: {app.kubernetes.io/part-of: steading}
rules:
# Its own kinds. They are written in steading-system only: see the Role below.
- apiGroups: [runtime.steading.dev]
  resources:
  - boundaries
  - clusterproviderconfigs
  - clusters
  - edges
  - homes
  - placements
  - providerconfigs
  - providerconfigusages
  - releases
  - tasks
  - usageevents
  verbs: [list, watch]
# Admission places environments on machines, and counts what runs there.
- apiGroups: [engine.steading.dev]
  resources: [enginenodes, workloads]
  verbs: [list, watch]
# What is read past the caches, by name.
- apiGroups: [runtime.steading.dev]
  resources: [boundaries, clusters, edges, homes, ledgers]
  verbs: [get]
- apiGroups: [runtime.steading.dev]
  resources: [clusterproviderconfigs, clusterproviderconfigs/status]
  verbs: [update]
# Claims: it reads them, says on them while they are being deleted what that waits for, and deletes those of a tenant
# that is deleted with all it has. A composite it does not even read.
- apiGroups: [steading.dev]
  resources: [contexts, environments, tenants, tenants/status]
  verbs: [get, list, watch]
- apiGroups: [steading.dev]
  resources: [contexts/status, environments/status, tenants/status]
  verbs: [update]
- apiGroups: [steading.dev]
  resources: [contexts, environments]
  verbs: [delete]
- apiGroups: [steading.dev]
  resources: [runnerpools]
  verbs: [delete, list, watch]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
# Whether the definitions of what it writes are those that it was built with. That they change it sees by its right to watch for
# the kinds of DNS and certificate operators.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames:
  - accessrequests.runtime.steading.dev
  - boundaries.runtime.steading.dev
  - clusterproviderconfigs.runtime.steading.dev
  - clusters.runtime.steading.dev
  - edgeremainders.runtime.steading.dev
  - edges.runtime.steading.dev
  - homes.runtime.steading.dev
  - ledgers.runtime.steading.dev
  - placements.runtime.steading.dev
  - providerconfigs.runtime.steading.dev
  - providerconfigusages.runtime.steading.dev
  - releases.runtime.steading.dev
  - tasks.runtime.steading.dev
  - usageevents.runtime.steading.dev
  verbs: [get]
# Homes and boundaries. All but namespaces is made by server-side apply, which is patch, and create if there is nothing yet.
# Most of it goes with its namespace.
- apiGroups: [""]
  resources: [namespaces, resourcequotas]
  verbs: [create, delete, get, list, patch, watch]
- apiGroups: [""]
  resources: [limitranges, serviceaccounts]
  verbs: [create, list, patch, watch]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [create, get, list, patch, watch]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [rolebindings]
  verbs: [create, delete, get, list, patch, watch]
# It makes roles in steading-system only: see below.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [roles]
  verbs: [get, list, watch]
# What its bindings may hand out, without having it.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [clusterroles]
  resourceNames:
  - steading:component-values-reader
  - steading:context-credential-reader
  - steading:environment-deployer
  - steading:environment-owner
  - steading:tenant-owner
  verbs: [bind]
# On OpenShift, pods of environments run as the user that their chart names.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [clusterroles]
  resourceNames: ["system:openshift:scc:nonroot-v2"]
  verbs: [bind]
# Rancher's webhook asks for this before it lets a namespace have Pod Security labels.
- apiGroups: [management.cattle.io]
  resources: [projects]
  verbs: [updatepsa]
# The copy of the image pull Secret. A name on create works for server-side apply, and for nothing else. By this file it can
# neither write nor read others; the Secrets that a package can write all the same refuse-provider-elsewhere refuses.
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [steading-pull]
  verbs: [create, delete, get, patch]
# To deploy as the environment's own account.
- apiGroups: [""]
  resources: [serviceaccounts/token]
  resourceNames: [steading-deployer]
  verbs: [create]
# Health of what was deployed, as it happens.
- apiGroups: [""]
  resources: [persistentvolumeclaims, pods]
  verbs: [list, watch]
- apiGroups: [apps]
  resources: [deployments, replicasets, statefulsets]
  verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: steading:provider-runtime
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: steading:provider-runtime
subjects:
- kind: ServiceAccount
  name: provider-runtime
  namespace: steading-system
- kind: ServiceAccount
  name: provider-runtime
  namespace: crossplane-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: provider-runtime
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
rules:
# Crossplane makes and deletes managed resources; the provider keeps their finalizers, annotations and status.
- apiGroups: [runtime.steading.dev]
  resources:
  - boundaries
  - boundaries/status
  - clusters
  - clusters/status
  - edges
  - edges/status
  - homes
  - homes/status
  - placements
  - placements/status
  - releases
  - releases/status
  - tasks
  - tasks/status
  verbs: [update]
# What admission counts, beside what the Home's and the Cluster's own controllers write there.
- apiGroups: [runtime.steading.dev]
  resources: [clusters/status, homes/status]
  verbs: [patch]
- apiGroups: [engine.steading.dev]
  resources: [enginenodes/status]
  verbs: [patch]
- apiGroups: [runtime.steading.dev]
  resources: [providerconfigs, providerconfigs/status]
  verbs: [update]
# Asked for where the OwnerReferencesPermissionEnforcement admission plugin is on.
- apiGroups: [runtime.steading.dev]
  resources: [boundaries/finalizers, clusters/finalizers, edges/finalizers, homes/finalizers, placements/finalizers, releases/finalizers, tasks/finalizers]
  verbs: [update]
- apiGroups: [runtime.steading.dev]
  resources: [ledgers]
  verbs: [create, delete, update]
- apiGroups: [runtime.steading.dev]
  resources: [providerconfigusages]
  verbs: [create, delete, update]
# Usage events are written once.
- apiGroups: [runtime.steading.dev]
  resources: [usageevents]
  verbs: [create]
# Registry credentials that a Tenant or the provider's config names. This lists none of them. The last good credential of
# each context is kept here: refuse-provider-elsewhere lets it write no other Secrets.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create, delete, get, update]
# By steading-owners-<tenant> owners read their Tenant. refuse-provider-elsewhere lets these roles say nothing else.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [roles]
  verbs: [create, delete, patch]
# Leader election.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create, get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: provider-runtime
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: provider-runtime
subjects:
- kind: ServiceAccount
  name: provider-runtime
  namespace: steading-system
- kind: ServiceAccount
  name: provider-runtime
  namespace: crossplane-system
