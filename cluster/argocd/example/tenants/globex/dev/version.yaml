# The version that this stage runs. To promote it: cp tenants/globex/dev/version.yaml tenants/globex/prod/
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata:
  name: any
spec:
  version: 1.4.2
