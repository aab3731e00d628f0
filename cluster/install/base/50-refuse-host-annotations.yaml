# Refuses annotations on Ingresses, routes and Services that would bypass refuse-foreign-hosts: extra hosts, DNS names,
# certificates and raw controller configuration. It applies to the same namespaces, and to everybody. An Edge needs none of them,
# because its records and certificates are in steading-edge.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-host-annotations.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [services]
      operations: [CREATE, UPDATE]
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
  - name: suffix
    expression: "has(namespaceObject.metadata.annotations) ? namespaceObject.metadata.annotations[?'steading.dev/host-suffix'].orValue('') : ''"
  - name: bound
    expression: variables.suffix != '' || variables.labels[?'app.kubernetes.io/managed-by'].orValue('') == 'steading'
  - name: annotations
    expression: "has(object.metadata.annotations) ? object.metadata.annotations : {}"
  # In order: DNS names (external-dns, Gardener), certificates (cert-manager, Gardener, Traefik), extra hosts
  # (ingress-nginx, HAProxy, Kong, AWS, Ambassador) and raw configuration (ingress-nginx, NGINX, HAProxy).
  - name: refused
    expression: >-
      variables.annotations.map(k, k).filter(k,
      k.matches('^(external-dns([.][a-z0-9]+)?[.]kubernetes[.]io|dns[.]gardener[.]cloud)/')
      || k.matches('^(([-a-z0-9]+[.])*cert-manager[.]io|cert[.]gardener[.]cloud)/') || k == 'kubernetes.io/tls-acme'
      || k.startsWith('traefik.ingress.kubernetes.io/router.tls.')
      || k.matches('/(server-alias|server-alias-regex|host-aliases)$') || k.startsWith('alb.ingress.kubernetes.io/conditions.')
      || k == 'getambassador.io/config'
      || k.matches('[-/]snippets?$') || k.matches('^haproxy-ingress[.]github[.]io/config-'))
  # A terminating object with unchanged annotations passes, so that its finalizers can be removed.
  - name: leaving
    expression: >-
      oldObject != null && has(object.metadata.deletionTimestamp)
      && has(oldObject.metadata.annotations) && oldObject.metadata.annotations == variables.annotations
  validations:
  - expression: "!variables.bound || variables.leaving || size(variables.refused) == 0"
    reason: Forbidden
    messageExpression: >-
      'annotation ' + variables.refused[0] + ' is not allowed on ' + request.kind.kind + ' ' + object.metadata.name + ' in namespace ' + request.namespace
      + ': it could claim hostnames, DNS records or certificates that belong to others; remove the annotation, and list the service in spec.expose.services of the Environment'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-host-annotations.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  policyName: refuse-host-annotations.steading.dev
  validationActions: [Deny]
