# Keeps provider-runtime from writing namespaces that are not Steading's. RBAC has to allow all namespaces, since their names are
# not known in advance. This policy requires Steading's identity labels, and the name that follows from them.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-provider-foreign-namespaces.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [namespaces, namespaces/finalize, namespaces/status]
      operations: [CREATE, UPDATE, DELETE]
  matchConditions:
  - name: provider
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-runtime', 'system:serviceaccount:crossplane-system:provider-runtime']"
  variables:
  # Check the old object if there is one: labelling somebody else's namespace must not make it ours.
  - name: before
    expression: "oldObject != null ? oldObject : object"
  - name: labels
    expression: "has(variables.before.metadata.labels) ? variables.before.metadata.labels : {}"
  - name: newLabels
    expression: "object != null && has(object.metadata.labels) ? object.metadata.labels : {}"
  - name: tenant
    expression: "variables.labels[?'steading.dev/tenant'].orValue('')"
  - name: environment
    expression: "variables.labels[?'steading.dev/environment'].orValue('')"
  validations:
  - expression: >-
      variables.labels[?'app.kubernetes.io/managed-by'].orValue('') == 'steading' && variables.tenant != ''
      && variables.before.metadata.name == (variables.environment == '' ? 'tenant-' + variables.tenant : variables.tenant + '-' + variables.environment)
    reason: Forbidden
    messageExpression: >-
      'namespace ' + request.name + ' does not have Steading\'s identity labels (app.kubernetes.io/managed-by: steading, steading.dev/tenant'
      + ' and steading.dev/environment, which must match its name): the provider may not modify it'
  - expression: >-
      request.operation != 'UPDATE' || ['app.kubernetes.io/managed-by', 'steading.dev/tenant', 'steading.dev/environment'].all(k,
      variables.newLabels[?k] == variables.labels[?k])
    reason: Forbidden
    messageExpression: "'namespace ' + request.name + ': the provider may not change the labels that identify its owner'"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-provider-foreign-namespaces.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-provider-foreign-namespaces.steading.dev
  validationActions: [Deny]
