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
  # The configuration files and the secrets of compose stacks.
  - {group: "", kind: ConfigMap}
  - {group: "", kind: Secret}
  # An ExternalSecret can read from every ClusterSecretStore that does not exclude this namespace in its spec.conditions.
  - {group: external-secrets.io, kind: ExternalSecret}
