apiVersion: steading.dev/v1alpha1
kind: Environment
metadata:
  name: shop
  namespace: tenant-acme
spec:
  type: runtime
  size: {cpu: 500m, memory: 512Mi, storage: 2Gi}
  runtime:
    image: docker.io/library/node:22
    # The application runs in a copy of the git clone, because the next commit is checked out only if the clone is unchanged.
    command: [sh, -c, 'cp -R "$STEADING_REPOSITORY" /tmp/shop && cd /tmp/shop && exec sh preview.sh']
    ports: [{name: web, port: 3000}]
  repository:
    url: https://git.example.com/acme/shop.git
    # The pull request's code can read this token. Do not refer to any other Secret in this claim.
    secretRef: {name: shop-reader}
  network:
    isolated: true
    # Allow connections to the git server. This is needed if the server has a private IP address.
    allow: [{cidr: 192.0.2.10/32, port: 443}]
  stopAfterIdle: 8h
  # Only the tenant's owners can open the preview. Their requests wake it if it has stopped.
  expose: {access: Owners, wake: true}
