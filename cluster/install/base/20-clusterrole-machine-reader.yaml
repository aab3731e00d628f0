# Lets provider-engine read the credential of a tenant's machine, and the variables of the environments on it. It is bound as
# steading-machine-<context> in the tenant's namespace while the Context exists.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:machine-reader
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get]
- apiGroups: [external-secrets.io]
  resources: [externalsecrets]
  verbs: [create, delete, get, list, patch, watch]
