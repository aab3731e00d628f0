# A component for tenants' kustomizations: docs/use/manifests.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configurations:
- names.yaml
