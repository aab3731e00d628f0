# The provider of runner pools. 33-rbac-provider-forgejo.yaml grants its permissions, and refuse-provider-forgejo-elsewhere restricts them.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: provider-forgejo
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
