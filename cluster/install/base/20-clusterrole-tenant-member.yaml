# What a tenant's members may do in the tenant's namespace, besides steading:tenant-viewer. Bound there as steading-members. The
# policies refuse-others-* hold them to their own objects.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:tenant-member
  labels: {app.kubernetes.io/part-of: steading}
rules:
# Repeated, so that the policies hold whichever binding is written first.
- apiGroups: [steading.dev]
  resources: [memberships]
  verbs: [use]
# Without deletecollection, by which the policies know owners.
- apiGroups: [steading.dev]
  resources: [environments]
  verbs: [create, delete, patch, update]
# Without patch: a patch is applied before admission sees it, and its errors can quote the stored data.
- apiGroups: [""]
  resources: [configmaps, secrets]
  verbs: [create, delete, update]
# Only a network path. The Context's cluster asks for a token.
- apiGroups: [relay.runtime.steading.dev]
  resources: [contexts/portforward]
  verbs: [create, get]
# Without create, which opens every environment. The relay then asks the claim.
- apiGroups: [relay.engine.steading.dev]
  resources: [environments/exec, environments/log, environments/portforward]
  verbs: [get]
# provider-backup gives a requester only what is open to them. No status has data in the clear.
- apiGroups: [backup.steading.dev]
  resources: [bundlerequests, tenantexports, tenantrestores]
  verbs: [create, delete, get, list, watch]
