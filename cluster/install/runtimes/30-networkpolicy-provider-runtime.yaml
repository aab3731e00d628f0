# Allows ingress for the provider's metrics and health checks. Only 25-networkpolicy-providers-egress.yaml allows egress.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: provider-runtime
  namespace: crossplane-system
  labels: {app.kubernetes.io/part-of: steading}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: provider-runtime}
  policyTypes: [Ingress, Egress]
  ingress:
  - ports:
    - {protocol: TCP, port: 8080}
    - {protocol: TCP, port: 8081}
    # The relay's port is open to all sources, because API servers' IP addresses differ between clusters. The relay verifies the API
    # server's client certificate instead.
    - {protocol: TCP, port: 9443}
