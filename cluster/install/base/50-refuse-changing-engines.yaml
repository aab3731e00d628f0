# Restricts provider-engine's kinds to operators and to steading-system. They run code on machines, and Crossplane adds every
# provider's kinds to its editor roles. The exceptions:
#   - provider-engine updates metadata and status.
#   - provider-forgejo writes runners' Workloads in other namespaces, without host access.
#   - Crossplane writes the nodes and workloads of claims.
#   - provider-runtime counts environments in the status of those nodes, and deletes the workloads of deleted environments.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-changing-engines.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [engine.steading.dev]
      apiVersions: ["*"]
      resources:
      - enginegroups
      - enginegroups/status
      - enginenodes
      - enginenodes/status
      - executions
      - executions/status
      - imagebuilds
      - imagebuilds/status
      - rawoperations
      - rawoperations/status
      - workloads
      - workloads/status
      operations: [CREATE, UPDATE, DELETE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  - name: engine
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-engine', 'system:serviceaccount:crossplane-system:provider-engine']"
  - name: controller
    expression: "request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager']"
  - name: forgejo
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-forgejo', 'system:serviceaccount:crossplane-system:provider-forgejo']"
  - name: runner
    expression: request.kind.kind == 'Workload' && request.namespace != 'steading-system'
  - name: confined
    expression: >-
      request.kind.kind == 'Workload' && request.operation != 'DELETE' && (variables.runner || has(object.spec.forProvider.environment))
  - name: provider
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-runtime', 'system:serviceaccount:crossplane-system:provider-runtime']"
  - name: crossplane
    expression: "request.userInfo.username == 'system:serviceaccount:crossplane-system:crossplane'"
  - name: versions
    expression: "[dyn(object), dyn(oldObject)].filter(o, o != null)"
  - name: ofClaims
    expression: >-
      variables.versions.filter(o, request.kind.kind == 'EngineNode' ? has(o.spec.forProvider.context)
      : request.kind.kind == 'Workload' && !variables.runner && has(o.spec.forProvider.environment))
  - name: composed
    expression: size(variables.ofClaims) == size(variables.versions)
  validations:
  - expression: >-
      !variables.operator || size(variables.ofClaims) == 0
      || variables.versions.exists(o, 'steading.dev/break-glass' in o.metadata.?annotations.orValue({}))
    reason: Forbidden
    messageExpression: >-
      request.kind.kind + ' ' + request.name + ' is composed from a claim: change or delete the claim, or first set the annotation steading.dev/break-glass on it'
  - expression: "!variables.confined || !has(object.spec.forProvider.host)"
    reason: Forbidden
    message: "a tenant's Workload may not use bind mounts, privileged mode, a raw filesystem or host networks: remove spec.forProvider.host"
  # The docker daemon itself connects to a log server, and to some DNS servers, so the host's firewall would not apply.
  - expression: "!variables.confined || !has(object.spec.forProvider.log) && !has(object.spec.forProvider.dns)"
    reason: Forbidden
    message: "a tenant's Workload may not choose its log driver or DNS servers: remove spec.forProvider.log and spec.forProvider.dns"
  - expression: >-
      !variables.confined || object.spec.forProvider.?capabilities.?add.orValue([]).all(c, c in ['AUDIT_WRITE', 'CHOWN', 'DAC_OVERRIDE',
      'FOWNER', 'FSETID', 'KILL', 'MKNOD', 'NET_BIND_SERVICE', 'SETFCAP', 'SETGID', 'SETPCAP', 'SETUID', 'SYS_CHROOT'])
    reason: Forbidden
    message: "a tenant's Workload may not add a capability beyond the default set: remove the capability from spec.forProvider.capabilities.add"
  - expression: "!variables.confined || !variables.runner || (has(object.spec.forProvider.group) && !has(object.spec.forProvider.environment))"
    reason: Forbidden
    message: a Workload outside steading-system must specify a group that allows its namespace, and must not specify a node or an environment
  - expression: request.operation != 'CREATE' || request.namespace == 'steading-system' || variables.runner
    reason: Forbidden
    messageExpression: request.kind.kind + ' ' + request.name + ' belongs in namespace steading-system'
  - expression: >-
      variables.operator || (variables.controller && request.operation == 'DELETE')
      || (variables.composed && (variables.crossplane || variables.provider && request.?subResource.orValue('') == 'status'))
      || (variables.composed && variables.provider && request.kind.kind == 'Workload' && request.operation == 'DELETE')
      || (variables.forgejo && variables.runner && request.?subResource.orValue('') == '')
      || ((variables.engine || variables.controller) && request.operation == 'UPDATE' && object.spec == oldObject.spec)
    reason: Forbidden
    message: only operators (the group steading:operators) may create, change and delete engine.steading.dev resources
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-changing-engines.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-changing-engines.steading.dev
  validationActions: [Deny]
