# Refuses Tenants outside steading-system. Only operators can write there, and a single namespace keeps tenant names unique.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-tenants-elsewhere.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [steading.dev]
      apiVersions: ["*"]
      resources: [tenants]
      operations: [CREATE]
  validations:
  - expression: request.namespace == 'steading-system'
    reason: Invalid
    messageExpression: >-
      'a Tenant must be in namespace steading-system, not in ' + request.namespace + ': set metadata.namespace'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-tenants-elsewhere.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-tenants-elsewhere.steading.dev
  validationActions: [Deny]
