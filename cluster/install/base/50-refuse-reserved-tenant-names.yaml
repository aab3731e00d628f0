# Refuses the tenant names that the operator has listed in the ConfigMap steading-reserved-names. Existing tenants keep their names.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-reserved-tenant-names.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  paramKind:
    apiVersion: v1
    kind: ConfigMap
  matchConstraints:
    resourceRules:
    - apiGroups: [steading.dev]
      apiVersions: ["*"]
      resources: [tenants]
      operations: [CREATE]
  variables:
  - name: listed
    expression: "has(params.data) && 'names' in params.data ? params.data['names'].split('\\n').map(n, n.trim()) : []"
  validations:
  - expression: "!(object.metadata.name in variables.listed)"
    reason: Invalid
    messageExpression: >-
      'tenant name "' + object.metadata.name
      + '" is reserved by the operator (ConfigMap steading-reserved-names in steading-system); choose another'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-reserved-tenant-names.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-reserved-tenant-names.steading.dev
  validationActions: [Deny]
  paramRef:
    name: steading-reserved-names
    namespace: steading-system
    # After an uninstall, an API server sees no new ConfigMap as a parameter until it restarts (kubernetes/kubernetes#130887).
    # Deny would then refuse every tenant of the next installation.
    parameterNotFoundAction: Allow
