# The operator's settings for the whole platform. To list all fields, run:
#   kubectl explain clusterproviderconfigs.spec --api-version=runtime.steading.dev/v1alpha1
apiVersion: runtime.steading.dev/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: default
  annotations: {argocd.argoproj.io/sync-wave: "40"}
spec:
  runtimeChart:
    repository: ghcr.io/steading-dev/charts/runtime
    version: 0.11.0
  canonicalImage: ghcr.io/steading-dev/devops
  allowedImages: [docker.io/library]
  # The auth proxy (gate), for URLs that require sign-in or that wake their environment.
  gate: {}
  components:
  - prefix: ghcr.io/steading-dev/components
---
# The operator's settings for all runner pools.
apiVersion: forgejo.steading.dev/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: default
  annotations: {argocd.argoproj.io/sync-wave: "40"}
spec:
  # Append the digest that you verified (@sha256:...), because a tag can be moved to another image without notice.
  runnerImage: code.forgejo.org/forgejo/runner:12.13.2
