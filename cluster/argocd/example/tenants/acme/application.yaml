# Syncs all objects of the tenant acme.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: acme
  namespace: argocd
  # Deleting the Application deletes its objects first.
  finalizers: [resources-finalizer.argocd.argoproj.io]
spec:
  project: platform
  source:
    repoURL: https://git.example.com/platform.git
    targetRevision: main
    path: tenants/acme
  destination:
    server: https://kubernetes.default.svc
    namespace: argocd
