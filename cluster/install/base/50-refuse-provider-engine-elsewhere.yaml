# Keeps provider-engine from writing Secrets, ConfigMaps and other controllers' leases, which Crossplane's RBAC manager allows every
# package. For a tenant's machine it may write a Secret of its own type, and bind one role to itself in the claim's namespace.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-provider-engine-elsewhere.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [configmaps, secrets]
      operations: [CREATE, UPDATE, DELETE]
    - apiGroups: [coordination.k8s.io]
      apiVersions: ["*"]
      resources: [leases]
      operations: [CREATE, UPDATE, DELETE]
    - apiGroups: [rbac.authorization.k8s.io]
      apiVersions: ["*"]
      resources: [rolebindings]
      operations: [CREATE, UPDATE, DELETE]
  matchConditions:
  - name: engine
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-engine', 'system:serviceaccount:crossplane-system:provider-engine']"
  variables:
  - name: written
    expression: "dyn(object != null ? object : oldObject)"
  - name: labels
    expression: "has(namespaceObject.metadata.labels) ? namespaceObject.metadata.labels : {}"
  - name: lease
    expression: request.resource.resource == 'leases' && request.namespace == 'steading-system' && request.name == 'provider-engine'
  - name: credential
    expression: >-
      request.resource.resource == 'secrets' && request.namespace == 'steading-system' && request.name.endsWith('-credential')
      && variables.written.type == 'steading.dev/machine-credential'
  - name: reader
    expression: >-
      request.resource.resource == 'rolebindings' && request.name.startsWith('steading-machine-')
      && variables.labels[?'app.kubernetes.io/managed-by'].orValue('') == 'steading'
      && request.namespace == 'tenant-' + variables.labels[?'steading.dev/tenant'].orValue('')
      && variables.written.roleRef.kind == 'ClusterRole' && variables.written.roleRef.name == 'steading:machine-reader'
      && (object == null || variables.written.?subjects.orValue([]).all(s,
      s.kind == 'ServiceAccount' && s.name == 'provider-engine' && s.namespace in ['steading-system', 'crossplane-system']))
  validations:
  - expression: variables.lease || variables.credential || variables.reader
    reason: Forbidden
    messageExpression: >-
      'provider-engine may not write ' + request.resource.resource + ' such as this one: it may write only its Lease, the stored credentials of machines,'
      + ' and its own RoleBindings steading-machine-<context> in tenant namespaces'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-provider-engine-elsewhere.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-provider-engine-elsewhere.steading.dev
  validationActions: [Deny]
