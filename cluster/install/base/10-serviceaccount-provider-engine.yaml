# The provider of machines without Kubernetes. 34-rbac-provider-engine.yaml grants its permissions.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: provider-engine
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
