# The version that this stage runs. To promote it: cp tenants/acme/dev/version.yaml tenants/acme/prod/
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata:
  name: any
spec:
  version: 1.4.2
