# Restricts the objects that the stages of globex may contain. If you add a tenant's own repository to sourceRepos, the same restrictions
# apply to that repository.
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata:
  name: globex
  namespace: argocd
  annotations: {argocd.argoproj.io/sync-wave: "0"}
spec:
  sourceRepos:
  - https://git.example.com/platform.git
  destinations:
  - {server: https://kubernetes.default.svc, namespace: tenant-globex}
  namespaceResourceWhitelist:
  - {group: steading.dev, kind: Environment}
