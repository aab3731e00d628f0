# An environment with an ordinary image, settings, a repository and working hours. Substitute your own repository and token.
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
