# A tenant without a cluster of its own: its environments run on the platform's cluster.
apiVersion: steading.dev/v1alpha1
kind: Tenant
metadata:
  name: globex
  namespace: steading-system
spec:
  displayName: Globex Corporation
  owners:
  - kind: Group
    name: globex-admins
