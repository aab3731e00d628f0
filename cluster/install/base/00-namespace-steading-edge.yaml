# DNS records and certificates of exposed services, for external-dns and cert-manager to look at. Only the solvers of
# HTTP-01 challenges run here, and no tenant has any rights here.
# Uninstalling the chart leaves this namespace and what it holds.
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
