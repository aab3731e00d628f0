# The permissions with which provider-runtime runs the auth proxy (gate) on the platform's own cluster, and manages the routes that lead to
# it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: provider-runtime-gate
  namespace: steading-gate
  labels: {app.kubernetes.io/part-of: steading}
rules:
# The gate itself.
- apiGroups: [apps]
  resources: [deployments]
  verbs: [create, get, update]
- apiGroups: [""]
  resources: [serviceaccounts, services]
  verbs: [create, get, update]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [rolebindings, roles]
  verbs: [create, update]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [update]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [create, get, update]
# The gate's configuration for each environment, and the data that the gate reports back.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [create, delete, get, list, patch, watch]
# The gate's cookie key, its pull Secret, and the certificates of its Ingresses.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create, delete, get, list, update]
- apiGroups: [networking.k8s.io]
  resources: [ingresses]
  verbs: [create, delete, get, update]
- apiGroups: [gateway.networking.k8s.io]
  resources: [httproutes]
  verbs: [create, delete, get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: provider-runtime-gate
  namespace: steading-gate
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: provider-runtime-gate
subjects:
- kind: ServiceAccount
  name: provider-runtime
  namespace: steading-system
- kind: ServiceAccount
  name: provider-runtime
  namespace: crossplane-system
