apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../environment
nameSuffix: -prod
commonAnnotations:
  # Nobody can delete it until a commit has changed this.
  steading.dev/protected: "true"
patches:
- path: version.yaml
  target: {kind: Environment}
