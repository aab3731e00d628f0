# The permissions of provider-runtime on the platform's own cluster. It never uses this account on a registered cluster, and Helm never
# uses it: see steading:environment-deployer. The ServiceAccount is in steading-system, or in crossplane-system when the provider runs as a
# package. Crossplane's RBAC manager also gives a package its own kinds, and read and write access to Secrets, ConfigMaps, Events and
# Leases in all namespaces.
#
# Two admission policies restrict both accounts further than RBAC can. refuse-provider-foreign-namespaces allows only namespaces with
# Steading's identity, and refuse-provider-elsewhere only objects in them. Admission does not see reads, so the limits on reading Secrets
# below do not hold for a package.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:provider-runtime
  labels: {app.kubernetes.io/part-of: steading}
rules:
# The provider's own kinds. They are written in steading-system only: see the Role below.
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
  - updaters
  - usageevents
  - usagesamples
  verbs: [list, watch]
# Usage days are in steading-system, with copies in the tenants' namespaces: see refuse-changing-usage-events.
- apiGroups: [runtime.steading.dev]
  resources: [usagedays]
  verbs: [create, list, update]
# Admission places environments on machines, and counts what runs there.
- apiGroups: [engine.steading.dev]
  resources: [enginenodes, workloads]
  verbs: [list, watch]
# Admission applies the default backups if backups are configured.
- apiGroups: [backup.steading.dev]
  resources: [clusterproviderconfigs]
  verbs: [list, watch]
# An update creates an export if backups are configured, and a restore if the update fails.
- apiGroups: [backup.steading.dev]
  resources: [clusterproviderconfigs]
  resourceNames: [default]
  verbs: [get]
- apiGroups: [backup.steading.dev]
  resources: [tenantexports, tenantrestores]
  verbs: [create, get]
# A deletion waits for the backups that were requested before it, and a claim that returns after a prune waits for its last backup.
- apiGroups: [backup.steading.dev]
  resources: [tenantexports]
  verbs: [list]
# Uncached reads by name.
- apiGroups: [runtime.steading.dev]
  resources: [boundaries, clusters, edges, homes, ledgers]
  verbs: [get]
- apiGroups: [runtime.steading.dev]
  resources: [clusterproviderconfigs, clusterproviderconfigs/status]
  verbs: [update]
# The provider reads claims, reports deletion progress on them, and deletes a tenant's claims in a cascading deletion. It has no
# access to composites.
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
# The provider compares its CRDs with those that it was built with. 32-rbac-edges.yaml allows watching them.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames:
  - accessrequests.runtime.steading.dev
  - accounts.runtime.steading.dev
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
  - signins.runtime.steading.dev
  - tasks.runtime.steading.dev
  - updaters.runtime.steading.dev
  - usagedays.runtime.steading.dev
  - usageevents.runtime.steading.dev
  - usagesamples.runtime.steading.dev
  verbs: [get]
# Homes and boundaries. Everything but namespaces uses server-side apply, which needs patch and create. Most objects are deleted
# with their namespace.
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
# The provider creates roles only in steading-system: see the Role below.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [roles]
  verbs: [get, list, watch]
# The roles that the provider may bind without holding their permissions.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [clusterroles]
  resourceNames:
  - steading:component-values-reader
  - steading:context-credential-reader
  - steading:environment-deployer
  - steading:environment-owner
  - steading:tenant-member
  - steading:tenant-owner
  - steading:tenant-viewer
  verbs: [bind]
# On OpenShift, pods of environments run as the user that their chart names. The second role exists only if an operator has allowed root.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [clusterroles]
  resourceNames: ["system:openshift:scc:nonroot-v2", "system:openshift:scc:steading-environment"]
  verbs: [bind]
# Rancher's webhook requires this permission to set Pod Security labels on a namespace.
- apiGroups: [management.cattle.io]
  resources: [projects]
  verbs: [updatepsa]
# The generated secrets, and the copy of the image pull Secret. resourceNames works for create only with server-side apply. This rule
# gives no access to other Secrets, and refuse-provider-elsewhere refuses the extra writes of a package.
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [steading-generated-secrets, steading-pull]
  verbs: [create, delete, get, patch]
# To deploy as the environment's own account.
- apiGroups: [""]
  resources: [serviceaccounts/token]
  resourceNames: [steading-deployer]
  verbs: [create]
# To watch the health of deployed workloads.
- apiGroups: [""]
  resources: [persistentvolumeclaims, pods]
  verbs: [list, watch]
- apiGroups: [apps]
  resources: [deployments, replicasets, statefulsets]
  verbs: [list, watch]
# To stop a container with another timeout than its pod's grace period, and to remove a replaced pod as soon as it has exited.
# refuse-provider-elsewhere limits this to Steading's namespaces.
- apiGroups: [""]
  resources: [pods]
  verbs: [delete]
- apiGroups: [apps]
  resources: [replicasets]
  verbs: [delete]
# To check that the cluster has the objects that a class refers to, to find the architectures that a tenant with a registry builds for, and
# to keep components off Windows nodes.
- apiGroups: [node.k8s.io]
  resources: [runtimeclasses]
  verbs: [get]
- apiGroups: [storage.k8s.io]
  resources: [storageclasses]
  verbs: [get]
- apiGroups: [""]
  resources: [nodes]
  verbs: [list]
# To find the nodes that can access a stack's volumes when the stack has to move.
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [get]
# To read sign-ins at the login service. login/20-accounts.yaml grants the permissions to respond to them.
- apiGroups: [runtime.steading.dev]
  resources: [accounts, signins]
  verbs: [list, watch]
- apiGroups: [runtime.steading.dev]
  resources: [accounts]
  verbs: [get]
# To handle owners' requests for tokens for their environments.
- apiGroups: [runtime.steading.dev]
  resources: [accessrequests]
  verbs: [delete, list, watch]
- apiGroups: [runtime.steading.dev]
  resources: [accessrequests/status]
  verbs: [update]
- apiGroups: [""]
  resources: [serviceaccounts/token]
  resourceNames: [steading-visitor]
  verbs: [create]
# To revoke those tokens when a user loses access.
- apiGroups: [""]
  resources: [serviceaccounts]
  resourceNames: [steading-visitor]
  verbs: [delete]
# The relay registers its own API group while a request needs it, and checks each caller's access.
- apiGroups: [apiregistration.k8s.io]
  resources: [apiservices]
  resourceNames: [v1alpha1.relay.runtime.steading.dev]
  verbs: [create, delete, patch]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [extension-apiserver-authentication]
  verbs: [get]
- apiGroups: [authorization.k8s.io]
  resources: [subjectaccessreviews]
  verbs: [create]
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
# Crossplane creates and deletes managed resources; the provider updates their finalizers, annotations and status.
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
  - updaters
  - updaters/status
  verbs: [update]
# A deleted environment keeps its data until its FinalExport is gone.
- apiGroups: [backup.steading.dev]
  resources: [finalexports]
  verbs: [delete, get, list]
# The garbage collector misses the managed resources that Crossplane creates after an environment's deletion has begun.
- apiGroups: [runtime.steading.dev]
  resources: [boundaries, edges, releases]
  verbs: [delete]
- apiGroups: [engine.steading.dev]
  resources: [workloads]
  verbs: [delete]
# Admission patches its counts into statuses that other controllers also write.
- apiGroups: [runtime.steading.dev]
  resources: [clusters/status, homes/status]
  verbs: [patch]
- apiGroups: [engine.steading.dev]
  resources: [enginenodes/status]
  verbs: [patch]
- apiGroups: [runtime.steading.dev]
  resources: [providerconfigs, providerconfigs/status]
  verbs: [update]
# Required if the admission plugin OwnerReferencesPermissionEnforcement is enabled.
- apiGroups: [runtime.steading.dev]
  resources: [boundaries/finalizers, clusters/finalizers, edges/finalizers, homes/finalizers, placements/finalizers, releases/finalizers, tasks/finalizers, updaters/finalizers]
  verbs: [update]
- apiGroups: [runtime.steading.dev]
  resources: [ledgers]
  verbs: [create, delete, update]
- apiGroups: [runtime.steading.dev]
  resources: [providerconfigusages]
  verbs: [create, delete, update]
# Usage events and samples are written once, and may be deleted after they are counted in a UsageDay.
- apiGroups: [runtime.steading.dev]
  resources: [usageevents, usagesamples]
  verbs: [create, delete]
# The provider reads registry credentials and the URLs for notifications by name. It stores each Context's last good credential, and each
# tenant's record of notifications. refuse-provider-elsewhere lets it write no other Secrets here.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create, delete, get, update]
# The Role steading-owners-<tenant> lets owners read their Tenant. refuse-provider-elsewhere allows no other rules.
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
