# Syncs the tenants. Each tenant has its own Application.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: steading-tenants
  namespace: argocd
  annotations:
    argocd.argoproj.io/sync-wave: "50"
    # An unhealthy tenant must not make the platform unhealthy. A tenant does not block the platform's sync either, because this is the
    # last sync wave.
    argocd.argoproj.io/ignore-healthcheck: "true"
spec:
  project: platform
  source:
    repoURL: https://git.example.com/platform.git
    targetRevision: main
    path: tenants
  destination:
    server: https://kubernetes.default.svc
    namespace: argocd
