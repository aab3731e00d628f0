# Lets provider-forgejo read and watch a pool's token. It is bound as steading-runners-<pool> in the tenant's namespace, only
# while the pool exists.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:runner-token-reader
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, list, watch]
