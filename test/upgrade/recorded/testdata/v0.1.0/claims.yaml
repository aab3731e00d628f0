---
apiVersion: steading.dev/v1alpha1
kind: Tenant
metadata:
  name: acme
  namespace: steading-system
spec:
  displayName: Acme Ltd.
  owners:
  - kind: Group
    name: acme-admins
  quota:
    maxEnvironments: 10
    perEnvironment: {cpu: "16", memory: 36864Mi, storage: 72Gi}
    total: {cpu: "160", memory: 368640Mi, storage: 720Gi}
  platformCluster: Fallback
  docker: Denied
  deletionPolicy: Retain
---
apiVersion: steading.dev/v1alpha1
kind: Tenant
metadata:
  name: globex
  namespace: steading-system
spec:
  displayName: Globex Corporation
  owners:
  - kind: Group
    name: globex-admins
---
apiVersion: steading.dev/v1alpha1
kind: Context
metadata:
  name: edge
  namespace: tenant-acme
spec:
  server: https://${EDGE_ADDRESS}
  caBundle: Q0E=
  credentials:
    secretRef:
      name: edge-admin
  maxEnvironments: 20
  ingress:
    addresses: [127.0.0.1]
    className: traefik
  zone: services.example.com
---
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata:
  name: web
  namespace: tenant-globex
spec:
  type: runtime
  version: 1.4.2
  size:
    cpu: "8"
    memory: 20Gi
    storage: 40Gi
---
apiVersion: steading.dev/v1alpha1
kind: Context
metadata:
  name: spare
  namespace: tenant-acme
spec:
  server: https://${EDGE_ADDRESS}
  caBundle: Q0E=
  credentials:
    secretRef:
      name: edge-admin
  drain: true
---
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
---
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
---
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata:
  name: laptop
  namespace: tenant-acme
spec:
  type: local-agent
