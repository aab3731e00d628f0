# Keeps operators from dropping or changing a claim's spec.resourceRef, as `kubectl replace` or a sync with Replace=true would.
# Crossplane would create a second composite and orphan the first. refuse-machinery-fields covers all other users. It also refuses
# a saved claim under a new name, which would wait for ever for the original's composite.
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
      operations: [CREATE, UPDATE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  - name: spec
    expression: "has(object.spec) ? dyn(object.spec) : dyn({})"
  - name: oldSpec
    expression: "oldObject != null && has(oldObject.spec) ? dyn(oldObject.spec) : dyn({})"
  validations:
  - expression: "!variables.operator || !('resourceRef' in variables.oldSpec) || ('resourceRef' in variables.spec && variables.spec.resourceRef == variables.oldSpec.resourceRef)"
    reason: Invalid
    message: >-
      spec.resourceRef cannot be changed or removed, since it links the claim to its composite resource; use kubectl apply or patch, not replace.
      If an earlier manifest had the field, first run kubectl apply set-last-applied -f on the new manifest
  # Crossplane names a composite after its claim, with a hyphen and a suffix.
  - expression: >-
      !variables.operator || oldObject != null || !('resourceRef' in variables.spec)
      || variables.spec.resourceRef.name.matches('^' + object.metadata.name + '-[a-z0-9]+$')
    reason: Invalid
    message: >-
      this manifest looks like a copy of another claim. Remove these fields from the manifest: spec.resourceRef, spec.compositionRef,
      spec.compositionRevisionRef, metadata.finalizers, metadata.uid, metadata.resourceVersion and status
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-losing-composites.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-losing-composites.steading.dev
  validationActions: [Deny]
