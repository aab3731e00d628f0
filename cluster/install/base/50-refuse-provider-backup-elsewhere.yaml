# Limits provider-backup's writes to its lease, the mover's instructions for Tasks, its copies for last backups and, in tenants'
# namespaces, its own bindings, new Secrets and ConfigMaps, new keys in existing ones, and the deletion of compose Secrets. Crossplane's
# RBAC manager lets every package write Secrets, ConfigMaps and leases everywhere.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-provider-backup-elsewhere.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [configmaps, secrets]
      operations: [CREATE, UPDATE, DELETE]
    - apiGroups: [coordination.k8s.io]
      apiVersions: ["*"]
      resources: [leases]
      operations: [CREATE, UPDATE, DELETE]
    - apiGroups: [rbac.authorization.k8s.io]
      apiVersions: ["*"]
      resources: [rolebindings]
      operations: [CREATE, UPDATE, DELETE]
  matchConditions:
  - name: backup
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-backup', 'system:serviceaccount:crossplane-system:provider-backup']"
  variables:
  - name: of
    expression: "has(namespaceObject.metadata.labels) ? namespaceObject.metadata.labels : {}"
  # True in a tenant's own namespace.
  - name: claims
    expression: >-
      variables.of[?'app.kubernetes.io/managed-by'].orValue('') == 'steading' && !('steading.dev/environment' in variables.of)
      && request.namespace == 'tenant-' + variables.of[?'steading.dev/tenant'].orValue('')
  - name: what
    expression: request.resource.resource
  - name: it
    expression: "object != null ? dyn(object) : dyn(oldObject)"
  - name: secretType
    expression: "variables.what == 'secrets' ? string(variables.it.type) : ''"
  - name: was
    expression: dyn(oldObject)
  # True for an update that changes nothing except for adding keys.
  - name: addsKeys
    expression: >-
      request.operation == 'UPDATE' && variables.it.?immutable == variables.was.?immutable
      && ['data', 'binaryData'].all(f, !(f in variables.was) || variables.was[f].all(k, variables.it[?f][?k] == variables.was[?f][?k]))
      && ['labels', 'annotations', 'ownerReferences', 'finalizers'].all(f, variables.it.metadata[?f] == variables.was.metadata[?f])
  validations:
  - expression: variables.what != 'leases' || (request.namespace == 'steading-system' && request.name == 'provider-backup')
    reason: Forbidden
    message: provider-backup may write only the Lease steading-system/provider-backup
  - expression: >-
      !(variables.what in ['configmaps', 'secrets'])
      || (request.namespace == 'steading-system' && variables.secretType in ['steading.dev/task-order', 'steading.dev/chart-secrets', 'steading.dev/reference-copy'])
      || (variables.claims && (request.operation == 'CREATE' || variables.addsKeys) && variables.secretType != 'kubernetes.io/service-account-token')
      || (variables.claims && request.operation == 'DELETE' && variables.what == 'secrets'
      && has(variables.it.metadata.labels) && 'steading.dev/compose-of' in variables.it.metadata.labels)
    reason: Forbidden
    message: provider-backup may write only the Secrets of Tasks and of last backups in steading-system, and in tenant namespaces only create Secrets and ConfigMaps, add keys to them, and delete compose Secrets; it may not create ServiceAccount tokens
  - expression: >-
      variables.what != 'rolebindings' || (variables.claims && request.name.startsWith('steading-backup-')
      && variables.it.roleRef.kind == 'ClusterRole' && variables.it.roleRef.name == 'steading:backup-secrets'
      && (object == null || has(variables.it.subjects) && variables.it.subjects.all(s,
      s.kind == 'ServiceAccount' && s.name == 'provider-backup' && s.namespace in ['steading-system', 'crossplane-system'])))
    reason: Forbidden
    message: provider-backup may bind only the ClusterRole steading:backup-secrets, only to itself, in RoleBindings named steading-backup-<environment> in tenant namespaces
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-provider-backup-elsewhere.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-provider-backup-elsewhere.steading.dev
  validationActions: [Deny]
