# Holds Tenant claims, managed resources, ledgers and usage events. No workload runs here. Uninstalling the chart keeps this
# namespace and its content.
apiVersion: v1
kind: Namespace
metadata:
  name: steading-system
  labels:
    app.kubernetes.io/part-of: steading
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
  annotations:
    helm.sh/resource-policy: keep
