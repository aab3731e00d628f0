# A draining context keeps its environments and accepts no new ones. This example uses the same cluster as the context edge.
apiVersion: steading.dev/v1alpha1
kind: Context
metadata:
  name: spare
  namespace: tenant-acme
spec:
  server: https://${EDGE_ADDRESS}
  caBundle: ${EDGE_CA}
  credentials:
    secretRef:
      name: edge-admin
  drain: true
