# A tenant with its own clusters. This example sets every field. `kubectl explain tenant.spec` describes them.
apiVersion: steading.dev/v1alpha1
kind: Tenant
metadata:
  name: acme
  namespace: steading-system
spec:
  displayName: Acme Ltd.
  owners:
  - kind: Group
    name: acme-admins
  quota:
    maxEnvironments: 10
    perEnvironment: {cpu: "16", memory: 36864Mi, storage: 72Gi}
    total: {cpu: "160", memory: 368640Mi, storage: 720Gi}
  environments:
    expose: {access: Public} # The default, Team, needs the auth proxy, which the simulated edge cluster cannot run.
  platformCluster: Fallback
  docker: Denied
  deletionPolicy: Retain
