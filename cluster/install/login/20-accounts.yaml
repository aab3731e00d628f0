# The objects that are needed to issue API server tokens to users. The chart installs this file only if login.apiServer is set.
#
# The namespace holds the ServiceAccounts that may impersonate users. Anyone who can create their tokens, or run a pod here, can act as any
# of those users.
apiVersion: v1
kind: Namespace
metadata:
  name: steading-accounts
  labels:
    app.kubernetes.io/part-of: steading
    pod-security.kubernetes.io/enforce: restricted
---
# The login service records used invitations and valid sessions. It cannot create invitations.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:login
  labels: {app.kubernetes.io/part-of: steading}
rules:
- {apiGroups: [runtime.steading.dev], resources: [accounts], verbs: [get, list, watch]}
- {apiGroups: [runtime.steading.dev], resources: [accounts/status], verbs: [update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: steading:login
  labels: {app.kubernetes.io/part-of: steading}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "steading:login"}
subjects:
- {kind: ServiceAccount, name: steading-login, namespace: steading-system}
---
# The login service creates a SignIn for a user who has signed in, and waits for provider-runtime's response.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: steading-login-sign-ins
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
rules:
- {apiGroups: [runtime.steading.dev], resources: [signins], verbs: [create, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: steading-login-sign-ins
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "steading-login-sign-ins"}
subjects:
- {kind: ServiceAccount, name: steading-login, namespace: steading-system}
---
# provider-runtime binds a user name to the first user who signs in with it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:provider-runtime-accounts
  labels: {app.kubernetes.io/part-of: steading}
rules:
- {apiGroups: [runtime.steading.dev], resources: [accounts], verbs: [create]}
- {apiGroups: [runtime.steading.dev], resources: [accounts/status], verbs: [update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: steading:provider-runtime-accounts
  labels: {app.kubernetes.io/part-of: steading}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "steading:provider-runtime-accounts"}
subjects:
- {kind: ServiceAccount, name: provider-runtime, namespace: steading-system}
- {kind: ServiceAccount, name: provider-runtime, namespace: crossplane-system}
---
# provider-runtime acts as the registrar to handle a SignIn, so that its own ServiceAccount can still bind only a fixed list of roles.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: provider-runtime-accounts
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
rules:
- {apiGroups: [runtime.steading.dev], resources: [signins], verbs: [delete]}
- {apiGroups: [runtime.steading.dev], resources: [signins/status], verbs: [update]}
- {apiGroups: [""], resources: [serviceaccounts], resourceNames: [steading-registrar], verbs: [impersonate]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: provider-runtime-accounts
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "provider-runtime-accounts"}
subjects:
- {kind: ServiceAccount, name: provider-runtime, namespace: steading-system}
- {kind: ServiceAccount, name: provider-runtime, namespace: crossplane-system}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: steading-registrar
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
automountServiceAccountToken: false
---
# Only a ClusterRole can allow impersonating a user, and RBAC cannot limit names by a prefix. The admission policy
# refuse-other-accounts does that: never remove it while this role is bound.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:registrar
  labels: {app.kubernetes.io/part-of: steading}
rules:
- {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [bind, create, delete, escalate]}
- {apiGroups: [rbac.authorization.k8s.io], resources: [clusterrolebindings], verbs: [create, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: steading:registrar
  labels: {app.kubernetes.io/part-of: steading}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "steading:registrar"}
subjects:
- {kind: ServiceAccount, name: steading-registrar, namespace: steading-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: steading-registrar
  namespace: steading-accounts
  labels: {app.kubernetes.io/part-of: steading}
rules:
- {apiGroups: [""], resources: [serviceaccounts], verbs: [create, delete]}
- {apiGroups: [""], resources: [serviceaccounts/token], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: steading-registrar
  namespace: steading-accounts
  labels: {app.kubernetes.io/part-of: steading}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "steading-registrar"}
subjects:
- {kind: ServiceAccount, name: steading-registrar, namespace: steading-system}
