# Limits provider-forgejo's writes:
#   - In a job namespace it writes one ServiceAccount, quota and binding, two network policies, and the runners' Jobs, virtual
#     machines, Workloads and credentials, and the pools' caches, egress proxies and network policies. All must be labelled with
#     the namespace's tenant.
#   - Of a runner's pod it changes only the two annotations that node autoscalers read. Of an egress proxy's pod it changes only
#     the annotation that reloads its configuration.
#   - After an operator takes a namespace back, it may still stop and delete its objects there.
#   - In a tenant's own namespace it only binds itself to read pools' tokens.
#   - It lets provider-engine read runners' credentials, and grants permissions to nobody else.
#   - It writes no ConfigMaps and only its own lease. Crossplane's RBAC manager would allow both everywhere.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-provider-forgejo-elsewhere.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [configmaps, persistentvolumeclaims, pods, resourcequotas, secrets, serviceaccounts, serviceaccounts/token, services]
      operations: [CREATE, UPDATE, DELETE]
    - apiGroups: [apps]
      apiVersions: ["*"]
      resources: [deployments]
      operations: [CREATE, UPDATE, DELETE]
    - apiGroups: [batch]
      apiVersions: ["*"]
      resources: [jobs]
      operations: [CREATE, UPDATE, DELETE]
    - apiGroups: [coordination.k8s.io]
      apiVersions: ["*"]
      resources: [leases]
      operations: [CREATE, UPDATE, DELETE]
    - apiGroups: [engine.steading.dev]
      apiVersions: ["*"]
      resources: [workloads]
      operations: [CREATE, UPDATE, DELETE]
    - apiGroups: [kubevirt.io]
      apiVersions: ["*"]
      resources: [virtualmachineinstances, virtualmachines]
      operations: [CREATE, UPDATE, DELETE]
    - apiGroups: [networking.k8s.io]
      apiVersions: ["*"]
      resources: [networkpolicies]
      operations: [CREATE, UPDATE, DELETE]
    - apiGroups: [rbac.authorization.k8s.io]
      apiVersions: ["*"]
      resources: [rolebindings, roles]
      operations: [CREATE, UPDATE, DELETE]
  matchConditions:
  - name: forgejo
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-forgejo', 'system:serviceaccount:crossplane-system:provider-forgejo']"
  # Allows the provider's own leader election.
  - name: elsewhere
    expression: "!(request.resource.resource == 'leases' && request.namespace == 'steading-system')"
  variables:
  - name: of
    expression: "has(namespaceObject.metadata.labels) ? namespaceObject.metadata.labels : {}"
  - name: tenant
    expression: "variables.of[?'steading.dev/runners-for'].orValue('')"
  # True in a tenant's own namespace.
  - name: claims
    expression: >-
      variables.of[?'app.kubernetes.io/managed-by'].orValue('') == 'steading' && !('steading.dev/environment' in variables.of)
      && variables.of[?'steading.dev/tenant'].orValue('') != '' && request.namespace == 'tenant-' + variables.of['steading.dev/tenant']
  - name: what
    expression: request.resource.resource
  - name: written
    expression: dyn(object)
  - name: labels
    expression: "object != null && has(variables.written.metadata.labels) ? variables.written.metadata.labels : {}"
  - name: there
    expression: dyn(oldObject)
  - name: before
    expression: "oldObject != null && has(variables.there.metadata.labels) ? variables.there.metadata.labels : {}"
  # True if the existing object's labels and name show that it belongs to this provider.
  - name: left
    expression: >-
      variables.before[?'app.kubernetes.io/managed-by'].orValue('') == 'steading'
      && ('steading.dev/runner' in variables.before || 'steading.dev/runner-cache' in variables.before
      || 'steading.dev/egress-proxy' in variables.before
      || request.name in ['steading-runner', 'steading-runners', 'steading-runners-egress', 'steading-runners-engine'])
  - name: cache
    expression: >-
      'steading.dev/runner-cache' in variables.labels && variables.what in ['deployments', 'persistentvolumeclaims', 'secrets', 'services']
  - name: proxy
    expression: >-
      'steading.dev/egress-proxy' in variables.labels && request.name.startsWith(variables.labels['steading.dev/egress-proxy'])
      && variables.what in ['deployments', 'networkpolicies', 'secrets', 'services']
  - name: protects
    expression: >-
      variables.what == 'pods' && request.operation == 'UPDATE'
      && variables.written.spec == variables.there.spec && variables.labels == variables.before
      && variables.written.metadata.?annotations.orValue({}).all(k,
      k in ['karpenter.sh/do-not-disrupt', 'cluster-autoscaler.kubernetes.io/safe-to-evict']
      || k == 'steading.dev/reload' && 'steading.dev/egress-proxy' in variables.labels
      || has(variables.there.metadata.annotations) && k in variables.there.metadata.annotations
      && variables.there.metadata.annotations[k] == variables.written.metadata.annotations[k])
  - name: forEngine
    expression: "!variables.claims && request.name == 'steading-runners-engine'"
  - name: reader
    expression: variables.claims && variables.what == 'rolebindings' && request.name.startsWith('steading-runners-')
  validations:
  - expression: variables.tenant != '' || variables.left || variables.reader
    reason: Forbidden
    messageExpression: >-
      'namespace ' + request.namespace + ' does not have the label steading.dev/runners-for: the provider may not write ' + variables.what + ' in it'
  - expression: >-
      request.operation == 'DELETE' || variables.tenant == '' || (variables.labels[?'app.kubernetes.io/managed-by'].orValue('') == 'steading'
      && variables.labels[?'steading.dev/tenant'].orValue('') == variables.tenant)
    reason: Forbidden
    messageExpression: >-
      request.kind.kind + ' ' + request.name + ': objects that the provider writes in namespace ' + request.namespace
      + ' must have the labels app.kubernetes.io/managed-by: steading and steading.dev/tenant: ' + variables.tenant
  - expression: >-
      request.operation == 'CREATE' || variables.left || variables.reader
    reason: Forbidden
    messageExpression: >-
      request.kind.kind + ' ' + request.name + ' in namespace ' + request.namespace + ' was not created by the provider, which may not modify it'
  - expression: >-
      request.operation == 'DELETE' || variables.cache || variables.proxy || variables.protects
      || (variables.what in ['jobs', 'virtualmachines', 'workloads', 'secrets'] ? 'steading.dev/runner' in variables.labels
      : variables.what == 'serviceaccounts' ? !has(request.subResource) || request.subResource == '' : variables.what in ['resourcequotas', 'networkpolicies', 'rolebindings'])
    reason: Forbidden
    messageExpression: >-
      request.kind.kind + ' ' + request.name + ': the provider may write Jobs, virtual machines, Workloads and Secrets that have the label steading.dev/runner,'
      + ' as well as caches, a ServiceAccount, a ResourceQuota, NetworkPolicies and RoleBindings; it may not write tokens, Roles or pods'
  - expression: >-
      request.operation == 'DELETE' || variables.proxy || !(variables.what in ['networkpolicies', 'resourcequotas', 'serviceaccounts'])
      || request.name == (variables.what == 'serviceaccounts' ? 'steading-runner' : 'steading-runners')
      || (variables.what == 'networkpolicies' && request.name == 'steading-runners-egress')
    reason: Forbidden
    messageExpression: >-
      request.kind.kind + ' ' + request.name + ': the provider may write only the ServiceAccount steading-runner, a ResourceQuota and a NetworkPolicy named steading-runners,'
      + ' and a NetworkPolicy named steading-runners-egress'
  - expression: >-
      request.operation == 'DELETE' || variables.what != 'services'
      || (variables.written.spec.type == 'ClusterIP' && !has(variables.written.spec.externalIPs))
    reason: Forbidden
    messageExpression: >-
      'Service ' + request.name + ': the provider may write Services of type ClusterIP only, without externalIPs'
  - expression: >-
      request.operation == 'DELETE' || variables.what != 'secrets'
      || (variables.written.type == 'Opaque' && (request.name.endsWith('-credentials') || variables.proxy))
    reason: Forbidden
    messageExpression: >-
      'Secret ' + request.name + ': the provider may write Secrets called <runner>-credentials of type Opaque only'
  - expression: >-
      request.operation == 'DELETE' || variables.what != 'rolebindings'
      || (variables.written.roleRef.kind == 'ClusterRole'
      && (variables.reader ? variables.written.roleRef.name == 'steading:runner-token-reader'
      : variables.forEngine ? variables.written.roleRef.name == 'steading:runner-credential-reader'
      : request.name == 'steading-runners' && variables.written.roleRef.name == 'steading:runner-spawner'))
    reason: Forbidden
    messageExpression: >-
      'RoleBinding ' + request.name + ' in namespace ' + request.namespace + ': the provider may write the RoleBindings'
      + ' steading-runners-<pool> in tenant namespaces (to read tokens) and steading-runners in runner namespaces (to create runners)'
  - expression: >-
      request.operation == 'DELETE' || variables.what != 'rolebindings' || (has(variables.written.subjects) && variables.written.subjects.all(s,
      s.kind == 'ServiceAccount' && s.name == (variables.forEngine ? 'provider-engine' : 'provider-forgejo')
      && s.namespace in ['steading-system', 'crossplane-system']))
    reason: Forbidden
    messageExpression: "'RoleBinding ' + request.name + ': the provider may grant permissions only to itself, except that steading-runners-engine must bind provider-engine'"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-provider-forgejo-elsewhere.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-provider-forgejo-elsewhere.steading.dev
  validationActions: [Deny]
