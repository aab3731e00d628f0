# The Configuration requires the exact versions of the function and the providers that it was built with, so they are synced first.
apiVersion: pkg.crossplane.io/v1
kind: Configuration
metadata:
  name: configuration-steading
  annotations:
    argocd.argoproj.io/sync-wave: "30"
    # Deleting the Configuration would delete its CRDs, and therefore all tenants.
    argocd.argoproj.io/sync-options: Prune=confirm,Delete=confirm
spec:
  package: ghcr.io/steading-dev/configuration-steading:v0.11.0
