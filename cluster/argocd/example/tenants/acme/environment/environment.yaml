apiVersion: steading.dev/v1alpha1
kind: Environment
metadata:
  name: shop
  namespace: tenant-acme
  annotations:
    # A user must confirm in Argo CD before the environment and its data are deleted.
    argocd.argoproj.io/sync-options: Prune=confirm,Delete=confirm
spec:
  type: runtime
  contextRef:
    name: edge
  size: {cpu: "8", memory: 20Gi, storage: 40Gi}
