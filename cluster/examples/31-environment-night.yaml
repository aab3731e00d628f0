# A stopped environment, which is deployed but scaled to zero. It keeps its data and still counts against the quota.
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata:
  name: night
  namespace: tenant-acme
spec:
  type: runtime
  version: 1.4.2
  state: Stopped
  size: {cpu: "8", memory: 20Gi, storage: 40Gi}
