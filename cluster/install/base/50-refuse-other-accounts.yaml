# Restricts the registrar, the identity with which provider-runtime manages the accounts of signed-in users. RBAC has to let the registrar
# write and bind any ClusterRole: see login/20-accounts.yaml. Under this policy, such a role may only impersonate names that begin with
# login:, and may be bound only in steading-accounts. A user who signs in therefore cannot become an operator, get a system: name, or gain
# permissions that the cluster has bound to its own users.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-other-accounts.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [rbac.authorization.k8s.io]
      apiVersions: ["*"]
      resources: [clusterrolebindings, clusterroles]
      operations: [CREATE, UPDATE, DELETE]
  matchConditions:
  - name: registrar
    expression: "request.userInfo.username == 'system:serviceaccount:steading-system:steading-registrar'"
  variables:
  - name: written
    expression: "dyn(object != null ? object : oldObject)"
  validations:
  - expression: variables.written.metadata.name.startsWith('steading:account:')
    reason: Forbidden
    messageExpression: >-
      request.kind.kind + ' ' + variables.written.metadata.name + ': the registrar may write only objects named steading:account:<name>'
  # A label could aggregate this role into another role, and an aggregationRule could aggregate other roles into this one.
  - expression: >-
      request.operation == 'DELETE' || request.resource.resource != 'clusterroles'
      || (!has(variables.written.aggregationRule) && !has(variables.written.metadata.labels)
      && variables.written.rules.all(r, r.verbs == ['impersonate'] && has(r.apiGroups) && r.apiGroups == ['']
      && (r.resources == ['users'] || r.resources == ['groups'])
      && has(r.resourceNames) && size(r.resourceNames) > 0 && r.resourceNames.all(n, n.startsWith('login:'))))
    reason: Forbidden
    messageExpression: >-
      'ClusterRole ' + variables.written.metadata.name + ' may only impersonate users and groups whose names begin with login:'
  - expression: >-
      request.operation == 'DELETE' || request.resource.resource != 'clusterrolebindings'
      || (variables.written.roleRef.name == variables.written.metadata.name && has(variables.written.subjects)
      && variables.written.subjects.all(s, s.kind == 'ServiceAccount' && s['namespace'] == 'steading-accounts'))
    reason: Forbidden
    messageExpression: >-
      'ClusterRoleBinding ' + variables.written.metadata.name + ' may only bind the ClusterRole of the same name to ServiceAccounts in steading-accounts'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-other-accounts.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-other-accounts.steading.dev
  validationActions: [Deny]
