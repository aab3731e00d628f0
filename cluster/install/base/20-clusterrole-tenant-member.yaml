# The permissions of a tenant's members in the tenant's namespace, in addition to steading:tenant-viewer. The role is bound there as
# steading-members. The policies refuse-others-* restrict members to their own objects.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:tenant-member
  labels: {app.kubernetes.io/part-of: steading}
rules:
# Repeated from steading:tenant-viewer, so that the policies apply regardless of which binding is created first.
- apiGroups: [steading.dev]
  resources: [memberships]
  verbs: [use]
# The verb deletecollection is omitted, because the policies use it to recognize owners.
- apiGroups: [steading.dev]
  resources: [environments]
  verbs: [create, delete, patch, update]
# The verb patch is omitted, because a patch is applied before admission sees it, and its errors can quote the stored data.
- apiGroups: [""]
  resources: [configmaps, secrets]
  verbs: [create, delete, update]
# This grants only network access. The Context's cluster still requires a token.
- apiGroups: [relay.runtime.steading.dev]
  resources: [contexts/portforward]
  verbs: [create, get]
# The verb create is omitted, because it gives access to every environment. Without it, the relay checks the user's access in the claim.
- apiGroups: [relay.engine.steading.dev]
  resources: [environments/attach, environments/exec, environments/log, environments/portforward]
  verbs: [get]
# provider-backup returns only the data that the requester may access. No status contains unencrypted data.
- apiGroups: [backup.steading.dev]
  resources: [bundlerequests, tenantexports, tenantrestores]
  verbs: [create, delete, get, list, watch]
