# Allows ingress for the provider's metrics and health checks. Only 25-networkpolicy-providers-egress.yaml allows egress.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: provider-forgejo
  namespace: crossplane-system
  labels: {app.kubernetes.io/part-of: steading}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: provider-forgejo}
  policyTypes: [Ingress, Egress]
  ingress:
  - ports:
    - {protocol: TCP, port: 8080}
    - {protocol: TCP, port: 8081}
