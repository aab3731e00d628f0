# Protects usage events: the provider may create them, and only operators may change or delete them. They are the basis for
# billing, so they outlive the environment, the tenant and an attempt to delete steading-system. The schema makes their spec
# immutable.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-changing-usage-events.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [runtime.steading.dev]
      apiVersions: ["*"]
      resources: [usageevents]
      operations: [CREATE, UPDATE, DELETE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  - name: provider
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-runtime', 'system:serviceaccount:crossplane-system:provider-runtime']"
  validations:
  - expression: variables.operator || (variables.provider && request.operation == 'CREATE')
    reason: Forbidden
    messageExpression: >-
      request.operation == 'CREATE'
      ? 'usage events are recorded by provider-runtime; nobody else may write one'
      : 'UsageEvent ' + request.name + ' is a record of what was used: only an operator may change or delete it'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-changing-usage-events.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-changing-usage-events.steading.dev
  validationActions: [Deny]
