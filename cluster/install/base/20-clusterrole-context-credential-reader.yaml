# Lets provider-runtime read and watch a Context's credential, and create the ExternalSecret that fetches it from the tenant's
# store. It is bound as steading-context-<context> in the tenant's namespace, only while the Context exists.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:context-credential-reader
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, list, watch]
- apiGroups: [external-secrets.io]
  resources: [externalsecrets]
  verbs: [create, delete, get, list, patch, watch]
