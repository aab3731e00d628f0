# The composition function only answers Crossplane's calls, so it has no permissions and no token.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: function-steading
  namespace: steading-system
  labels: {app.kubernetes.io/part-of: steading}
automountServiceAccountToken: false
