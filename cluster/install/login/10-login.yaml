# The permissions that the login service always needs. The chart installs this file if login.url is set.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: steading-login
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: steading-login
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
rules:
- {apiGroups: [runtime.steading.dev], resources: [edges], verbs: [list, watch]}
- {apiGroups: [steading.dev], resources: [tenants], verbs: [list, watch]}
- {apiGroups: [""], resources: [secrets], resourceNames: [steading-session-key, steading-ticket-key], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: steading-login
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "steading-login"}
subjects:
- {kind: ServiceAccount, name: steading-login, namespace: steading-system}
