# Refuses a name in hooks.needs that is not a service or component of the claim, since no clone of its backups could start. The schema
# cannot do this: a claim that already has such a name must stay editable, and must be restorable in a disaster recovery.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-unknown-needs.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [steading.dev]
      apiVersions: ["*"]
      resources: [environments]
      operations: [CREATE, UPDATE]
  matchConditions:
  - name: not-recovered
    expression: "oldObject != null || !has(object.metadata.annotations) || !('steading.dev/adopt-from' in object.metadata.annotations)"
  variables:
  # Each of the next three lists has an item for the new spec, and one for the old.
  - name: specs
    expression: "[has(object.spec) ? dyn(object.spec) : dyn({}), oldObject != null && has(oldObject.spec) ? dyn(oldObject.spec) : dyn({})]"
  - name: known
    expression: "variables.specs.map(s, (s.?services.orValue([]) + s.?components.orValue([])).map(x, x.name) + ['devops'])"
  - name: needs
    expression: >-
      variables.specs.map(s, (s.?services.orValue([]) + s.?components.orValue([]) + [s.?runtime.orValue({})]).map(x, x.?hooks.?needs.orValue([])))
  - name: unknown
    expression: >-
      variables.needs[0].map(some, some.filter(n, !(n in variables.known[0])
      && (n in variables.known[1] || !variables.needs[1].exists(old, n in old)))).filter(some, size(some) > 0)
  validations:
  - expression: size(variables.unknown) == 0
    reason: Invalid
    messageExpression: >-
      'hooks.needs names "' + string(variables.unknown[0][0]) + '", which is not a service or component of the claim: correct the name, or remove it'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-unknown-needs.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-unknown-needs.steading.dev
  validationActions: [Deny]
