apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../environment
nameSuffix: -prod
commonAnnotations:
  # Nobody can delete the environment until a commit removes this protection.
  steading.dev/protected: "true"
patches:
- path: version.yaml
  target: {kind: Environment}
