# The Argo CD projects, which restrict what Applications may sync, and from which repositories.
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata:
  name: platform
  namespace: argocd
  annotations: {argocd.argoproj.io/sync-wave: "0"}
spec:
  description: Steading itself.
  sourceRepos:
  - https://github.com/steading-dev/steading
  - https://git.example.com/platform.git
  destinations:
  - {server: https://kubernetes.default.svc, namespace: "*"}
  clusterResourceWhitelist:
  - {group: "*", kind: "*"}
---
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata:
  name: tenants
  namespace: argocd
  annotations: {argocd.argoproj.io/sync-wave: "0"}
spec:
  description: Tenants, their contexts and their runner pools, by the platform's operators.
  sourceRepos:
  - https://git.example.com/platform.git
  destinations:
  - {server: https://kubernetes.default.svc, namespace: steading-system}
  - {server: https://kubernetes.default.svc, namespace: tenant-*}
  namespaceResourceWhitelist:
  - {group: steading.dev, kind: Tenant}
  - {group: steading.dev, kind: Context}
  - {group: steading.dev, kind: RunnerPool}
  # The job namespaces of runner pools.
  clusterResourceWhitelist:
  - {group: "", kind: Namespace}
