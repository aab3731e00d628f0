apiVersion: engine.steading.dev/v1alpha1
kind: Workload
metadata:
  annotations:
    steading.dev/composite-uid: uid-pool
    steading.dev/tenant: acme
  labels:
    app.kubernetes.io/managed-by: steading
    steading.dev/composite-uid: uid-pool
    steading.dev/pool: acme-linux
    steading.dev/runner: acme-linux-4kx9vb2m
    steading.dev/tenant: acme
  name: acme-linux-4kx9vb2m
  namespace: acme-ci
spec:
  forProvider:
    args:
    - daemon
    - --config
    - /steading/credentials/config.yml
    command:
    - /steading/bin/gitea-runner
    env:
    - name: TZ
      value: UTC
    files:
    - fromImage:
        image: code.forgejo.org/forgejo/runner:12
        path: /usr/local/bin/gitea-runner
      path: /steading/bin/gitea-runner
    - path: /steading/credentials/runner.json
      secretKeyRef:
        key: runner.json
        name: acme-linux-4kx9vb2m-credentials
    - path: /steading/credentials/config.yml
      secretKeyRef:
        key: config.yml
        name: acme-linux-4kx9vb2m-credentials
    group: builders
    image: node:22
    init: true
    pullSecrets:
    - pull
    resources:
      cpu: "2"
      memory: 4Gi
    runOnce: true
status:
  atProvider: {}
---
apiVersion: v1
data:
  config.yml: Y2FjaGU6CiAgaG9zdDogMTI3LjAuMC4xCnJ1bm5lcjoKICBmZXRjaF9pbnRlcnZhbF9tYXg6IDJzCiAgZmV0Y2hfdGltZW91dDogNjBzCiAgZmlsZTogL3N0ZWFkaW5nL2NyZWRlbnRpYWxzL3J1bm5lci5qc29uCiAgcmVwb3J0X2Nsb3NlX3RpbWVvdXQ6IDIwcwogIHNodXRkb3duX3RpbWVvdXQ6IDIyMjAwcwogIHRpbWVvdXQ6IDIxNjAwcwo=
  runner.json: eyJpZCI6MTcsInV1aWQiOiIzYzFkMmI1Mi0wYzVmLTRkNWYtOWQzYS02YjBkM2ExZjdjMTEiLCJuYW1lIjoiYWNtZS1saW51eC00a3g5dmIybSIsInRva2VuIjoiNWVjM2U3YzBmZmVlNWVjM2U3YzBmZmVlNWVjM2U3YzBmZmVlNWVjMyIsImFkZHJlc3MiOiJodHRwczovL2dpdC5leGFtcGxlLmNvbSIsImxhYmVscyI6WyJkb2NrZXI6aG9zdCIsImxpbnV4LWFtZDY0Omhvc3QiXSwiZXBoZW1lcmFsIjp0cnVlfQ==
immutable: true
kind: Secret
metadata:
  annotations:
    steading.dev/composite-uid: uid-pool
    steading.dev/registration: "17"
    steading.dev/registration-uuid: 3c1d2b52-0c5f-4d5f-9d3a-6b0d3a1f7c11
    steading.dev/tenant: acme
  labels:
    app.kubernetes.io/managed-by: steading
    steading.dev/composite-uid: uid-pool
    steading.dev/pool: acme-linux
    steading.dev/runner: acme-linux-4kx9vb2m
    steading.dev/tenant: acme
  name: acme-linux-4kx9vb2m-credentials
  namespace: acme-ci
type: Opaque
