# The permissions of the platform's operators, bound to the group steading:operators. Writing namespaces and bindings is left to cluster
# administrators. The admission policies treat this group, system:masters and kubeadm:cluster-admins as operators. The chart's value
# operators adds more.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:operator
  labels: {app.kubernetes.io/part-of: steading}
rules:
# For kubectl steading logs, exec, open and connect.
- apiGroups: [relay.runtime.steading.dev]
  resources: [contexts/portforward]
  verbs: [create, get]
- apiGroups: [relay.engine.steading.dev]
  resources: [environments/attach, environments/exec, environments/portforward, workloads/exec]
  verbs: [create, get]
- apiGroups: [relay.engine.steading.dev]
  resources: [environments/log, workloads/log]
  verbs: [get]
- apiGroups: [steading.dev, backup.steading.dev, engine.steading.dev, forgejo.steading.dev, runtime.steading.dev]
  resources: ["*"]
  verbs: [create, delete, deletecollection, get, list, patch, update, watch]
# kubectl steading status shows the pods and the quota of an environment.
- apiGroups: [""]
  resources: [events, namespaces, pods, resourcequotas]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: steading:operators
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: steading:operator
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: steading:operators
---
# Registry credentials, and the list of reserved names. refuse-account-tokens keeps the providers' tokens out of these Secrets.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: steading-operators
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [""]
  resources: [configmaps, secrets]
  verbs: [create, delete, get, list, patch, update, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: steading-operators
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: steading-operators
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: steading:operators
