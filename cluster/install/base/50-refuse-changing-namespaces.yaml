# Protects Steading's namespaces, whose labels name the owner and whose annotations name the allowed hosts. It also keeps others
# from putting Steading's label on a namespace. Controllers such as OpenShift's and Rancher's may set finalizers, and labels and
# annotations under their own domains.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-changing-namespaces.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  failurePolicy: Fail
  matchConstraints:
    # Matches when the namespace has the label before or after.
    objectSelector:
      matchLabels: {app.kubernetes.io/managed-by: steading}
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [namespaces, namespaces/finalize]
      operations: [CREATE, UPDATE, DELETE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  - name: provider
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-runtime', 'system:serviceaccount:crossplane-system:provider-runtime']"
  - name: controller
    expression: "request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager']"
  # The old and new labels and annotations, paired in both directions to catch additions and removals.
  - name: pairs
    expression: >-
      [[oldObject.metadata.?labels.orValue({}), object.metadata.?labels.orValue({})],
      [object.metadata.?labels.orValue({}), oldObject.metadata.?labels.orValue({})],
      [oldObject.metadata.?annotations.orValue({}), object.metadata.?annotations.orValue({})],
      [object.metadata.?annotations.orValue({}), oldObject.metadata.?annotations.orValue({})]]
  # A key is foreign if it has a domain, and that domain is neither Steading's nor Kubernetes'. Pod Security's audit and warn labels are
  # allowed too, because they enforce nothing, and OpenShift sets them.
  - name: onlyForeignKeys
    expression: >-
      variables.pairs.all(p, p[0].all(key, (key in p[1] && p[1][key] == p[0][key])
      || key.matches('^pod-security[.]kubernetes[.]io/(audit|warn)(-version)?$')
      || (key.matches('[.].*/') && !key.matches('(^|[.])(steading[.]dev|kubernetes[.]io)/'))))
  - name: decoration
    expression: >-
      request.operation == 'UPDATE' && variables.onlyForeignKeys
      && object.?spec.?finalizers.orValue([]) == oldObject.?spec.?finalizers.orValue([])
      && object.metadata.?ownerReferences.orValue([]) == oldObject.metadata.?ownerReferences.orValue([])
  validations:
  - expression: variables.operator || variables.provider || variables.controller || variables.decoration
    reason: Forbidden
    messageExpression: >-
      'namespace ' + request.name + ' has the label app.kubernetes.io/managed-by: steading, so only Steading may create, change or'
      + ' delete it: change the Tenant or Environment it belongs to, or omit the label'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-changing-namespaces.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  policyName: refuse-changing-namespaces.steading.dev
  validationActions: [Deny]
