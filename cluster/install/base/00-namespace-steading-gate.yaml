# The gate, which puts a login and waking in front of exposed services, and the routes that lead to it. provider-runtime fills this
# namespace when the first environment needs it. No tenant has any rights here.
apiVersion: v1
kind: Namespace
metadata:
  name: steading-gate
  labels:
    app.kubernetes.io/part-of: steading
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
