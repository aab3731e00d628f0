# This is the name that Crossplane gives the package as a dependency of the Configuration. Using the same name lets Argo CD adopt a
# manually installed platform.
apiVersion: pkg.crossplane.io/v1
kind: Function
metadata:
  name: steading-dev-function-steading
  annotations:
    argocd.argoproj.io/sync-wave: "20"
    argocd.argoproj.io/sync-options: Prune=confirm,Delete=confirm
spec:
  package: ghcr.io/steading-dev/function-steading:v0.11.0
