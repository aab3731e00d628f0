# The operator's settings for the whole platform. To list all fields, run:
#   kubectl explain clusterproviderconfigs.spec --api-version=runtime.steading.dev/v1alpha1
apiVersion: runtime.steading.dev/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: default
spec:
  # The chart that deploys environments, and the default image for tenants that do not have their own.
  runtimeChart:
    repository: ghcr.io/steading-dev/charts/runtime
    version: 0.11.0
  canonicalImage: ghcr.io/steading-dev/devops
  # The allowed sources of the images in claims.
  allowedImages: [docker.io/library]
  # The allowed sources of components' charts.
  components:
  - prefix: ghcr.io/steading-dev/components
