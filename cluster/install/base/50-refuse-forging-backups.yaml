# Lets only provider-backup mark an export as scheduled or found, and write the status of exports and restores. Retention and restores rely
# on both. It also refuses exports and restores outside tenants' namespaces, since the namespace decides the owner.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-forging-backups.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [backup.steading.dev]
      apiVersions: ["*"]
      resources: [bundlerequests, tenantexports, tenantrestores]
      operations: [CREATE]
    - apiGroups: [backup.steading.dev]
      apiVersions: ["*"]
      resources: [bundlerequests/status, tenantexports/status, tenantrestores/status]
      operations: [UPDATE]
  variables:
  - name: backup
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-backup', 'system:serviceaccount:crossplane-system:provider-backup']"
  - name: of
    expression: "has(namespaceObject.metadata.labels) ? namespaceObject.metadata.labels : {}"
  # True in a tenant's own namespace.
  - name: claims
    expression: >-
      variables.of[?'app.kubernetes.io/managed-by'].orValue('') == 'steading' && !('steading.dev/environment' in variables.of)
      && request.namespace == 'tenant-' + variables.of[?'steading.dev/tenant'].orValue('')
  validations:
  - expression: request.operation != 'CREATE' || variables.claims
    reason: Invalid
    messageExpression: >-
      'a ' + request.kind.kind + ' must be in its tenant\'s namespace, tenant-<tenant>, not in ' + request.namespace + ': set metadata.namespace'
  - expression: variables.backup || request.operation == 'CREATE'
    reason: Forbidden
    message: only provider-backup may write the status of exports and restores
  - expression: variables.backup || request.resource.resource != 'tenantexports' || dyn(object.spec).trigger == 'Request'
    reason: Forbidden
    message: only provider-backup may set spec.trigger; remove the field
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-forging-backups.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-forging-backups.steading.dev
  validationActions: [Deny]
