# Refuses a Context named platform, which is the name of the platform's own cluster.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-context-platform.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [steading.dev]
      apiVersions: ["*"]
      resources: [contexts]
      operations: [CREATE]
  validations:
  - expression: object.metadata.name != 'platform'
    reason: Invalid
    message: "context name \"platform\" is reserved for the platform's own cluster; choose another"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-context-platform.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-context-platform.steading.dev
  validationActions: [Deny]
