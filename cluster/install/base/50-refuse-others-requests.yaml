# Requires members and viewers to name themselves as the requester in their requests for access, backups and restores. The providers then
# grant only the access that the environment or the bundle allows that user.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-others-requests.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchExpressions:
      - {key: steading.dev/tenant, operator: Exists}
      - {key: steading.dev/environment, operator: DoesNotExist}
    resourceRules:
    - apiGroups: [runtime.steading.dev]
      apiVersions: ["*"]
      resources: [accessrequests]
      operations: [CREATE, DELETE]
    - apiGroups: [backup.steading.dev]
      apiVersions: ["*"]
      resources: [bundlerequests, tenantexports, tenantrestores]
      operations: [CREATE, DELETE]
  variables:
  - name: owner
    expression: authorizer.group('steading.dev').resource('environments').namespace(request.namespace).check('deletecollection').allowed()
  - name: inTeam
    expression: authorizer.group('steading.dev').resource('memberships').namespace(request.namespace).check('use').allowed()
  # False for a member who was removed while the request was under way.
  - name: stillAuthorized
    expression: >-
      {'CREATE': ['create'], 'UPDATE': ['patch', 'update'], 'DELETE': ['delete', 'deletecollection']}[request.operation]
      .exists(verb, authorizer.requestResource.check(verb).allowed())
  # True for owners, and for accounts that have the permission from another role, such as controllers and CI jobs.
  - name: exempt
    expression: variables.owner || !variables.inTeam && variables.stillAuthorized
  - name: groups
    expression: "has(request.userInfo.groups) ? request.userInfo.groups : []"
  - name: spec
    expression: "dyn(object != null ? object : oldObject).spec"
  - name: signed
    expression: "has(variables.spec.from) ? variables.spec.from : variables.spec"
  - name: own
    expression: has(variables.signed.requester) && variables.signed.requester.user == request.userInfo.username
  - name: memberCreates
    expression: "!variables.exempt && request.operation == 'CREATE'"
  # Must match names.PersonalPrefix in the Go code.
  - name: personalPrefix
    expression: >-
      'user--' + request.userInfo.username.split('').map(c, c.matches('[a-z0-9]') ? c : '-%x'.format([c])).join('') + '.'
  validations:
  - expression: variables.exempt || request.operation != 'DELETE' || variables.own
    reason: Forbidden
    message: a member may delete only their own requests; ask a tenant owner
  - expression: "!variables.memberCreates || variables.own && variables.signed.requester.?groups.orValue([]).all(g, g in variables.groups)"
    reason: Forbidden
    messageExpression: >-
      (has(variables.spec.from) ? 'spec.from' : 'spec')
      + '.requester must contain your own user and groups, as kubectl auth whoami prints them; kubectl steading sets it since v0.4.0'
  - expression: "!variables.memberCreates || !has(variables.spec.all)"
    reason: Forbidden
    message: only the tenant's owners may restore all environments; specify one of your own environments
  - expression: >-
      !variables.memberCreates || !has(variables.signed.keySecretRef) || variables.signed.keySecretRef.name.startsWith(variables.personalPrefix)
    reason: Forbidden
    messageExpression: >-
      'spec.from.keySecretRef must refer to a Secret of your own, whose name begins with "' + variables.personalPrefix + '"'
  # These names are reserved for scheduled, final and found backups, and for updates. By taking such a name, a member could prevent a
  # colleague's backup from being created or found.
  - expression: >-
      !variables.memberCreates
      || !object.metadata.name.matches('[.]|-[0-9]{8}-[0-9]{4}$|-(final|update|back)-[0-9]{8}-[0-9]{6}$')
    reason: Forbidden
    message: this name format is reserved for the platform's own backups; choose a name without a dot, and without a date and time at its end
  - expression: "!variables.memberCreates || !has(object.metadata.finalizers)"
    reason: Forbidden
    message: a finalizer would prevent the tenant's owners from deleting this object; remove metadata.finalizers
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-others-requests.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-others-requests.steading.dev
  validationActions: [Deny]
