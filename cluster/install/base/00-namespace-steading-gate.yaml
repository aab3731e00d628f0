# Holds the auth proxy (gate), which enforces sign-in and wakes environments, and the routes that lead to it. provider-runtime creates
# these objects when the first environment needs them. Tenants have no permissions here.
apiVersion: v1
kind: Namespace
metadata:
  name: steading-gate
  labels:
    app.kubernetes.io/part-of: steading
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
