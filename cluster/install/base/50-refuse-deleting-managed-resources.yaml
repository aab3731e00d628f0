# Refuses deleting managed resources by hand. That would break the deletion order, and deleting a Boundary deletes all its workloads.
# Crossplane deletes managed resources, or the garbage collector does once the composite is gone. provider-runtime deletes those that
# Crossplane created after the deletion of their environment had begun.
#
# An operator may delete a managed resource that has the annotation steading.dev/break-glass, except a Placement with a composite. Such a
# Placement would wait forever for the rest of its environment, and admission would ignore the environment meanwhile. An operator may
# always delete a RunnerInstance: the runner is killed, and the pool replaces it.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-deleting-managed-resources.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [runtime.steading.dev]
      apiVersions: ["*"]
      resources: [boundaries, clusters, edges, homes, placements, releases, tasks, updaters]
      operations: [DELETE]
    - apiGroups: [forgejo.steading.dev]
      apiVersions: ["*"]
      resources: [runnerinstances, runners]
      operations: [DELETE]
    - apiGroups: [backup.steading.dev]
      apiVersions: ["*"]
      resources: [backupschedules, finalexports, origins]
      operations: [DELETE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  - name: crossplane
    expression: "request.userInfo.username == 'system:serviceaccount:crossplane-system:crossplane'"
  - name: forgejo
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-forgejo', 'system:serviceaccount:crossplane-system:provider-forgejo']"
  - name: backup
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-backup', 'system:serviceaccount:crossplane-system:provider-backup']"
  - name: straggler
    expression: >-
      request.userInfo.username in ['system:serviceaccount:steading-system:provider-runtime', 'system:serviceaccount:crossplane-system:provider-runtime']
      && request.resource.resource in ['boundaries', 'edges', 'finalexports', 'releases']
  - name: controller
    expression: "request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager']"
  - name: broken
    expression: has(oldObject.metadata.annotations) && 'steading.dev/break-glass' in oldObject.metadata.annotations
  - name: endless
    expression: request.resource.resource == 'placements' && has(oldObject.metadata.ownerReferences)
  - name: record
    expression: request.resource.resource == 'runnerinstances'
  # provider-backup creates Tasks, and provider-runtime executes them.
  - name: task
    expression: request.resource.resource == 'tasks'
  validations:
  - expression: >-
      variables.crossplane || variables.controller || (variables.operator && (variables.broken && !variables.endless || variables.record))
      || (variables.forgejo && variables.record) || (variables.task && (variables.backup || variables.operator)) || variables.straggler
    reason: Forbidden
    messageExpression: >-
      request.kind.kind + ' ' + request.name + ' is deleted with its claim: delete the claim'
      + (!variables.operator ? ''
      : variables.endless ? '; deleting only this object would wait forever for the rest of its environment, so the annotation steading.dev/break-glass does not help'
      : '; or first set the annotation steading.dev/break-glass on it, with the reason as value')
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-deleting-managed-resources.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-deleting-managed-resources.steading.dev
  validationActions: [Deny]
