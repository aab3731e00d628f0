# This is the name that Crossplane gives the package as a dependency of the Configuration. Using the same name lets Argo CD adopt a
# manually installed platform.
apiVersion: pkg.crossplane.io/v1
kind: Provider
metadata:
  name: steading-dev-provider-backup
  annotations:
    argocd.argoproj.io/sync-wave: "20"
    argocd.argoproj.io/sync-options: Prune=confirm,Delete=confirm
spec:
  package: ghcr.io/steading-dev/provider-backup:v0.11.0
