---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: edgeremainders.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    categories:
    - steading
    - runtime
    kind: EdgeRemainder
    listKind: EdgeRemainderList
    plural: edgeremainders
    singular: edgeremainder
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.identity.tenant
      name: TENANT
      type: string
    - jsonPath: .spec.identity.environment
      name: ENVIRONMENT
      type: string
    - jsonPath: .status.left
      name: LEFT
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          An EdgeRemainder records the objects that a deleted Edge could not clean up within a minute: a DNS record, a certificate or a route whose
          deletion is blocked, or objects on an unreachable cluster. It has no owner. The cleanup is retried after 5 minutes, then at intervals of
          up to 2 hours, and immediately when a change is observed. The EdgeRemainder is deleted when the cleanup is complete. Deleting it by hand
          abandons the remaining objects.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: Spec identifies the location of the remaining objects.
            properties:
              claim:
                description: Claim references the Environment that the deleted Edge
                  belonged to.
                properties:
                  name:
                    description: Name of the claim.
                    type: string
                  namespace:
                    description: Namespace of the claim.
                    type: string
                required:
                - name
                - namespace
                type: object
              context:
                description: Context whose cluster the environment was on, or "platform".
                type: string
              domain:
                description: Domain of the certificate, without the asterisk.
                type: string
              identity:
                description: Identity of the environment. Only objects with this identity
                  are deleted.
                properties:
                  environment:
                    description: Environment is the name of the environment. Empty
                      for objects that belong to the tenant as a whole.
                    type: string
                  tenant:
                    description: Tenant is the name of the tenant.
                    type: string
                  uid:
                    description: UID of the composite.
                    type: string
                required:
                - tenant
                - uid
                type: object
              namespace:
                description: Namespace of the environment.
                type: string
            required:
            - claim
            - context
            - domain
            - identity
            - namespace
            type: object
            x-kubernetes-validations:
            - message: the spec of an EdgeRemainder is immutable
              rule: self == oldSelf
          status:
            description: Status lists the remaining objects.
            properties:
              left:
                description: Left lists the remaining objects with their finalizers,
                  and anything that could not be checked.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
