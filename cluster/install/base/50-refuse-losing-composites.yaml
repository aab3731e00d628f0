# Keeps operators from dropping or changing a claim's spec.resourceRef, as `kubectl replace` or a sync with Replace=true would.
# Crossplane would create a second composite and orphan the first. refuse-machinery-fields covers all other users.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-losing-composites.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [steading.dev]
      apiVersions: ["*"]
      resources: [contexts, environments, runnerpools, tenants]
      operations: [UPDATE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  - name: spec
    expression: dyn(object.spec)
  - name: oldSpec
    expression: dyn(oldObject.spec)
  validations:
  - expression: "!variables.operator || !('resourceRef' in variables.oldSpec) || ('resourceRef' in variables.spec && variables.spec.resourceRef == variables.oldSpec.resourceRef)"
    reason: Invalid
    message: spec.resourceRef cannot be changed or removed, since it links the claim to what was made for it; use kubectl apply or patch, not replace
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-losing-composites.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-losing-composites.steading.dev
  validationActions: [Deny]
