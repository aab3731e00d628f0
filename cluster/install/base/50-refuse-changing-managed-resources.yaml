# Refuses creating or changing managed resources by hand. Crossplane writes them, and their provider updates finalizers,
# annotations and status, but never the spec. RunnerInstances belong to provider-forgejo. An operator may set the annotation
# steading.dev/break-glass, and change an object that has it.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-changing-managed-resources.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [runtime.steading.dev]
      apiVersions: ["*"]
      resources:
      - boundaries
      - boundaries/status
      - clusters
      - clusters/status
      - edges
      - edges/status
      - homes
      - homes/status
      - placements
      - placements/status
      - releases
      - releases/status
      - tasks
      - tasks/status
      - updaters
      - updaters/status
      operations: [CREATE, UPDATE]
    - apiGroups: [forgejo.steading.dev]
      apiVersions: ["*"]
      resources:
      - runnerinstances
      - runnerinstances/status
      - runners
      - runners/status
      operations: [CREATE, UPDATE]
    - apiGroups: [backup.steading.dev]
      apiVersions: ["*"]
      resources: [backupschedules, backupschedules/status, finalexports, finalexports/status, origins, origins/status]
      operations: [CREATE, UPDATE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  - name: crossplane
    expression: "request.userInfo.username == 'system:serviceaccount:crossplane-system:crossplane'"
  - name: provider
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-runtime', 'system:serviceaccount:crossplane-system:provider-runtime']"
  - name: forgejo
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-forgejo', 'system:serviceaccount:crossplane-system:provider-forgejo']"
  - name: backup
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-backup', 'system:serviceaccount:crossplane-system:provider-backup']"
  - name: controller
    expression: "request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager']"
  - name: broken
    expression: >-
      (object != null && has(object.metadata.annotations) && 'steading.dev/break-glass' in object.metadata.annotations)
      || (oldObject != null && has(oldObject.metadata.annotations) && 'steading.dev/break-glass' in oldObject.metadata.annotations)
  - name: same
    expression: oldObject != null && object.spec == oldObject.spec
  - name: keeper
    expression: "request.resource.group == 'forgejo.steading.dev' ? variables.forgejo : request.resource.group == 'backup.steading.dev' ? variables.backup : variables.provider"
  - name: record
    expression: request.resource.resource == 'runnerinstances'
  # provider-backup creates Tasks, and provider-runtime executes them.
  - name: task
    expression: request.resource.resource == 'tasks'
  validations:
  - expression: >-
      (variables.record ? variables.forgejo : variables.task ? variables.backup : variables.crossplane)
      || ((variables.keeper || variables.controller) && variables.same)
      || (variables.operator && variables.broken)
    reason: Forbidden
    messageExpression: >-
      request.kind.kind + ' ' + request.name
      + (variables.keeper ? ': its provider may change its metadata and status only'
      : variables.record ? ' is managed by provider-forgejo: change the RunnerPool, or delete this object, which kills its runner; an operator may override this by setting the annotation steading.dev/break-glass on this object'
      : variables.task ? ' is managed by provider-backup: to stop it, delete its export or restore'
      : ' is composed from a claim: change the claim; an operator may override this by setting the annotation steading.dev/break-glass on this object')
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-changing-managed-resources.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-changing-managed-resources.steading.dev
  validationActions: [Deny]
