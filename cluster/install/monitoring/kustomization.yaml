# Apply this on a cluster with the Prometheus operator and Grafana.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- 10-podmonitors.yaml
- 20-alerts.yaml
- 30-dashboard.yaml
