# Refuses invalid names of environments, contexts and runner pools. <tenant>-<environment> is a namespace, so it has at most 63
# characters: 20, a hyphen and 42. A runner is <tenant>-<pool>-<8 characters>, and a pool's name has at most 32. "--" is refused,
# so that names stay distinct where repeated hyphens are collapsed.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-claim-names.steading.dev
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
  - name: name
    expression: object.metadata.name
  - name: most
    expression: "request.resource.resource == 'runnerpools' ? 32 : 42"
  validations:
  - expression: variables.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
    reason: Invalid
    messageExpression: >-
      'name "' + variables.name + '" is invalid: use lower-case letters, digits and hyphens, beginning and ending with a letter or digit, without dots'
  - expression: "!variables.name.contains('--')"
    reason: Invalid
    messageExpression: >-
      'name "' + variables.name + '" is invalid: it may not contain two hyphens in a row'
  - expression: size(variables.name) <= variables.most
    reason: Invalid
    messageExpression: >-
      'name "' + variables.name + '" is invalid: it has ' + string(size(variables.name)) + ' characters, but at most ' + string(variables.most) + ' are allowed'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-claim-names.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-claim-names.steading.dev
  validationActions: [Deny]
