# Restricts every pod of an environment to allowedImages, where the operator has set allowedImagesFor to AllPods. The provider then lists
# the allowed image sources in an annotation of the namespace. The policy applies to everybody. Images that a pod already has are accepted.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: refuse-unlisted-images.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels: {app.kubernetes.io/managed-by: steading}
      matchExpressions:
      - {key: steading.dev/environment, operator: Exists}
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      resources: [pods, pods/ephemeralcontainers]
      operations: [CREATE, UPDATE]
  variables:
  - name: places
    expression: namespaceObject.metadata.?annotations[?'steading.dev/allowed-images'].orValue('')
  # The images of the new pod, followed by those of the old pod in an update.
  - name: images
    expression: >-
      [dyn(object), dyn(oldObject)].map(o, o == null ? [] :
      (o.spec.containers + o.spec.?initContainers.orValue([]) + o.spec.?ephemeralContainers.orValue([])).map(c, string(c.?image.orValue('')))
      + o.spec.?volumes.orValue([]).filter(v, has(v.image)).map(v, string(v.image.?reference.orValue(''))))
  # Normalizes each image: removes the digest and the tag, and adds docker's default registry and path.
  - name: repositories
    expression: >-
      variables.images[0].filter(image, !(image in variables.images[1])).map(image, image.split('@')[0])
      .map(name, name.lastIndexOf(':') > name.lastIndexOf('/') ? name.substring(0, name.lastIndexOf(':')) : name)
      .map(name, name.matches('^(localhost|[^/]*[.:A-Z][^/]*)/') ? name : 'docker.io/' + name)
      .map(name, name.matches('^docker[.]io/[^/]*$') ? 'docker.io/library/' + name.substring(size('docker.io/')) : name)
  - name: allowed
    expression: variables.places.split(',')
  - name: unlisted
    expression: variables.repositories.filter(name, !variables.allowed.exists(place, (name + '/').startsWith(place + '/')))
  validations:
  - expression: variables.places == '' || size(variables.unlisted) == 0
    reason: Forbidden
    messageExpression: >-
      'image ' + variables.unlisted[0] + ' is not from a registry or repository that the operator allows: choose another image, or ask the operator to add it'
      + ' to allowedImages of the ClusterProviderConfig'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: refuse-unlisted-images.steading.dev
  labels: {app.kubernetes.io/part-of: steading, steading.dev/target: "true"}
spec:
  policyName: refuse-unlisted-images.steading.dev
  validationActions: [Deny]
