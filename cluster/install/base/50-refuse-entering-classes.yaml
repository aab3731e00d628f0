# Keeps an environment without a class off the nodes of the operator's classes. The provider lists the pod settings that lead to those
# nodes in annotations of the namespace. Charts and their processes can create workloads but not pods, so the policy checks only pod
# templates. It therefore allows the settings that a cluster's webhooks add to pods, and the pods of a workload that predates the class.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-entering-classes.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels: {app.kubernetes.io/managed-by: steading}
      matchExpressions:
      - {key: steading.dev/environment, operator: Exists}
    resourceRules:
    - apiGroups: [apps]
      apiVersions: ["*"]
      resources: [deployments, statefulsets]
      operations: [CREATE, UPDATE]
    - apiGroups: [batch]
      apiVersions: ["*"]
      resources: [cronjobs, jobs]
      operations: [CREATE, UPDATE]
  variables:
  - name: reserved
    expression: >-
      ['taints', 'runtime-classes', 'resources'].map(list,
      namespaceObject.metadata.?annotations[?('steading.dev/reserved-' + list)].orValue('').split(',').filter(entry, entry != ''))
  # The new pod spec, followed by the old pod spec in an update.
  - name: specs
    expression: >-
      [dyn(object), dyn(oldObject)].filter(o, o != null).map(o,
      request.kind.kind == 'CronJob' ? o.spec.jobTemplate.spec.template.spec : o.spec.template.spec)
  # A workload that predates the class can still be scaled and deleted.
  - name: skip
    expression: variables.reserved.all(list, size(list) == 0) || size(variables.specs) == 2 && variables.specs[0] == variables.specs[1]
  - name: pod
    expression: variables.specs[0]
  # Each toleration as its key, value and effect. An asterisk is a wildcard.
  - name: tolerations
    expression: >-
      variables.pod.?tolerations.orValue([]).map(t, [
      t.?key.orValue('') == '' ? '*' : string(t.key),
      t.?operator.orValue('') in ['', 'Equal'] ? string(t.?value.orValue('')) : '*',
      t.?effect.orValue('') == '' ? '*' : string(t.effect)])
  - name: tolerated
    expression: >-
      variables.reserved[0].filter(taint, variables.tolerations.exists(t, [0, 1, 2].all(i,
      t[i] == '*' || taint.replace('=', ':').split(':')[i] in ['*', t[i]])))
  - name: asked
    expression: >-
      variables.reserved[2].filter(name, (variables.pod.?containers.orValue([]) + variables.pod.?initContainers.orValue([]))
      .exists(c, string(c.?resources.?limits[?name].orValue('0')) != '0'))
  - name: remedy
    expression: "', which is reserved for a class: remove it from the pod, or set spec.class of the environment'"
  validations:
  - expression: variables.skip || size(variables.tolerated) == 0
    reason: Forbidden
    messageExpression: "'a pod may not tolerate the taint ' + variables.tolerated[0] + variables.remedy"
  - expression: variables.skip || !(variables.pod.?runtimeClassName.orValue('') in variables.reserved[1])
    reason: Forbidden
    messageExpression: "'a pod may not set runtimeClassName: ' + string(variables.pod.runtimeClassName) + variables.remedy"
  - expression: variables.skip || size(variables.asked) == 0
    reason: Forbidden
    messageExpression: "'a pod may not request ' + variables.asked[0] + variables.remedy"
  # A pod that names its node bypasses the scheduler, and so the node's taints.
  - expression: variables.skip || variables.pod.?nodeName.orValue('') == ''
    reason: Forbidden
    message: "a pod may not set nodeName, since some nodes are reserved for classes: use nodeSelector"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-entering-classes.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-entering-classes.steading.dev
  validationActions: [Deny]
