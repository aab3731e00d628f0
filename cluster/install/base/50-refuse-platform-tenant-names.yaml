# Refuses tenant names whose namespaces could collide with others: kube-system would be the environment "system" of the tenant "kube".
# refuse-reserved-tenant-names covers the names that the operator reserves. Existing tenants keep their names.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-platform-tenant-names.steading.dev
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
  - expression: "!(object.metadata.name in ['argocd', 'cert', 'crossplane', 'default', 'kube', 'steading', 'tenant'])"
    reason: Invalid
    messageExpression: >-
      'tenant name "' + object.metadata.name + '" is reserved: namespaces that begin with it belong to the platform; choose another'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-platform-tenant-names.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-platform-tenant-names.steading.dev
  validationActions: [Deny]
