# Protects the quota, limits, network policies, ServiceAccounts, bindings and pull secrets that confine a namespace from charts,
# the runtime and the tenant. It covers objects that are named steading-* or carry Steading's label.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-changing-guard-rails.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels: {app.kubernetes.io/managed-by: steading}
      matchExpressions:
      - {key: steading.dev/tenant, operator: Exists}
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
  - name: provider
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-runtime', 'system:serviceaccount:crossplane-system:provider-runtime']"
  - name: forgejo
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-forgejo', 'system:serviceaccount:crossplane-system:provider-forgejo']"
  - name: backup
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-backup', 'system:serviceaccount:crossplane-system:provider-backup']"
  - name: controller
    expression: "request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager']"
  - name: name
    expression: "object != null ? object.metadata.name : oldObject.metadata.name"
  - name: labelled
    expression: >-
      (object != null && has(object.metadata.labels) && object.metadata.labels[?'app.kubernetes.io/managed-by'].orValue('') == 'steading')
      || (oldObject != null && has(oldObject.metadata.labels) && oldObject.metadata.labels[?'app.kubernetes.io/managed-by'].orValue('') == 'steading')
  # These bindings let provider-forgejo read pools' tokens: see refuse-provider-forgejo-elsewhere.
  - name: token
    expression: variables.forgejo && request.resource.resource == 'rolebindings' && variables.name.startsWith('steading-runners-')
  # These bindings let provider-backup read the objects that claims name: see refuse-provider-backup-elsewhere.
  - name: saved
    expression: variables.backup && request.resource.resource == 'rolebindings' && variables.name.startsWith('steading-backup-')
  - name: engine
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-engine', 'system:serviceaccount:crossplane-system:provider-engine']"
  # These bindings let provider-engine read a machine's credential: see refuse-provider-engine-elsewhere.
  - name: machine
    expression: variables.engine && request.resource.resource == 'rolebindings' && variables.name.startsWith('steading-machine-')
  validations:
  - expression: >-
      variables.operator || variables.provider || variables.controller || variables.token || variables.machine || variables.saved
      || !(variables.name.startsWith('steading-') || variables.labelled)
    reason: Forbidden
    messageExpression: >-
      request.kind.kind + ' ' + variables.name + ' is reserved for Steading in namespace ' + request.namespace
      + ': only Steading may use the name prefix steading- and the label app.kubernetes.io/managed-by: steading; use another name or label'
  # Network policies are additive, so another egress rule would bypass steading-egress. Charts' policies are deployed without egress rules;
  # this check stops the accounts that a chart has granted permissions to.
  - expression: >-
      variables.operator || variables.provider || variables.controller || request.resource.resource != 'networkpolicies'
      || object == null || !has(object.spec.egress) || size(object.spec.egress) == 0
    reason: Forbidden
    messageExpression: >-
      'NetworkPolicy ' + variables.name + ' may not have spec.egress in namespace ' + request.namespace
      + ': egress is controlled by the NetworkPolicy steading-egress; remove spec.egress'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-changing-guard-rails.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  policyName: refuse-changing-guard-rails.steading.dev
  validationActions: [Deny]
