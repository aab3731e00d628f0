# A team whose environments run on the platform's cluster. Apply it first, and wait until its namespace, tenant-example, is ready:
#   kubectl wait tenant/example -n steading-system --for=condition=Ready --timeout=5m
apiVersion: steading.dev/v1alpha1
kind: Tenant
metadata: {name: example, namespace: steading-system}
spec:
  owners: [{kind: Group, name: example-admins}]
