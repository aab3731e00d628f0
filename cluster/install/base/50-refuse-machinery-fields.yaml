# Reserves Crossplane's fields of a claim for Crossplane, the garbage collector and operators. With them a tenant could bind
# another's composite, keep a composite after deletion, choose a composition or pause reconciling. Steading's annotations
# adopt-from, abandon and break-glass are reserved too. A claim passes its annotations to its composite, which break-glass would
# unlock. The ClusterRole steading:gitops allows adopt-from on a Tenant. An AccessRequest for a ticket may name only its creator.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-machinery-fields.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [steading.dev]
      apiVersions: ["*"]
      resources: [contexts, environments, runnerpools, tenants]
      operations: [CREATE, UPDATE]
    # Neither an owner nor the provider could remove a finalizer from these kinds.
    - apiGroups: [runtime.steading.dev]
      apiVersions: ["*"]
      resources: [accessrequests]
      operations: [CREATE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  - name: crossplane
    expression: "request.userInfo.username == 'system:serviceaccount:crossplane-system:crossplane'"
  - name: controller
    expression: "request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager']"
  - name: system
    expression: variables.operator || variables.crossplane || variables.controller
  - name: spec
    expression: dyn(object.spec)
  - name: oldSpec
    expression: "oldObject == null ? dyn({}) : dyn(oldObject.spec)"
  # Foreground is allowed, because it is the XRD's default.
  - name: fields
    expression: >-
      ['resourceRef', 'compositionRef', 'compositionSelector', 'compositionRevisionRef', 'compositionRevisionSelector',
      'compositionUpdatePolicy', 'compositeDeletePolicy', 'writeConnectionSecretToRef', 'publishConnectionDetailsTo'].filter(f,
      f in variables.spec
      ? !(f in variables.oldSpec && variables.spec[f] == variables.oldSpec[f]) && !(f == 'compositeDeletePolicy' && variables.spec[f] == 'Foreground')
      : f in variables.oldSpec)
  # Annotations and labels of a claim are copied to its composite.
  - name: marks
    expression: >-
      (has(object.metadata.annotations) ? object.metadata.annotations.map(k, k) : [])
      + (has(object.metadata.labels) ? object.metadata.labels.map(k, k) : [])
      + (oldObject != null && has(oldObject.metadata.annotations) ? oldObject.metadata.annotations.map(k, k) : [])
      + (oldObject != null && has(oldObject.metadata.labels) ? oldObject.metadata.labels.map(k, k) : [])
  - name: annotations
    expression: "has(object.metadata.annotations) ? object.metadata.annotations : {}"
  - name: labels
    expression: "has(object.metadata.labels) ? object.metadata.labels : {}"
  - name: oldAnnotations
    expression: "oldObject != null && has(oldObject.metadata.annotations) ? oldObject.metadata.annotations : {}"
  - name: oldLabels
    expression: "oldObject != null && has(oldObject.metadata.labels) ? oldObject.metadata.labels : {}"
  # A messageExpression must not depend on this variable, because it cannot use the authorizer.
  - name: mayAdopt
    expression: >-
      authorizer.group('steading.dev').resource('tenants').subresource('adopt-from').namespace(request.namespace).name(object.metadata.name).check('update').allowed()
      && !request.userInfo.username.startsWith('system:serviceaccount:crossplane-system:')
  - name: reserved
    expression: >-
      variables.marks.filter(k, k.matches('^([-a-z0-9.]+[.])?crossplane[.]io/') || k in ['steading.dev/adopt-from', 'steading.dev/abandon', 'steading.dev/break-glass']).filter(k,
      variables.annotations[?k] != variables.oldAnnotations[?k] || variables.labels[?k] != variables.oldLabels[?k])
  # A Tenant's adopt-from has its own rule.
  - name: changed
    expression: "variables.reserved.filter(k, !(k == 'steading.dev/adopt-from' && request.resource.resource == 'tenants'))"
  - name: finalizers
    expression: "has(object.metadata.finalizers) ? object.metadata.finalizers : []"
  - name: oldFinalizers
    expression: "oldObject != null && has(oldObject.metadata.finalizers) ? oldObject.metadata.finalizers : []"
  # A claim that was saved with kubectl get breaks several of the rules below, and the API server would report only the first.
  - name: all
    expression: >-
      variables.fields.map(f, 'spec.' + f)
      + (variables.finalizers == variables.oldFinalizers ? [] : ['metadata.finalizers'])
      + (size(variables.changed) == 0 ? [] : ['the annotations and labels ' + variables.changed.join(', ')])
  - name: groups
    expression: "has(request.userInfo.groups) ? request.userInfo.groups : []"
  validations:
  # Applications trust the user name in a ticket, so not even an operator may choose it. The groups must be complete too. Otherwise an
  # owner could appear as a guest, and keep access after being removed from the Tenant's owners.
  - expression: >-
      request.resource.resource != 'accessrequests' || !has(variables.spec.ticket) ||
      variables.spec.ticket.user == request.userInfo.username &&
      sets.equivalent(has(variables.spec.ticket.groups) ? variables.spec.ticket.groups : [], variables.groups)
    reason: Forbidden
    message: spec.ticket must contain your own user and all your groups, as kubectl auth whoami prints them
  - expression: >-
      request.resource.resource != 'accessrequests' || !has(variables.spec.change) || variables.spec.change.user == request.userInfo.username
    reason: Forbidden
    message: spec.change.user must be your own user name, as kubectl auth whoami prints it
  - expression: variables.system || size(variables.fields) == 0 || size(variables.all) == size(variables.fields)
    reason: Forbidden
    messageExpression: >-
      'this looks like a claim that was saved from a cluster, with fields that cannot be set, changed or removed. Remove these fields from the manifest: '
      + variables.all.join(', ') + ', and also metadata.uid, metadata.resourceVersion and status'
      + (oldObject == null ? '' : '. Then run kubectl apply set-last-applied -f on the manifest, and use kubectl apply or patch, not replace')
  - expression: variables.system || size(variables.fields) == 0
    reason: Forbidden
    messageExpression: >-
      'spec.' + variables.fields.join(', spec.') + ' cannot be set, changed or removed: Crossplane manages the field; remove it from the manifest,'
      + ' and use kubectl apply or patch, not replace'
      + (oldObject == null ? '' : '. If an earlier manifest had the field, first run kubectl apply set-last-applied -f on the new manifest')
  - expression: variables.system || size(variables.changed) == 0
    reason: Forbidden
    messageExpression: >-
      'annotation or label ' + variables.changed[0] + ' can be set, changed or removed by the platform\'s operators only; ask them, or leave it as it is'
  - expression: variables.system || size(variables.reserved) == size(variables.changed) || variables.mayAdopt
    reason: Forbidden
    message: >-
      annotation or label steading.dev/adopt-from can be set, changed or removed by the platform's operators only; ask them, or leave it as it is.
      An account that syncs from git needs the ClusterRole steading:gitops
  - expression: variables.system || variables.finalizers == variables.oldFinalizers
    reason: Forbidden
    message: metadata.finalizers cannot be changed, because they keep the claim until its resources are deleted; the condition DeletionBlocked reports what is blocking the deletion
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-machinery-fields.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-machinery-fields.steading.dev
  validationActions: [Deny]
