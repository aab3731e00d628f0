# The credential of acme's contexts: a client certificate for the edge cluster that `make up` starts. `make up` replaces
# the ${} placeholders. For your own cluster: kubectl create secret generic edge-admin -n tenant-acme --from-file=token
apiVersion: v1
kind: Secret
metadata:
  name: edge-admin
  namespace: tenant-acme
data:
  tls.crt: ${EDGE_CERTIFICATE}
  tls.key: ${EDGE_KEY}
