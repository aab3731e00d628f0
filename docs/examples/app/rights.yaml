# Bind this role in a tenant's namespace to the users who may create Apps.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: apps
rules:
- apiGroups: [example.org]
  resources: [apps]
  verbs: [get, list, watch, create, update, patch, delete]
---
# Crossplane writes the Environment, so Steading's policies do not see which user requested it. This policy restricts members to their own
# Apps.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: apps.example.org
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [example.org], apiVersions: ["*"], resources: [apps], operations: [CREATE, UPDATE, DELETE]}
  matchConditions:
  # Steading's policies distinguish members from owners and controllers by these two permissions.
  - name: members
    expression: >-
      authorizer.group('steading.dev').resource('memberships').namespace(request.namespace).check('use').allowed()
      && !authorizer.group('steading.dev').resource('environments').namespace(request.namespace).check('deletecollection').allowed()
  variables:
  - name: specs
    expression: "[dyn(object), dyn(oldObject)].filter(o, o != null).map(o, o.spec)"
  - name: before
    expression: "oldObject == null ? dyn({'compositeDeletePolicy': 'Foreground'}) : dyn(oldObject.spec)"
  validations:
  - expression: variables.specs.all(s, s.?person.orValue('') == request.userInfo.username)
    reason: Forbidden
    messageExpression: "'a member has only Apps whose spec.person is \"' + request.userInfo.username + '\"'"
  - expression: >-
      object == null || (variables.specs[0].map(f, f) + variables.before.map(f, f)).all(f,
      f in ['image', 'cpu', 'person'] || variables.specs[0][?f] == variables.before[?f])
    reason: Forbidden
    message: a member sets only spec.image, spec.cpu and spec.person; the other fields are Crossplane's
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: apps.example.org
spec:
  policyName: apps.example.org
  validationActions: [Deny]
