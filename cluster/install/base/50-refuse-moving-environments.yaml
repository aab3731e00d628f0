# Refuses moving a placed environment to another context, because its volumes would stay behind. The schema makes spec.type
# immutable.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-moving-environments.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [steading.dev]
      apiVersions: ["*"]
      resources: [environments]
      operations: [UPDATE]
  variables:
  - name: placed
    expression: "has(oldObject.status) && has(oldObject.status.context) ? oldObject.status.context.name : ''"
  - name: from
    expression: "has(oldObject.spec.contextRef) ? oldObject.spec.contextRef.name : ''"
  - name: to
    expression: "has(object.spec.contextRef) ? object.spec.contextRef.name : ''"
  validations:
  - expression: variables.placed == '' || variables.to == variables.from || variables.to == variables.placed
    reason: Invalid
    messageExpression: >-
      'spec.contextRef cannot be changed: the environment is placed on "' + variables.placed
      + '" and its volumes are stored there; to move them through a backup, run kubectl steading move '
      + oldObject.metadata.name + ' -n ' + request.namespace + ' --on ' + (variables.to == '' ? 'CONTEXT' : variables.to)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-moving-environments.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-moving-environments.steading.dev
  validationActions: [Deny]
