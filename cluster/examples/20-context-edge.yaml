# A cluster that acme's environments run on: the second control plane of `make up`, which replaces the ${} placeholders. For
# your own cluster, set the URL of its API server, and its CA certificate as base64-encoded PEM.
apiVersion: steading.dev/v1alpha1
kind: Context
metadata:
  name: edge
  namespace: tenant-acme
spec:
  server: https://${EDGE_ADDRESS}
  caBundle: ${EDGE_CA}
  credentials:
    secretRef:
      name: edge-admin
  maxEnvironments: 20
  ingress:
    addresses: [127.0.0.1]
    className: traefik
    wildcardRecord: true # *.services.example.com is in DNS, so external-dns is not needed.
  zone: services.example.com
