# The provider of tenants, placements, environments and releases. 30-rbac-provider-runtime.yaml grants its permissions, and the
# refuse-provider-* policies restrict them.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: provider-runtime
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
