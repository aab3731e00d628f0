# Refuses objects that would bypass the auth proxy (gate). Network policies are additive, so in a namespace that requires sign-in, they may
# allow ingress only from the gate and the namespace's own pods. Routes are not allowed there. Charts are deployed without such objects,
# and this policy covers all other writers. It also protects the Services through which the gate reaches an environment.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-side-doors.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels: {app.kubernetes.io/managed-by: steading}
      matchExpressions:
      - {key: steading.dev/environment, operator: Exists}
    resourceRules:
    - apiGroups: [networking.k8s.io]
      apiVersions: ["*"]
      resources: [ingresses, networkpolicies]
      operations: [CREATE, UPDATE]
    - apiGroups: [gateway.networking.k8s.io]
      apiVersions: ["*"]
      resources: [grpcroutes, httproutes, tlsroutes]
      operations: [CREATE, UPDATE]
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [services]
      operations: [CREATE, UPDATE, DELETE]
  variables:
  - name: operator
    expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])"
  - name: controller
    expression: "request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector', 'system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager']"
  - name: name
    expression: "object != null ? object.metadata.name : oldObject.metadata.name"
  - name: service
    expression: request.resource.resource == 'services'
  - name: policy
    expression: request.resource.resource == 'networkpolicies'
  # An unchanged spec passes, so that finalizers can be removed.
  - name: unchanged
    expression: object != null && oldObject != null && dyn(object).spec == dyn(oldObject).spec
  - name: checked
    expression: >-
      !variables.service && !variables.unchanged && namespaceObject.metadata.labels[?'steading.dev/behind-login'].orValue('') == 'true'
  # The runtime chart's network policy may allow ingress from metrics scrapers.
  - name: runtime
    expression: "variables.name == namespaceObject.metadata.labels[?'steading.dev/tenant'].orValue('') + '-devops'"
  - name: rules
    expression: "has(dyn(object).spec.ingress) ? dyn(object).spec.ingress : []"
  validations:
  - expression: "!variables.checked || variables.policy"
    reason: Forbidden
    messageExpression: >-
      request.kind.kind + ' ' + variables.name + ' would bypass sign-in for namespace ' + request.namespace
      + ': remove this object, and list the service in spec.expose.services of the Environment'
  - expression: >-
      !variables.checked || !variables.policy || variables.rules.all(r, has(r.from) && size(r.from) > 0 && (
      (variables.runtime && has(r.ports) && size(r.ports) == 1 && has(r.ports[0].port) && string(r.ports[0].port) == 'metrics')
      || r.from.all(p, !has(p.ipBlock) && (!has(p.namespaceSelector) || (has(p.namespaceSelector.matchLabels)
      && p.namespaceSelector.matchLabels == {'kubernetes.io/metadata.name': 'steading-gate'})))))
    reason: Forbidden
    messageExpression: >-
      'NetworkPolicy ' + variables.name + ' would open a port that bypasses sign-in for namespace ' + request.namespace
      + ': allow ingress only from pods in this namespace, and list the service in spec.expose.services of the Environment'
  - expression: >-
      !variables.service || !variables.name.startsWith('steading-gate-') || variables.unchanged || variables.operator || variables.controller
      || request.userInfo.username == 'system:serviceaccount:' + request.namespace + ':steading-deployer'
    reason: Forbidden
    messageExpression: >-
      'Service ' + variables.name + ' in namespace ' + request.namespace + ': names that begin with steading-gate- are reserved for the auth proxy; use another name'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-side-doors.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  policyName: refuse-side-doors.steading.dev
  validationActions: [Deny]
