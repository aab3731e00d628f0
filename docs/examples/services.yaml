# A web server, a worker and PostgreSQL, which start in order. docs/use/services.md explains it.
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
