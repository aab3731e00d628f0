apiVersion: meta.pkg.crossplane.io/v1
kind: Configuration
metadata:
  name: configuration-steading
  annotations:
    meta.crossplane.io/maintainer: Steading <https://github.com/steading-dev>
    meta.crossplane.io/source: https://github.com/steading-dev/steading
    meta.crossplane.io/license: Apache-2.0
    meta.crossplane.io/description: Tenants, their environments and their runners as claims.
spec:
  crossplane:
    version: ">=v2.4.0"
  # The package build replaces these references with the packages from the same build.
  dependsOn:
  - apiVersion: pkg.crossplane.io/v1
    kind: Function
    package: ghcr.io/steading-dev/function-steading
    version: ">=v0.0.0"
  - apiVersion: pkg.crossplane.io/v1
    kind: Provider
    package: ghcr.io/steading-dev/provider-runtime
    version: ">=v0.0.0"
  - apiVersion: pkg.crossplane.io/v1
    kind: Provider
    package: ghcr.io/steading-dev/provider-forgejo
    version: ">=v0.0.0"
  - apiVersion: pkg.crossplane.io/v1
    kind: Provider
    package: ghcr.io/steading-dev/provider-engine
    version: ">=v0.0.0"
  - apiVersion: pkg.crossplane.io/v1
    kind: Provider
    package: ghcr.io/steading-dev/provider-backup
    version: ">=v0.0.0"
