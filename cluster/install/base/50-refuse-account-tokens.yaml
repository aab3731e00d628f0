# Refuses ServiceAccount token Secrets in steading-system. Operators can write Secrets there, and such a Secret would give its reader a
# provider's permissions with no expiry. Nobody needs one, so the only exception is Kubernetes' controllers updating an existing one.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-account-tokens.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: steading-system}
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [secrets]
      operations: [CREATE, UPDATE]
  variables:
  - name: controller
    expression: "request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager']"
  validations:
  - expression: object.type != 'kubernetes.io/service-account-token' || (variables.controller && request.operation == 'UPDATE')
    reason: Forbidden
    messageExpression: >-
      'Secret ' + object.metadata.name + ' may not be of type kubernetes.io/service-account-token in namespace ' + request.namespace
      + ': it would contain a provider\'s token; authorized users can request an expiring token with kubectl create token'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-account-tokens.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-account-tokens.steading.dev
  validationActions: [Deny]
