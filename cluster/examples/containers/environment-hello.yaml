# A web server with a shell. make up applies this folder only with real containers, and fills in its own registry.
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata:
  name: hello
  namespace: tenant-globex
spec:
  type: runtime
  size: {cpu: 250m, memory: 128Mi, storage: 2Gi}
  expose: {access: Public} # Without this setting, visitors have to sign in.
  runtime:
    image: ${STEADING_REGISTRY}/local/busybox:1
    ports: [{name: web, port: 8080}]
    command:
    - sh
    - -c
    - |
      cd && { test -e index.html || echo 'Hello from Steading' >index.html; }
      echo "serving $PWD on port 8080"
      trap exit TERM
      httpd -f -vv -p 8080 & wait
