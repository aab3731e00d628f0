# Lets only operators and the holders of the ClusterRole steading:gitops set, change or remove the label steading.dev/runners-for,
# because provider-forgejo runs a tenant's code in such a namespace. Even they cannot label a namespace that holds tokens, claims or the
# platform itself.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-runners-for.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    # Matches when the namespace has the label before or after.
    objectSelector:
      matchExpressions:
      - {key: steading.dev/runners-for, operator: Exists}
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [namespaces, namespaces/finalize, namespaces/status]
      operations: [CREATE, UPDATE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  # Crossplane and the providers are excluded, whichever permissions Crossplane's RBAC manager has given them.
  - name: mayAssign
    expression: >-
      authorizer.group('').resource('namespaces').subresource('runners-for').name(object.metadata.name).check('update').allowed()
      && !request.userInfo.username.startsWith('system:serviceaccount:crossplane-system:')
  - name: now
    expression: "has(object.metadata.labels) ? object.metadata.labels[?'steading.dev/runners-for'] : optional.none()"
  - name: before
    expression: "oldObject != null && has(oldObject.metadata.labels) ? oldObject.metadata.labels[?'steading.dev/runners-for'] : optional.none()"
  validations:
  - expression: variables.operator || variables.now == variables.before || variables.mayAssign
    reason: Forbidden
    messageExpression: >-
      'namespace ' + object.metadata.name + ': label steading.dev/runners-for can be set, changed or removed by the platform\'s operators only; ask them'
      + '. An account that syncs from git needs the ClusterRole steading:gitops'
  - expression: >-
      !variables.now.hasValue() || variables.now == variables.before
      || !(object.metadata.name in ['default', 'steading-system', 'steading-edge', 'steading-egress', 'steading-gate', 'crossplane-system']
      || object.metadata.name.startsWith('kube-') || object.metadata.name.startsWith('tenant-'))
    reason: Invalid
    messageExpression: >-
      'namespace ' + object.metadata.name + ' cannot be used for runners: jobs would share it with resources that they must not access; create a namespace for runners only'
  - expression: "!variables.now.hasValue() || variables.now == variables.before || variables.now.value().matches('^[a-z0-9]{1,20}$')"
    reason: Invalid
    messageExpression: "'namespace ' + object.metadata.name + ': label steading.dev/runners-for has to be a tenant\\'s name'"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-runners-for.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-runners-for.steading.dev
  validationActions: [Deny]
