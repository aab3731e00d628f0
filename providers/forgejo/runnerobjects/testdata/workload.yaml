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
    - one-job
    - --url
    - https://git.example.com
    - --uuid
    - 3c1d2b52-0c5f-4d5f-9d3a-6b0d3a1f7c11
    - --token-url
    - file:///steading/credentials/token
    - --label
    - docker:host
    - --label
    - linux-amd64:host
    - --handle
    - handle-9
    - --config
    - /steading/credentials/config.yml
    - --wait
    command:
    - /steading/bin/forgejo-runner
    env:
    - name: TZ
      value: UTC
    - name: SSL_CERT_DIR
      value: /steading/credentials/ca:/etc/ssl/certs:/etc/pki/tls/certs
    - name: NODE_EXTRA_CA_CERTS
      value: /steading/credentials/ca/ca.crt
    - name: GIT_CONFIG_COUNT
      value: "1"
    - name: GIT_CONFIG_KEY_0
      value: http.https://git.example.com.sslCAInfo
    - name: GIT_CONFIG_VALUE_0
      value: /steading/credentials/ca/ca.crt
    files:
    - fromImage:
        image: code.forgejo.org/forgejo/runner:12
        path: /bin/forgejo-runner
      path: /steading/bin/forgejo-runner
    - path: /steading/credentials/token
      secretKeyRef:
        key: token
        name: acme-linux-4kx9vb2m-credentials
    - path: /steading/credentials/ca/ca.crt
      secretKeyRef:
        key: ca.crt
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
  ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCg==
  config.yml: cnVubmVyOgogIGZldGNoX3RpbWVvdXQ6IDYwcwogIHJlcG9ydF9yZXRyeToKICAgIG1heF9kZWxheTogMTBzCiAgICBtYXhfcmV0cmllczogOTAKICB0aW1lb3V0OiAyMTYwMHMK
  token: NWVjM2U3YzBmZmVlNWVjM2U3YzBmZmVlNWVjM2U3YzBmZmVlNWVjMw==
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
