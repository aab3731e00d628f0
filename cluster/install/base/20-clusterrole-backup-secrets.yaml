# Lets provider-backup save the Secrets and ConfigMaps that a claim names, and restore missing ones. It is bound as
# steading-backup-<environment> in the tenant's namespace, and as steading-backup-recovery.kit while the provider reads all of them for a
# recovery kit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:backup-secrets
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [""]
  resources: [configmaps, secrets]
  verbs: [create, get, list]
# The Secrets that kubectl steading up wrote for deleted environments. refuse-provider-backup-elsewhere protects all other Secrets.
- apiGroups: [""]
  resources: [secrets]
  verbs: [delete]
