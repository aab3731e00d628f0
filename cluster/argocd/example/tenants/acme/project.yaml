# Restricts the objects that the stages of acme may contain. If you add a tenant's own repository to sourceRepos, the same restrictions
# apply to that repository.
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata:
  name: acme
  namespace: argocd
  annotations: {argocd.argoproj.io/sync-wave: "0"}
spec:
  sourceRepos:
  - https://git.example.com/platform.git
  destinations:
  - {server: https://kubernetes.default.svc, namespace: tenant-acme}
  namespaceResourceWhitelist:
  - {group: steading.dev, kind: Environment}
