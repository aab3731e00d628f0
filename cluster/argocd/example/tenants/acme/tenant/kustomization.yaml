# The Tenant creates the namespace that contains its Contexts.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- tenant.yaml
- context.yaml
