# Holds the keys "version" and "releaseFeed", which kubectl steading version reads for any user. The chart sets them. With kustomize, add
# them with a patch.
apiVersion: v1
kind: ConfigMap
metadata:
  name: steading-about
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
data: {}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: steading-about
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [steading-about]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: steading-about
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: steading-about
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: system:authenticated
