# No workload belongs in these namespaces. A pod that is started there anyway gets no network access.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: no-workloads
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: no-workloads
  namespace: steading-edge
  labels: {app.kubernetes.io/part-of: steading}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
