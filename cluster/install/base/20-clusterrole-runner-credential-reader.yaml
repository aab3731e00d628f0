# provider-engine copies runners' credentials into their containers, and pulls their images with the pool's pull Secret. provider-forgejo
# binds this role to provider-engine in a job namespace, while a pool with spec.engine names that namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:runner-credential-reader
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [""]
  resources: [secrets]
  verbs: [get]
