# Everything that a control plane needs besides the packages. Monitoring is separate, because it needs the Prometheus operator.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- base
- runtimes
