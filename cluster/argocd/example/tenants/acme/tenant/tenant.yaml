apiVersion: steading.dev/v1alpha1
kind: Tenant
metadata:
  name: acme
  namespace: steading-system
  annotations:
    argocd.argoproj.io/sync-wave: "0"
    # A user must confirm in Argo CD before the tenant is deleted.
    argocd.argoproj.io/sync-options: Prune=confirm,Delete=confirm
spec:
  displayName: Acme Ltd.
  owners:
  - kind: Group
    name: acme-admins
  quota:
    maxEnvironments: 4
