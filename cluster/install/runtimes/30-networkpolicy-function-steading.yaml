# Only Crossplane may call the function. Its metrics and health port is open to all, and it has no egress.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: function-steading
  namespace: crossplane-system
  labels: {app.kubernetes.io/part-of: steading}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: function-steading}
  policyTypes: [Ingress, Egress]
  ingress:
  - from:
    - podSelector:
        matchLabels: {app: crossplane}
    ports:
    - {protocol: TCP, port: 9443}
  - ports:
    - {protocol: TCP, port: 8080}
