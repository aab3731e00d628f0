# Restricts a tenant's members to their own Secrets and ConfigMaps. An object's name identifies its owner. The policy on environments
# therefore needs no lookup, and nobody can take the name of another user's Secret before that Secret is created or after it is deleted.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-others-secrets.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchExpressions:
      - {key: steading.dev/tenant, operator: Exists}
      - {key: steading.dev/environment, operator: DoesNotExist}
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [configmaps, secrets]
      operations: [CREATE, UPDATE, DELETE]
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
  # Must match names.PersonalPrefix in the Go code.
  - name: personalPrefix
    expression: >-
      'user--' + request.userInfo.username.split('').map(c, c.matches('[a-z0-9]') ? c : '-%x'.format([c])).join('') + '.'
  - name: written
    expression: "dyn(object != null ? object : oldObject)"
  validations:
  - expression: variables.exempt || variables.written.metadata.name.startsWith(variables.personalPrefix)
    reason: Forbidden
    messageExpression: >-
      'a member may write only personal ' + request.kind.kind + 's: begin the name with "' + variables.personalPrefix + '"'
  - expression: variables.exempt || object == null || variables.written.?type.orValue('') != 'kubernetes.io/service-account-token'
    reason: Forbidden
    message: a member's Secret may not be a ServiceAccount token; choose another type
  - expression: variables.exempt || object == null || !has(variables.written.metadata.finalizers)
    reason: Forbidden
    message: a finalizer would prevent the tenant's owners from deleting this object; remove metadata.finalizers
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-others-secrets.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-others-secrets.steading.dev
  validationActions: [Deny]
