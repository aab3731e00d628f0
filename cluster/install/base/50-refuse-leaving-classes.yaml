# Keeps the pods and volumes of an environment in its class, which the provider describes in annotations of the namespace. Steading adds
# the class to everything that it deploys, so this refuses only objects that users or a chart's processes create. The policy applies to
# everybody. It also checks the templates of workloads, so that their author gets the refusal, and not a controller.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-leaving-classes.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels: {app.kubernetes.io/managed-by: steading}
      matchExpressions:
      - {key: steading.dev/class, operator: Exists}
      - {key: steading.dev/class, operator: NotIn, values: [""]}
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [persistentvolumeclaims, pods]
      operations: [CREATE]
    - apiGroups: [apps]
      apiVersions: ["*"]
      resources: [deployments, statefulsets]
      operations: [CREATE, UPDATE]
    - apiGroups: [batch]
      apiVersions: ["*"]
      resources: [cronjobs, jobs]
      operations: [CREATE, UPDATE]
  variables:
  - name: class
    expression: namespaceObject.metadata.?annotations.orValue({})
  - name: where
    expression: "' in an environment of class ' + namespaceObject.metadata.labels['steading.dev/class']"
  - name: kind
    expression: request.kind.kind
  # The new pod spec, followed by the old pod spec in an update.
  - name: specs
    expression: >-
      variables.kind == 'PersistentVolumeClaim' ? [] : [dyn(object), dyn(oldObject)].filter(o, o != null).map(o,
      variables.kind == 'Pod' ? o.spec : variables.kind == 'CronJob' ? o.spec.jobTemplate.spec.template.spec : o.spec.template.spec)
  # A workload that predates the class can still be scaled and deleted.
  - name: skip
    expression: size(variables.specs) == 0 || size(variables.specs) == 2 && variables.specs[0] == variables.specs[1]
  - name: pod
    expression: variables.specs[0]
  - name: runtime
    expression: variables.class[?'steading.dev/runtime-class'].orValue('')
  - name: unselected
    expression: >-
      variables.class[?'steading.dev/node-selector'].orValue('').split(',').filter(l, l != ''
      && variables.pod.?nodeSelector[?l.split('=')[0]].orValue('?') != l.split('=')[1])
  - name: tolerated
    expression: variables.class[?'steading.dev/tolerations'].orValue('').split(',')
  # Each toleration as its key, value and effect. An asterisk is a wildcard.
  - name: tolerations
    expression: >-
      variables.pod.?tolerations.orValue([]).map(t, [
      t.?key.orValue('') == '' ? '*' : string(t.key),
      t.?operator.orValue('') in ['', 'Equal'] ? string(t.?value.orValue('')) : '*',
      t.?effect.orValue('') == '' ? '*' : string(t.effect)])
  - name: untolerated
    expression: >-
      variables.tolerations.filter(t, ![t[1], '*'].exists(value, [t[2], '*'].exists(effect,
      (t[0] + '=' + value + ':' + effect) in variables.tolerated)))
  - name: extended
    expression: variables.class[?'steading.dev/extended-resources'].orValue('').split(',')
  # For each container, the extended resources that the class does not have.
  - name: unowned
    expression: >-
      (variables.pod.?containers.orValue([]) + variables.pod.?initContainers.orValue([])).map(c, c.?resources.?limits.orValue({}))
      .map(limits, limits.filter(name, name.contains('/') && !(name in variables.extended) && string(limits[name]) != '0'))
      .filter(found, size(found) > 0)
  - name: storage
    expression: variables.class[?'steading.dev/storage-class'].orValue('')
  validations:
  - expression: variables.skip || variables.pod.?runtimeClassName.orValue('') == variables.runtime
    reason: Forbidden
    messageExpression: >-
      'a pod' + variables.where + (variables.runtime == '' ? ' may not set runtimeClassName: remove the field'
      : ' has to set runtimeClassName: ' + variables.runtime)
  - expression: "variables.skip || variables.class[?'steading.dev/user-namespace'].orValue('') == '' || variables.pod.?hostUsers.orValue(true) == false"
    reason: Forbidden
    messageExpression: "'a pod' + variables.where + ' has to set hostUsers: false, which requires Kubernetes 1.33 or later'"
  - expression: variables.skip || size(variables.unselected) == 0
    reason: Forbidden
    messageExpression: "'a pod' + variables.where + ' has to have ' + variables.unselected[0] + ' in its nodeSelector'"
  # A pod that names its node bypasses the scheduler, and so the node's taints.
  - expression: variables.skip || variables.pod.?nodeName.orValue('') == ''
    reason: Forbidden
    messageExpression: "'a pod' + variables.where + ' may not set nodeName: remove the field'"
  - expression: variables.skip || size(variables.untolerated) == 0
    reason: Forbidden
    messageExpression: >-
      'a pod' + variables.where + ' may not tolerate ' + variables.untolerated[0][0] + '=' + variables.untolerated[0][1] + ':'
      + variables.untolerated[0][2] + ': remove the toleration, or ask the operator to add it to the class'
  - expression: variables.skip || size(variables.unowned) == 0
    reason: Forbidden
    messageExpression: "'a pod' + variables.where + ' may not request ' + string(variables.unowned[0][0]) + ': choose a class that provides this resource'"
  # The old annotation takes precedence over the field.
  - expression: >-
      variables.kind != 'PersistentVolumeClaim' || variables.storage == '' || variables.storage ==
      dyn(object).metadata.?annotations[?'volume.beta.kubernetes.io/storage-class'].orValue(dyn(object).spec.?storageClassName.orValue(''))
    reason: Forbidden
    messageExpression: "'a PersistentVolumeClaim' + variables.where + ' has to set storageClassName: ' + variables.storage"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-leaving-classes.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  policyName: refuse-leaving-classes.steading.dev
  validationActions: [Deny]
