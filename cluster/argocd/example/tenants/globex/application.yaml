# Syncs all objects of the tenant globex.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: globex
  namespace: argocd
  # Deleting the Application deletes its objects first.
  finalizers: [resources-finalizer.argocd.argoproj.io]
spec:
  project: platform
  source:
    repoURL: https://git.example.com/platform.git
    targetRevision: main
    path: tenants/globex
  destination:
    server: https://kubernetes.default.svc
    namespace: argocd
