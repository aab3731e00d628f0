# Protects the records of usage. They are the basis for billing, so they outlive the environment, the tenant and an attempt to delete
# steading-system. Besides operators:
#   - provider-runtime creates events and prunes them. The schema makes their spec immutable.
#   - provider-runtime writes UsageDays in steading-system, and copies in their tenant's namespace, which are deleted with it.
#   - provider-runtime and provider-engine create samples of environments, and provider-forgejo those of runners.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-changing-usage-events.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [runtime.steading.dev]
      apiVersions: ["*"]
      resources: [usagedays, usageevents, usagesamples]
      operations: [CREATE, UPDATE, DELETE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  - name: provider
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-runtime', 'system:serviceaccount:crossplane-system:provider-runtime']"
  - name: engine
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-engine', 'system:serviceaccount:crossplane-system:provider-engine']"
  - name: forgejo
    expression: "request.userInfo.username in ['system:serviceaccount:steading-system:provider-forgejo', 'system:serviceaccount:crossplane-system:provider-forgejo']"
  - name: controller
    expression: "request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager']"
  validations:
  - expression: request.resource.resource != 'usageevents' || variables.operator || (variables.provider && request.operation != 'UPDATE')
    reason: Forbidden
    messageExpression: >-
      request.operation == 'CREATE'
      ? 'usage events are recorded by provider-runtime; nobody else may write one'
      : 'UsageEvent ' + request.name + ' is a usage record: only an operator may change or delete it'
  - expression: >-
      request.resource.resource != 'usagedays' || variables.operator
      || (request.operation == 'DELETE'
      ? variables.controller && request.namespace != 'steading-system'
      : variables.provider && request.namespace in ['steading-system', 'tenant-' + dyn(object).spec.tenant])
    reason: Forbidden
    message: UsageDays are managed by provider-runtime, in steading-system and in their tenant's namespace; only an operator may change or delete one
  - expression: >-
      request.resource.resource != 'usagesamples' || variables.operator || variables.provider
      || (request.operation == 'DELETE' ? variables.controller
      : variables.engine || (variables.forgejo && size(dyn(object).spec.environments) == 0))
    reason: Forbidden
    message: UsageSamples are recorded by each provider for its own workloads; nobody else may write one
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-changing-usage-events.steading.dev
  labels: {app.kubernetes.io/part-of: steading}
spec:
  policyName: refuse-changing-usage-events.steading.dev
  validationActions: [Deny]
