# Holds the egress proxy of each environment that has an allowlist of hosts, with the credentials that it adds to requests. Tenants have no
# permissions here.
apiVersion: v1
kind: Namespace
metadata:
  name: steading-egress
  labels:
    app.kubernetes.io/part-of: steading
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
