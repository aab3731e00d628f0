# Refuses manual writes to composites. A composite names its own claim, so a user who writes one could act for any tenant. Crossplane may
# write them, and so may an operator if the composite has the annotation steading.dev/break-glass.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-changing-composites.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [steading.dev]
      apiVersions: ["*"]
      resources: [xcontexts, xcontexts/status, xenvironments, xenvironments/status, xrunnerpools, xrunnerpools/status, xtenants, xtenants/status]
      operations: [CREATE, UPDATE, DELETE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  - name: crossplane
    expression: "request.userInfo.username == 'system:serviceaccount:crossplane-system:crossplane'"
  - name: controller
    expression: "request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager']"
  - name: broken
    expression: >-
      (object != null && has(object.metadata.annotations) && 'steading.dev/break-glass' in object.metadata.annotations)
      || (oldObject != null && has(oldObject.metadata.annotations) && 'steading.dev/break-glass' in oldObject.metadata.annotations)
  validations:
  - expression: variables.crossplane || variables.controller || (variables.operator && variables.broken)
    reason: Forbidden
    messageExpression: >-
      request.kind.kind + ' ' + request.name + ' belongs to Crossplane: change or delete its claim;'
      + ' an operator may override this by setting the annotation steading.dev/break-glass'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-changing-composites.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-changing-composites.steading.dev
  validationActions: [Deny]
