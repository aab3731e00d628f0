# Scrapes the function, the providers, the gate and the login service. Prometheus must be configured to select PodMonitors in this
# namespace.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: steading-function-steading
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
spec:
  namespaceSelector:
    matchNames: [crossplane-system]
  selector:
    matchLabels: {app.kubernetes.io/name: function-steading}
  podMetricsEndpoints:
  - port: metrics
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: steading-provider-backup
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
spec:
  namespaceSelector:
    matchNames: [crossplane-system]
  selector:
    matchLabels: {app.kubernetes.io/name: provider-backup}
  podMetricsEndpoints:
  - port: metrics
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: steading-provider-engine
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
spec:
  namespaceSelector:
    matchNames: [crossplane-system]
  selector:
    matchLabels: {app.kubernetes.io/name: provider-engine}
  podMetricsEndpoints:
  - port: metrics
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: steading-provider-forgejo
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
spec:
  namespaceSelector:
    matchNames: [crossplane-system]
  selector:
    matchLabels: {app.kubernetes.io/name: provider-forgejo}
  podMetricsEndpoints:
  - port: metrics
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: steading-provider-runtime
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
spec:
  namespaceSelector:
    matchNames: [crossplane-system]
  selector:
    matchLabels: {app.kubernetes.io/name: provider-runtime}
  podMetricsEndpoints:
  - port: metrics
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: steading-gate
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
spec:
  namespaceSelector:
    matchNames: [steading-gate]
  selector:
    matchLabels: {app.kubernetes.io/name: steading-gate}
  podMetricsEndpoints:
  - port: metrics
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: steading-login
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
spec:
  namespaceSelector:
    matchNames: [steading-system]
  selector:
    matchLabels: {app.kubernetes.io/name: steading-login}
  podMetricsEndpoints:
  - port: metrics
