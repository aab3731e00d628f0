# Refuses invalid tenant names. Hyphens would make <tenant>-<environment> ambiguous, and the Service <tenant>-mcp must begin with
# a letter. The XRD cannot check this: its rules also apply to composites, whose names have a suffix.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-tenant-names.steading.dev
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
  - expression: object.metadata.name.matches('^[a-z][a-z0-9]{0,19}$')
    reason: Invalid
    messageExpression: >-
      'tenant name "' + object.metadata.name + '" does not fit: use at most 20 lower-case letters and digits, a letter first, no hyphens'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-tenant-names.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-tenant-names.steading.dev
  validationActions: [Deny]
