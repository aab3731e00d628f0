# The objects that packages cannot contain: namespaces, roles, policies and the packages' runtime configs. They are synced first, because
# Crossplane reads a package's runtime config when it installs the package.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: steading-install
  namespace: argocd
  annotations: {argocd.argoproj.io/sync-wave: "10"}
spec:
  project: platform
  source:
    repoURL: https://github.com/steading-dev/steading
    targetRevision: v0.11.0
    path: cluster/install
  destination:
    server: https://kubernetes.default.svc
    namespace: steading-system
