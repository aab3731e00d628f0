# A kustomize component for tenants' kustomizations. See docs/use/manifests.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configurations:
- names.yaml
