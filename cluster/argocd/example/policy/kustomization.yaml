# The sync policy of all Applications.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- path: policy.yaml
  target: {kind: Application}
