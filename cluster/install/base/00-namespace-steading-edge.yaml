# Holds the DNS records and certificates of exposed services, which external-dns and cert-manager watch. Only the solvers of HTTP-01
# challenges run here, and tenants have no permissions here. Uninstalling the chart keeps this namespace and its content.
apiVersion: v1
kind: Namespace
metadata:
  name: steading-edge
  labels:
    app.kubernetes.io/part-of: steading
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
  annotations:
    helm.sh/resource-policy: keep
