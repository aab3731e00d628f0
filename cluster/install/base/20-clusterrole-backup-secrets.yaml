# Lets provider-backup save the Secrets and ConfigMaps that a claim names, and restore missing ones and missing keys. It is bound as
# steading-backup-<environment> in the tenant's namespace, and as steading-backup-recovery.kit while the provider reads all of them for a
# recovery kit. The binding steading-backup-<environment>.references stays while the provider keeps copies for a last backup.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:backup-secrets
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [""]
  resources: [configmaps, secrets]
  verbs: [create, get, list, patch, watch]
# The Secrets that kubectl steading up wrote for deleted environments. refuse-provider-backup-elsewhere protects all other Secrets.
- apiGroups: [""]
  resources: [secrets]
  verbs: [delete]
