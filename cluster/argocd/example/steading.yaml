# The root Application, which syncs the platform and its tenants. It is the only Application that you apply manually:
#   kubectl apply -f steading.yaml
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: steading
  namespace: argocd
spec:
  project: default
  source:
    repoURL: https://git.example.com/platform.git
    targetRevision: main
    path: platform
  destination:
    server: https://kubernetes.default.svc
    namespace: argocd
  syncPolicy:
    automated: {prune: true, selfHeal: true}
    # Retry a failed sync indefinitely. Each retry uses the latest commit.
    retry:
      limit: -1
      refresh: true
      backoff: {duration: 5s, factor: 2, maxDuration: 1m}
    syncOptions:
    # The CRDs that a package installs do not exist yet during the sync's dry run.
    - SkipDryRunOnMissingResource=true
