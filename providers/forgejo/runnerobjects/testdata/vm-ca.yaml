apiVersion: kubevirt.io/v1
kind: VirtualMachine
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
  runStrategy: Once
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: steading
        steading.dev/composite-uid: uid-pool
        steading.dev/pool: acme-linux
        steading.dev/runner: acme-linux-4kx9vb2m
        steading.dev/tenant: acme
    spec:
      domain:
        devices:
          disks:
          - cdrom: {}
            name: forgejo-runner
      terminationGracePeriodSeconds: 0
      volumes:
      - containerDisk:
          image: quay.io/acme/openbsd
        name: root
      - name: forgejo-runner
        secret:
          secretName: acme-linux-4kx9vb2m-credentials
          volumeLabel: forgejo-runner
---
apiVersion: v1
data:
  ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCg==
  config.yml: cnVubmVyOgogIGZldGNoX3RpbWVvdXQ6IDYwcwogIHJlcG9ydF9yZXRyeToKICAgIG1heF9kZWxheTogMTBzCiAgICBtYXhfcmV0cmllczogOTAK
  label: ZG9ja2VyOmhvc3QKbGludXgtYW1kNjQ6aG9zdAo=
  token: NWVjM2U3YzBmZmVlNWVjM2U3YzBmZmVlNWVjM2U3YzBmZmVlNWVjMw==
  url: aHR0cHM6Ly9naXQuZXhhbXBsZS5jb20=
  uuid: M2MxZDJiNTItMGM1Zi00ZDVmLTlkM2EtNmIwZDNhMWY3YzEx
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
