# Has members and viewers sign their AccessRequests. provider-runtime then gives them only what the environment allows them.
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
  # Owners, and whoever has the right from another role, as controllers and CI jobs do.
  - name: exempt
    expression: variables.owner || !variables.inTeam && variables.stillAuthorized
  - name: groups
    expression: "has(request.userInfo.groups) ? request.userInfo.groups : []"
  - name: spec
    expression: "dyn(object != null ? object : oldObject).spec"
  validations:
  - expression: >-
      variables.exempt || has(variables.spec.requester) && variables.spec.requester.user == request.userInfo.username
      && variables.spec.requester.?groups.orValue([]).all(g, g in variables.groups)
    reason: Forbidden
    message: spec.requester must have your own user and groups, as kubectl auth whoami prints them; kubectl steading sets it since v0.4.0
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-others-requests.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-others-requests.steading.dev
  validationActions: [Deny]
