---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: usageevents.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    categories:
    - steading
    - runtime
    kind: UsageEvent
    listKind: UsageEventList
    plural: usageevents
    singular: usageevent
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.identity.tenant
      name: TENANT
      type: string
    - jsonPath: .spec.identity.environment
      name: ENVIRONMENT
      type: string
    - jsonPath: .spec.transition
      name: TRANSITION
      type: string
    - jsonPath: .spec.version
      name: VERSION
      type: string
    - jsonPath: .spec.time
      name: TIME
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A UsageEvent records one transition of an environment, exactly once. It is immutable, has no owner and outlives the environment. Its name
          is derived from the environment's UID and the transition, so that recording it is idempotent.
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
            description: Spec is the transition.
            properties:
              caps:
                description: Caps are the resource limits that the environment had.
                properties:
                  cpu:
                    anyOf:
                    - type: integer
                    - type: string
                    description: CPU is the sum of the containers' CPU limits, in
                      cores ("16") or millicores ("500m").
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                    x-kubernetes-int-or-string: true
                  memory:
                    anyOf:
                    - type: integer
                    - type: string
                    description: Memory is the sum of the containers' memory limits,
                      in bytes with a unit ("36864Mi").
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                    x-kubernetes-int-or-string: true
                  storage:
                    anyOf:
                    - type: integer
                    - type: string
                    description: Storage is the sum of the volume claims' requests,
                      in bytes with a unit ("72Gi").
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                    x-kubernetes-int-or-string: true
                required:
                - cpu
                - memory
                - storage
                type: object
              class:
                description: Class that the environment had.
                type: string
              context:
                description: Context on which the environment ran.
                type: string
              extendedResources:
                additionalProperties:
                  format: int64
                  type: integer
                description: ExtendedResources that the environment had through its
                  class.
                type: object
              identity:
                description: Identity of the environment.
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
              person:
                description: Person is the user to whom the environment belonged.
                  Absent if it belonged to no individual user.
                type: string
              tenantUID:
                description: TenantUID is the UID of the Tenant. An event without
                  it belongs to the Tenant of the same name that existed at the time
                  of the event.
                type: string
              time:
                description: Time at which the transition was observed.
                format: date-time
                type: string
              transition:
                description: Transition that happened.
                enum:
                - Provisioned
                - Started
                - Stopped
                - Deleted
                type: string
              version:
                description: Version deployed, for Provisioned and Started.
                type: string
              whileStopped:
                description: WhileStopped is the tenant's policy at that time. With
                  GiveBack, a stopped environment reserves only its storage.
                enum:
                - Keep
                - GiveBack
                type: string
            required:
            - identity
            - time
            - transition
            type: object
            x-kubernetes-validations:
            - message: a usage event is immutable
              rule: self == oldSelf
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources: {}
