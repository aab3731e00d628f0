# This tenant has no Context, so its environments run on the platform's cluster.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- tenant.yaml
