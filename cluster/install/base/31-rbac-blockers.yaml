# provider-runtime lists the metadata of what is left in a terminating namespace, to name what blocks its deletion. RBAC cannot
# express "metadata only" or "all but Secrets", and a Role in the namespace would already be gone. So this role lists Kubernetes'
# kinds one by one, without Secrets. An operator adds more with a ClusterRole labelled steading.dev/aggregate-to-blockers:
# "true". Other kinds are still reported with a count, from the namespace's conditions.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:blockers
  labels: {app.kubernetes.io/part-of: steading}
aggregationRule:
  clusterRoleSelectors:
  - matchLabels: {steading.dev/aggregate-to-blockers: "true"}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:blockers-kubernetes
  labels:
    app.kubernetes.io/part-of: steading
    steading.dev/aggregate-to-blockers: "true"
rules:
- apiGroups: [""]
  resources:
  - configmaps
  - endpoints
  - limitranges
  - persistentvolumeclaims
  - pods
  - podtemplates
  - replicationcontrollers
  - resourcequotas
  - serviceaccounts
  - services
  verbs: [list]
- apiGroups: [apps, autoscaling, batch, discovery.k8s.io, networking.k8s.io, policy, rbac.authorization.k8s.io]
  resources: ["*"]
  verbs: [list]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [list]
- apiGroups: [steading.dev]
  resources: [contexts, environments, runnerpools]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: steading:provider-runtime-blockers
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: steading:blockers
subjects:
- kind: ServiceAccount
  name: provider-runtime
  namespace: steading-system
- kind: ServiceAccount
  name: provider-runtime
  namespace: crossplane-system
