# Refuses invalid tenant names. Hyphens would make <tenant>-<environment> ambiguous, and the Service <tenant>-mcp must begin with a letter.
# The XRD cannot check this: its rules also apply to composites, whose names have a suffix. The policy also refuses a new member whose user
# name does not identify a single user.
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
      operations: [CREATE, UPDATE]
  variables:
  # The members that are users, in the new object and then, in an update, in the old object.
  - name: members
    expression: >-
      [dyn(object), dyn(oldObject)].map(o, o == null ? [] : o.?spec.?members.orValue([]).filter(m, m.kind == 'User').map(m, string(m.name)))
  # Must match names.NotOnePerson in the Go code.
  - name: sessions
    expression: >-
      variables.members[0].filter(name, !(name in variables.members[1])
      && name.matches('(^|[/:])(EKSGetTokenAuth|(botocore-session|aws-go-sdk|aws-sdk-js)-[0-9]+|[{][{]SessionName(Raw)?[}][}])$|:assumed-role/.+/[0-9]{13,}$'))
  # A Tenant from a recovery kit must be restored unchanged.
  - name: recovered
    expression: request.operation == 'CREATE' && dyn(object.metadata).?annotations[?'steading.dev/adopt-from'].hasValue()
  validations:
  - expression: variables.recovered || size(variables.sessions) == 0
    reason: Invalid
    messageExpression: >-
      'member "' + variables.sessions[0] + '" is an AWS IAM role session, which does not identify a single user: give each user an individual name,'
      + ' as kubectl steading invite does'
  - expression: request.operation != 'CREATE' || object.metadata.name.matches('^[a-z][a-z0-9]{0,19}$')
    reason: Invalid
    messageExpression: >-
      'tenant name "' + object.metadata.name + '" is invalid: use at most 20 lower-case letters and digits, starting with a letter and without hyphens'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-tenant-names.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-tenant-names.steading.dev
  validationActions: [Deny]
