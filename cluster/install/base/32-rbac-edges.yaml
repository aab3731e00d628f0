# The permissions that provider-runtime needs to expose environments. It keeps DNS records and certificates in steading-edge. It writes
# routes and certificate copies as the environment's deployer, so here it only reads routes.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:provider-runtime-edges
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [runtime.steading.dev]
  resources: [edgeremainders]
  verbs: [get, list, watch]
# To find hosts that are already taken on the platform's own cluster.
- apiGroups: [networking.k8s.io]
  resources: [ingresses]
  verbs: [list, watch]
- apiGroups: [gateway.networking.k8s.io]
  resources: [httproutes]
  verbs: [list, watch]
# To check whether a Gateway has a listener with a certificate for an environment's hosts.
- apiGroups: [gateway.networking.k8s.io]
  resources: [gateways]
  verbs: [get]
# To check whether external-dns and cert-manager are installed. The provider reads only metadata.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: steading:provider-runtime-edges
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: steading:provider-runtime-edges
subjects:
- kind: ServiceAccount
  name: provider-runtime
  namespace: steading-system
- kind: ServiceAccount
  name: provider-runtime
  namespace: crossplane-system
---
# Records of the resources that an Edge could not clean up.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: provider-runtime-edges
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [runtime.steading.dev]
  resources: [edgeremainders]
  verbs: [create, delete]
- apiGroups: [runtime.steading.dev]
  resources: [edgeremainders/status]
  verbs: [update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: provider-runtime-edges
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: provider-runtime-edges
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
  name: provider-runtime-edges
  namespace: steading-edge
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [externaldns.k8s.io]
  resources: [dnsendpoints]
  verbs: [create, delete, get, list, update, watch]
- apiGroups: [cert-manager.io]
  resources: [certificates]
  verbs: [create, delete, get, list, update, watch]
# To follow an issuer's progress, and the removal of its challenge records.
- apiGroups: [cert-manager.io]
  resources: [certificaterequests]
  verbs: [list, watch]
# To delete the Challenge of a deleted Certificate, which would otherwise remain as long as its issuer exists.
- apiGroups: [acme.cert-manager.io]
  resources: [challenges]
  verbs: [delete, list, watch]
# The certificates' Secrets, which cert-manager does not delete.
- apiGroups: [""]
  resources: [secrets]
  verbs: [delete, get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: provider-runtime-edges
  namespace: steading-edge
  labels: {app.kubernetes.io/part-of: steading}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: provider-runtime-edges
subjects:
- kind: ServiceAccount
  name: provider-runtime
  namespace: steading-system
- kind: ServiceAccount
  name: provider-runtime
  namespace: crossplane-system
