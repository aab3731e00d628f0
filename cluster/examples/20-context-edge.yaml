# A cluster that acme's environments run on: the second control plane of `make up`, which fills in what is in ${}. With a
# cluster of your own it is the address of its API server, and the CA that signed its certificate, PEM, in base64.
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
