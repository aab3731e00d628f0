# Refuses Services that reach outside an environment's namespace. spec.externalIPs can intercept any pod's traffic to those
# addresses (CVE-2020-8554), and opens ports that bypass the ingress. An ExternalName behind an Ingress makes the ingress
# controller fetch any host, such as another tenant's Service or a metadata service. The policy applies to everybody, including
# Helm and GitOps tools. The quota limits node ports and load balancers.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-external-services.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels: {app.kubernetes.io/managed-by: steading}
      matchExpressions:
      - {key: steading.dev/tenant, operator: Exists}
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [services]
      operations: [CREATE, UPDATE]
  variables:
  # A terminating object with an unchanged spec passes, so that its finalizers can be removed.
  - name: leaving
    expression: oldObject != null && has(object.metadata.deletionTimestamp) && object.spec == oldObject.spec
  validations:
  - expression: variables.leaving || !has(object.spec.externalIPs) || size(object.spec.externalIPs) == 0
    reason: Forbidden
    messageExpression: >-
      'Service ' + object.metadata.name + ' may not have spec.externalIPs in namespace ' + request.namespace
      + ': the Service could intercept traffic of other workloads; remove the field, and list the service in spec.expose.services of the Environment'
  - expression: variables.leaving || object.spec.type != 'ExternalName'
    reason: Forbidden
    messageExpression: >-
      'Service ' + object.metadata.name + ' may not be of type ExternalName in namespace ' + request.namespace
      + ': an Ingress could forward requests to the external host; connect to that host directly from your pods'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-external-services.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  policyName: refuse-external-services.steading.dev
  validationActions: [Deny]
