# An environment that runs on a specific context, is exposed at a hostname, and has a database beside the runtime.
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata:
  name: dev
  namespace: tenant-acme
spec:
  type: runtime
  version: 1.4.2
  contextRef:
    name: edge
  size: {cpu: "8", memory: 20Gi, storage: 40Gi}
  expose:
    enabled: true
    services: [mcp]
  components:
  - name: db
    chart: postgres
    version: 0.1.0
    values:
      database: dev
    valuesFrom:
    - kind: Secret
      name: dev-db
