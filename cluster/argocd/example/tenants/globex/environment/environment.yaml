apiVersion: steading.dev/v1alpha1
kind: Environment
metadata:
  name: web
  namespace: tenant-globex
  annotations:
    # A person says so in Argo CD before an environment goes with its data.
    argocd.argoproj.io/sync-options: Prune=confirm,Delete=confirm
spec:
  type: runtime
  size: {cpu: "8", memory: 20Gi, storage: 40Gi}
