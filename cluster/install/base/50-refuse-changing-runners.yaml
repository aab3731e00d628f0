# Protects Steading's objects in a job namespace: the quota, network policies, ServiceAccount, bindings and runners' credentials.
# It covers objects that are named steading-* or carry Steading's label. Jobs and pods are not protected, since deleting them
# only kills the user's own runners.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-changing-runners.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchExpressions:
      - {key: steading.dev/runners-for, operator: Exists}
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [limitranges, resourcequotas, secrets, serviceaccounts]
      operations: [CREATE, UPDATE, DELETE]
    - apiGroups: [networking.k8s.io]
      apiVersions: ["*"]
      resources: [networkpolicies]
      operations: [CREATE, UPDATE, DELETE]
    - apiGroups: [rbac.authorization.k8s.io]
      apiVersions: ["*"]
      resources: [rolebindings, roles]
      operations: [CREATE, UPDATE, DELETE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  - name: forgejo
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-forgejo', 'system:serviceaccount:crossplane-system:provider-forgejo']"
  - name: provider
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-runtime', 'system:serviceaccount:crossplane-system:provider-runtime']"
  - name: controller
    expression: "request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager']"
  - name: name
    expression: "object != null ? object.metadata.name : oldObject.metadata.name"
  - name: labelled
    expression: >-
      (object != null && has(object.metadata.labels) && object.metadata.labels[?'app.kubernetes.io/managed-by'].orValue('') == 'steading')
      || (oldObject != null && has(oldObject.metadata.labels) && oldObject.metadata.labels[?'app.kubernetes.io/managed-by'].orValue('') == 'steading')
  validations:
  # provider-runtime is allowed in case an environment's namespace is labelled for runners. refuse-provider-elsewhere still
  # limits it.
  - expression: >-
      variables.operator || variables.forgejo || variables.provider || variables.controller
      || !(variables.name.startsWith('steading-') || variables.labelled)
    reason: Forbidden
    messageExpression: >-
      request.kind.kind + ' ' + variables.name + ' is reserved for Steading in namespace ' + request.namespace
      + ', which is for runners: only Steading may use the name prefix steading- and the label app.kubernetes.io/managed-by: steading; use another name or label'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-changing-runners.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-changing-runners.steading.dev
  validationActions: [Deny]
