apiVersion: steading.dev/v1alpha1
kind: Tenant
metadata:
  name: globex
  namespace: steading-system
  annotations:
    argocd.argoproj.io/sync-wave: "0"
    # A user must confirm in Argo CD before the tenant is deleted.
    argocd.argoproj.io/sync-options: Prune=confirm,Delete=confirm
spec:
  displayName: Globex Corporation
  owners:
  - kind: Group
    name: globex-admins
  quota:
    maxEnvironments: 4
