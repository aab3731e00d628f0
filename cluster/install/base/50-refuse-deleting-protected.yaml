# Refuses deleting an environment that has the annotation steading.dev/protected, even for operators and controllers. It also refuses
# values such as "yes", which would appear to protect the environment but have no effect.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-deleting-protected.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [steading.dev]
      apiVersions: ["*"]
      resources: [environments]
      operations: [CREATE, UPDATE, DELETE]
  variables:
  # The annotation of the new and of the old object.
  - name: protected
    expression: >-
      [dyn(object), dyn(oldObject)].map(o, o == null ? 'false' : string(o.metadata.?annotations[?'steading.dev/protected'].orValue('false')))
  validations:
  - expression: request.operation != 'DELETE' || variables.protected[1] != 'true'
    reason: Forbidden
    messageExpression: >-
      'environment ' + oldObject.metadata.name + ' is protected. To delete it, first remove its annotation steading.dev/protected,'
      + ' in Git if the manifest is managed there'
  - expression: variables.protected[0] in ['true', 'false', variables.protected[1]]
    reason: Invalid
    message: the annotation steading.dev/protected must be "true" or "false"
  - expression: object == null || !dyn(object.metadata).?labels[?'steading.dev/protected'].hasValue()
    reason: Invalid
    message: a label does not protect the environment; set steading.dev/protected as an annotation
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-deleting-protected.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-deleting-protected.steading.dev
  validationActions: [Deny]
