# These ImageConfigs assign a DeploymentRuntimeConfig to each package by its image, so they also work for dependencies under any name. Put
# mirrors and pull secrets into separate ImageConfigs: Crossplane selects an ImageConfig separately for each purpose.
apiVersion: pkg.crossplane.io/v1beta1
kind: ImageConfig
metadata:
  name: steading-function-steading
  labels: {app.kubernetes.io/part-of: steading}
spec:
  matchImages:
  - {type: Prefix, prefix: ghcr.io/steading-dev/function-steading}
  runtime:
    configRef: {name: function-steading}
---
apiVersion: pkg.crossplane.io/v1beta1
kind: ImageConfig
metadata:
  name: steading-provider-runtime
  labels: {app.kubernetes.io/part-of: steading}
spec:
  matchImages:
  - {type: Prefix, prefix: ghcr.io/steading-dev/provider-runtime}
  runtime:
    configRef: {name: provider-runtime}
---
apiVersion: pkg.crossplane.io/v1beta1
kind: ImageConfig
metadata:
  name: steading-provider-backup
  labels: {app.kubernetes.io/part-of: steading}
spec:
  matchImages:
  - {type: Prefix, prefix: ghcr.io/steading-dev/provider-backup}
  runtime:
    configRef: {name: provider-backup}
---
apiVersion: pkg.crossplane.io/v1beta1
kind: ImageConfig
metadata:
  name: steading-provider-engine
  labels: {app.kubernetes.io/part-of: steading}
spec:
  matchImages:
  - {type: Prefix, prefix: ghcr.io/steading-dev/provider-engine}
  runtime:
    configRef: {name: provider-engine}
---
apiVersion: pkg.crossplane.io/v1beta1
kind: ImageConfig
metadata:
  name: steading-provider-forgejo
  labels: {app.kubernetes.io/part-of: steading}
spec:
  matchImages:
  - {type: Prefix, prefix: ghcr.io/steading-dev/provider-forgejo}
  runtime:
    configRef: {name: provider-forgejo}
