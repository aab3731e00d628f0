# Refuses claims outside a tenant's namespace. The namespace decides who owns a claim, so it must be the one that the Tenant's
# Home created. A matching name is not enough.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-claims-elsewhere.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [steading.dev]
      apiVersions: ["*"]
      resources: [contexts, environments, runnerpools]
      operations: [CREATE]
  variables:
  - name: tenant
    expression: "request.namespace.startsWith('tenant-') ? request.namespace.substring(7) : ''"
  - name: labels
    expression: "has(namespaceObject.metadata.labels) ? namespaceObject.metadata.labels : {}"
  validations:
  - expression: variables.tenant != ''
    reason: Invalid
    messageExpression: >-
      request.kind.kind + ' claims must be in their tenant\'s namespace, tenant-<tenant>, not in ' + request.namespace + ': set metadata.namespace'
  - expression: >-
      variables.tenant == '' || ('app.kubernetes.io/managed-by' in variables.labels
      && variables.labels['app.kubernetes.io/managed-by'] == 'steading'
      && 'steading.dev/tenant' in variables.labels && variables.labels['steading.dev/tenant'] == variables.tenant)
    reason: Invalid
    messageExpression: >-
      'namespace ' + request.namespace + ' was not created by Steading for tenant ' + variables.tenant
      + ': create Tenant ' + variables.tenant + ' in steading-system and wait until it is Ready'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-claims-elsewhere.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-claims-elsewhere.steading.dev
  validationActions: [Deny]
