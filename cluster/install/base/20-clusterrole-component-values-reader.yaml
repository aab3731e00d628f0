# Lets provider-runtime read and watch a component's values. It is bound as steading-values-<environment>.<component> in the
# tenant's namespace, only while the component refers to values there.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: steading:component-values-reader
  labels: {app.kubernetes.io/part-of: steading}
rules:
- apiGroups: [""]
  resources: [configmaps, secrets]
  verbs: [get, list, watch]
