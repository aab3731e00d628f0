# The permissions of Helm in an environment's namespace. The role is bound only there, to the ServiceAccount steading-deployer, which runs
# all of the environment's Helm actions.
#
# The deployer can create roles. It does not have the verbs escalate and bind, so those roles cannot exceed its own permissions. This role
# includes steading:environment-owner, so that the deployer can grant those permissions to the runtime. The deployer cannot create
# DaemonSets, because an environment must not depend on the number of nodes. refuse-changing-guard-rails protects objects named steading-*
# or labelled as Steading's.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:environment-deployer
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
rules:
- apiGroups: [""]
  resources: [configmaps, persistentvolumeclaims, secrets, serviceaccounts, services]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
- apiGroups: [apps]
  resources: [deployments, deployments/scale, statefulsets, statefulsets/scale]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
- apiGroups: [batch]
  resources: [cronjobs, jobs]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
- apiGroups: [networking.k8s.io]
  resources: [ingresses, networkpolicies]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
- apiGroups: [gateway.networking.k8s.io]
  resources: [httproutes]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [rolebindings, roles]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
# Permissions that charts commonly grant their pods: leader election and events.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
- apiGroups: ["", events.k8s.io]
  resources: [events]
  verbs: [create, patch, update]
# The rest of steading:environment-owner.
- apiGroups: [""]
  resources: [endpoints, events, limitranges, pods, pods/status, replicationcontrollers, resourcequotas]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [pods/log]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [pods/attach, pods/exec, pods/portforward]
  verbs: [create, get]
- apiGroups: [apps]
  resources: [daemonsets, replicasets]
  verbs: [get, list, watch]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [get, list, watch]
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [get, list, watch]
- apiGroups: [metrics.k8s.io]
  resources: [pods]
  verbs: [get, list]
