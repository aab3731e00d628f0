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
---
# The exception: cert-manager answers an HTTP-01 challenge from a pod beside the Certificate. The ingress controller has to reach it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: acme-solvers
  namespace: steading-edge
  labels: {app.kubernetes.io/part-of: steading}
spec:
  podSelector: {matchLabels: {acme.cert-manager.io/http01-solver: "true"}}
  policyTypes: [Ingress]
  ingress: [{ports: [{port: 8089}]}]
---
# The same exception, for the login service's certificate.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: acme-solvers
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
spec:
  podSelector: {matchLabels: {acme.cert-manager.io/http01-solver: "true"}}
  policyTypes: [Ingress]
  ingress: [{ports: [{port: 8089}]}]
