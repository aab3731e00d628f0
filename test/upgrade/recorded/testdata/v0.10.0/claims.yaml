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
  backup: {keepObsolete: 30d}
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
    wildcardRecord: true # *.services.example.com is in DNS, so external-dns is not needed.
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
---
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata:
  name: hello
  namespace: tenant-globex
spec:
  type: runtime
  size: {cpu: 250m, memory: 128Mi, storage: 2Gi}
  runtime:
    image: registry.example/local/busybox:1
    ports: [{name: web, port: 8080}]
    command:
    - sh
    - -c
    - |
      cd && { test -e index.html || echo 'Hello from Steading' >index.html; }
      echo "serving $PWD on port 8080"
      trap exit TERM
      httpd -f -vv -p 8080 & wait
---
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata: {name: blog, namespace: tenant-globex}
spec:
  type: runtime
  size: {cpu: 500m, memory: 256Mi, storage: 2Gi}
  runtime: {image: "nginx:1.28", ports: [{name: web, port: 80}]}
---
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata: {name: shop, namespace: tenant-globex}
spec:
  type: runtime
  size: {cpu: "2", memory: 4Gi, storage: 20Gi}
  runtime:
    image: node:22
    command: [sh, -c, npm ci && exec npm start]
    workingDir: /home/steading/shop
    env: [{name: LOG_LEVEL, value: debug}]
    envFrom: [{kind: Secret, name: shop-settings}]
    ports: [{name: web, port: 3000}]
    home: {size: 10Gi}
  repository: {url: "https://git.example.com/acme/shop", ref: main, secretRef: {name: shop-git}}
  hours: [{start: "0 8 * * 1-5", durationSeconds: 43200, timeZone: Europe/Berlin}]
  stopAfterIdle: 2h
  expireAfter: 14d
---
apiVersion: v1
kind: Secret
metadata: {name: shop-settings, namespace: tenant-globex}
stringData: {API_KEY: change-me}
---
apiVersion: v1
kind: Secret
metadata: {name: shop-git, namespace: tenant-globex}
stringData: {password: change-me}
---
apiVersion: steading.dev/v1alpha1
kind: XEnvironment
metadata: {name: shop-x7k2p, uid: 11111111-2222-3333-4444-555555555555}
spec:
  claimRef: {apiVersion: steading.dev/v1alpha1, kind: Environment, namespace: tenant-acme, name: shop}
  type: runtime
  size: {cpu: "1", memory: 1Gi, storage: 2Gi}
  runtime: {image: "nginx:1.28"}
---
apiVersion: steading.dev/v1alpha1
kind: RunnerPool
metadata: {name: stock-debian, namespace: tenant-acme}
spec:
  forgejo:
    url: https://git.example.com
    scope: {organization: acme}
    tokenSecretRef: {name: forgejo-pat}
  labels: [debian]
  jobNamespace: acme-ci
  maxRunners: 2
  vm:
    template:
      spec:
        dataVolumeTemplates:
        - metadata: {name: root}
          spec:
            source:
              http: {url: "https://cloud.debian.org/images/cloud/bookworm/latest/debian-12-genericcloud-amd64.qcow2"}
            storage:
              resources: {requests: {storage: 20Gi}}
        template:
          spec:
            domain:
              memory: {guest: 4Gi}
              devices:
                disks:
                - {name: root, disk: {bus: virtio}}
                - {name: cloud-init, disk: {bus: virtio}}
                - {name: forgejo-runner, cdrom: {bus: scsi}} # Debian's cloud kernel has no SATA driver.
            volumes:
            - {name: root, dataVolume: {name: root}}
            - {name: cloud-init, cloudInitNoCloud: {secretRef: {name: debian-runner}}}
---
apiVersion: steading.dev/v1alpha1
kind: RunnerPool
metadata: {name: openbsd, namespace: tenant-acme}
spec:
  forgejo:
    url: https://git.example.com
    scope: {organization: acme}
    tokenSecretRef: {name: forgejo-pat}
  labels: [openbsd]
  jobNamespace: acme-ci
  maxRunners: 2
  vm:
    template:
      spec:
        template:
          spec:
            domain:
              cpu: {cores: 2}
              memory: {guest: 4Gi}
              devices:
                disks:
                - {name: root, disk: {bus: virtio}}
                interfaces:
                - {name: default, masquerade: {}}
            networks:
            - {name: default, pod: {}}
            volumes:
            - {name: root, containerDisk: {image: registry.example.com/acme/openbsd-runner:7.8}}
---
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata: {name: shop, namespace: tenant-acme}
spec:
  type: runtime
  size: {cpu: "2", memory: 4Gi, storage: 10Gi}
  expose: {services: [web]}
  volumes:
  - name: data
  - {name: uploads, size: 1Gi}
  services:
  - name: db
    image: postgres:17
    aliases: [shop_db]
    env:
    - {name: POSTGRES_PASSWORD, from: {kind: Secret, name: shop, key: password}}
    mounts: [{volume: data, path: /var/lib/postgresql/data}]
    ready: {command: [pg_isready, -h, 127.0.0.1]}
    stores: [{name: db, recipe: postgres}]
  - name: migrate
    image: postgres:17
    once: true
    share: Small
    command: [psql, "postgres://postgres:$(PASSWORD)@db", -f, /schema.sql]
    env:
    - {name: PASSWORD, from: {kind: Secret, name: shop, key: password}}
    files:
    - {path: /schema.sql, content: "CREATE TABLE IF NOT EXISTS orders (item text);"}
    dependsOn: [{service: db, until: Healthy}]
  - name: worker
    image: debian:12
    command: [sh, -c, "while date >/uploads/index.html; do sleep 60; done"]
    mounts: [{volume: uploads, path: /uploads}]
    dependsOn: [{service: migrate}]
  - name: web
    image: nginx:1.27
    share: Small
    ports: [80]
    ready: {path: /}
    mounts: [{volume: uploads, path: /usr/share/nginx/html, readOnly: true}]
    dependsOn: [{service: worker}]
---
apiVersion: v1
kind: Secret
metadata: {name: shop, namespace: tenant-acme}
stringData: {password: change-me}
