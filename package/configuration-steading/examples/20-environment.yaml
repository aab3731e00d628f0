# nginx from Docker Hub, which the default settings allow.
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata: {name: blog, namespace: tenant-example}
spec:
  type: runtime
  size: {cpu: 500m, memory: 256Mi, storage: 2Gi}
  runtime: {image: "nginx:1.28", ports: [{name: web, port: 80}]}
