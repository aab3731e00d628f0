# The provider is asked for its metrics and health. Only 25-networkpolicy-providers-egress.yaml lets it call anybody.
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
    # The relay. API servers have no address that is the same on all clusters, so it checks their certificate.
    - {protocol: TCP, port: 9443}
