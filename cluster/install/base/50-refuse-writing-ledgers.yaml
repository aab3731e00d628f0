# Lets only provider-runtime write ledgers. They record what tenants were granted, and their resourceVersion serializes
# concurrent writers. An operator may write one that has the annotation steading.dev/break-glass.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-writing-ledgers.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [runtime.steading.dev]
      apiVersions: ["*"]
      resources: [ledgers]
      operations: [CREATE, UPDATE, DELETE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  - name: provider
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-runtime', 'system:serviceaccount:crossplane-system:provider-runtime']"
  - name: controller
    expression: "request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager']"
  - name: broken
    expression: >-
      (object != null && has(object.metadata.annotations) && 'steading.dev/break-glass' in object.metadata.annotations)
      || (oldObject != null && has(oldObject.metadata.annotations) && 'steading.dev/break-glass' in oldObject.metadata.annotations)
  - name: kept
    expression: "object != null && oldObject != null && (has(object.entries) ? object.entries : []) == (has(oldObject.entries) ? oldObject.entries : [])"
  validations:
  - expression: >-
      variables.provider || (variables.controller && (request.operation == 'DELETE' || variables.kept))
      || (variables.operator && variables.broken)
    reason: Forbidden
    messageExpression: >-
      'Ledger ' + request.name + ' may be written only by provider-runtime: change the Tenant\'s quota or its environments;'
      + ' an operator may override this by setting the annotation steading.dev/break-glass on this object'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-writing-ledgers.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-writing-ledgers.steading.dev
  validationActions: [Deny]
