# Keeps operators from deleting the namespace of a Tenant that exists. All its environments would be deleted too, and no final backup can
# be taken in a terminating namespace. refuse-changing-namespaces covers all other users.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-deleting-tenant-namespaces.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    objectSelector:
      matchLabels: {app.kubernetes.io/managed-by: steading}
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [namespaces]
      operations: [DELETE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  - name: annotations
    expression: oldObject.metadata.?annotations.orValue({})
  validations:
  - expression: >-
      !variables.operator || !('steading.dev/in-use' in variables.annotations) || 'steading.dev/break-glass' in variables.annotations
      || has(oldObject.metadata.deletionTimestamp)
    reason: Forbidden
    messageExpression: >-
      'namespace ' + oldObject.metadata.name + ' belongs to a Tenant, whose environments would be deleted with it, without a final backup:'
      + ' delete the Tenant first, or set the annotation steading.dev/break-glass on the namespace, with the reason as value'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-deleting-tenant-namespaces.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-deleting-tenant-namespaces.steading.dev
  validationActions: [Deny]
