# The provider of tenants, placements, environments and releases. 30-rbac-provider-runtime.yaml grants its rights, and the
# refuse-provider-* policies narrow them.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: provider-runtime
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
