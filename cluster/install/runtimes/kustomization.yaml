# Configures how Crossplane runs the packages. Crossplane's namespace, crossplane-system, must already exist.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- 10-runtime-function-steading.yaml
- 10-runtime-provider-backup.yaml
- 10-runtime-provider-engine.yaml
- 10-runtime-provider-forgejo.yaml
- 10-runtime-provider-runtime.yaml
- 20-images.yaml
- 25-networkpolicy-providers-egress.yaml
- 30-networkpolicy-function-steading.yaml
- 30-networkpolicy-provider-backup.yaml
- 30-networkpolicy-provider-engine.yaml
- 30-networkpolicy-provider-forgejo.yaml
- 30-networkpolicy-provider-runtime.yaml
