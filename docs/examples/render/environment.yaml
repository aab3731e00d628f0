# The composite that Crossplane creates for the claim shop in the namespace tenant-acme.
apiVersion: steading.dev/v1alpha1
kind: XEnvironment
metadata: {name: shop-x7k2p, uid: 11111111-2222-3333-4444-555555555555}
spec:
  claimRef: {apiVersion: steading.dev/v1alpha1, kind: Environment, namespace: tenant-acme, name: shop}
  type: runtime
  size: {cpu: "1", memory: 1Gi, storage: 2Gi}
  runtime: {image: "nginx:1.28"}
