# Refuses routes for another environment's hosts. Every host must end in the namespace's annotation steading.dev/host-suffix. A
# Steading namespace without that annotation allows no routes. A route without a host matches all hosts, and is refused too. The
# policy applies to everybody, including Helm and GitOps tools.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-foreign-hosts.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [networking.k8s.io]
      apiVersions: ["*"]
      resources: [ingresses]
      operations: [CREATE, UPDATE]
    - apiGroups: [gateway.networking.k8s.io]
      apiVersions: ["*"]
      resources: [grpcroutes, httproutes, tlsroutes]
      operations: [CREATE, UPDATE]
  variables:
  - name: labels
    expression: "has(namespaceObject.metadata.labels) ? namespaceObject.metadata.labels : {}"
  - name: annotations
    expression: "has(namespaceObject.metadata.annotations) ? namespaceObject.metadata.annotations : {}"
  - name: annotated
    expression: "variables.annotations[?'steading.dev/host-suffix'].orValue('')"
  - name: suffix
    expression: "variables.annotated == '' || variables.annotated.startsWith('.') || variables.annotated.startsWith('--') ? variables.annotated : '.' + variables.annotated"
  - name: bound
    expression: variables.suffix != '' || variables.labels[?'app.kubernetes.io/managed-by'].orValue('') == 'steading'
  - name: spec
    expression: dyn(object.spec)
  # '' stands for every host.
  - name: hosts
    expression: >-
      request.kind.kind != 'Ingress'
      ? (has(variables.spec.hostnames) && size(variables.spec.hostnames) > 0 ? variables.spec.hostnames : [''])
      : (has(variables.spec.rules) ? variables.spec.rules.map(r, has(r.host) ? r.host : '') : [])
      + (has(variables.spec.defaultBackend) ? [''] : [])
  - name: foreignTLS
    expression: >-
      request.kind.kind == 'Ingress' && has(variables.spec.tls)
      ? variables.spec.tls.map(t, (has(t.hosts) ? t.hosts : []).filter(h, variables.suffix == '' || !h.endsWith(variables.suffix))).filter(hs, size(hs) > 0).map(hs, hs[0])
      : []
  - name: foreign
    expression: "variables.hosts.filter(h, variables.suffix == '' || !h.endsWith(variables.suffix)) + variables.foreignTLS"
  # A terminating route with an unchanged spec passes, so that its finalizers can be removed after exposure has ended.
  - name: leaving
    expression: oldObject != null && has(object.metadata.deletionTimestamp) && variables.spec == dyn(oldObject.spec)
  validations:
  - expression: "!variables.bound || variables.leaving || size(variables.foreign) == 0"
    reason: Forbidden
    messageExpression: >-
      (variables.foreign[0] == '' ? 'a route for every host' : 'host ' + variables.foreign[0]) + ' does not belong to this environment: '
      + (variables.suffix == '' ? 'namespace ' + request.namespace + ' exposes nothing; set spec.expose on the environment'
      : 'hosts in namespace ' + request.namespace + ' must end in ' + variables.suffix)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-foreign-hosts.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  policyName: refuse-foreign-hosts.steading.dev
  validationActions: [Deny]
