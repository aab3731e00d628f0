# The provider of runner pools. 33-rbac-provider-forgejo.yaml grants its rights, and refuse-provider-forgejo-elsewhere narrows
# them.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: provider-forgejo
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
