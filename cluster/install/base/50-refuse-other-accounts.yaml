# Holds the registrar to the accounts of people. provider-runtime acts as it, and RBAC has to let it write and bind any ClusterRole: see
# login/20-accounts.yaml. Here a role may only impersonate names that begin with login:, and is bound only in steading-accounts. So no
# sign-in leads to an operator, to a system: name, or to anything that the cluster has bound to a name of its own.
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
  # A label could add the role to another, and an aggregationRule others to it.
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
