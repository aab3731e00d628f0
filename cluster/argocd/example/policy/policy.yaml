apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: any
spec:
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
