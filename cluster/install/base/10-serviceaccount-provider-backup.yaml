# The provider of backups. 34-rbac-provider-backup.yaml grants its permissions.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: provider-backup
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
