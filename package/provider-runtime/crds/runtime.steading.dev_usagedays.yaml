---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: usagedays.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    kind: UsageDay
    listKind: UsageDayList
    plural: usagedays
    singular: usageday
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.tenant
      name: TENANT
      type: string
    - jsonPath: .spec.start
      name: START
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A UsageDay records the resources that a tenant's environments and runners reserved and used on one UTC day. provider-runtime derives it
          from usage events and samples, and maintains a copy in the tenant's namespace. A day without events or samples has no object, and the
          previous reservations continue.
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
            description: Spec is the day's record.
            properties:
              environments:
                description: Environments that existed on this day.
                items:
                  description: An EnvironmentDay holds one environment's reservations
                    and usage on one day.
                  properties:
                    changes:
                      description: Changes during the day, in order.
                      items:
                        description: A ReservationChange records when an environment's
                          reservation changed, and the new reservation.
                        properties:
                          holds:
                            description: Holds is the new reservation, as a position
                              in spec.reservations, starting at 1. Absent if the environment
                              no longer exists.
                            type: integer
                          second:
                            description: Second is the time of the change, in seconds
                              since the start of the day.
                            format: int64
                            type: integer
                        required:
                        - second
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    context:
                      description: Context on which the environment ran.
                      type: string
                    held:
                      description: |-
                        Held is the environment's reservation at the start of the day, as a position in spec.reservations, starting at 1. Absent if the
                        environment did not exist then.
                      type: integer
                    name:
                      description: Name of the environment.
                      type: string
                    person:
                      description: Person is the user to whom the environment belonged
                        at its last event. Absent if it belonged to no individual
                        user.
                      type: string
                    uid:
                      description: UID of its composite.
                      type: string
                    used:
                      description: 'Used sums the day''s samples. Absent: there were
                        none.'
                      properties:
                        peak:
                          description: Peak has the highest CPU and the highest memory
                            of the samples.
                          properties:
                            memory:
                              description: Memory is the working set, in bytes.
                              format: int64
                              minimum: 0
                              type: integer
                            milliCPU:
                              description: MilliCPU is the CPU, in thousandths of
                                a core.
                              format: int64
                              minimum: 0
                              type: integer
                          required:
                          - memory
                          - milliCPU
                          type: object
                        quarters:
                          description: |-
                            Quarters is a bitmap with one bit for each 15-minute interval of the day. A bit is set if the interval has a sample. The lowest bit
                            of the first byte is the interval that begins at midnight.
                          format: byte
                          type: string
                        sum:
                          description: Sum of the samples.
                          properties:
                            memory:
                              description: Memory is the working set, in bytes.
                              format: int64
                              minimum: 0
                              type: integer
                            milliCPU:
                              description: MilliCPU is the CPU, in thousandths of
                                a core.
                              format: int64
                              minimum: 0
                              type: integer
                          required:
                          - memory
                          - milliCPU
                          type: object
                      required:
                      - peak
                      - quarters
                      - sum
                      type: object
                  required:
                  - name
                  - uid
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              pools:
                description: Pools whose runners ran on this day.
                items:
                  description: A PoolDay holds one runner pool's usage on one day.
                  properties:
                    counted:
                      description: |-
                        Counted names the runners that are already included in seconds and whose UsageSample still exists. It prevents a runner from being
                        counted twice.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    name:
                      description: Name of the pool.
                      type: string
                    seconds:
                      description: |-
                        Seconds is the total run time of the pool's runners in each 15-minute interval, from midnight to the last interval in which a runner
                        ran.
                      items:
                        format: int64
                        type: integer
                      maxItems: 96
                      type: array
                      x-kubernetes-list-type: atomic
                    uid:
                      description: UID of its composite.
                      type: string
                  required:
                  - name
                  - seconds
                  - uid
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              reservations:
                description: |-
                  Reservations lists the distinct reservations that occur on this day. The entries of environments refer to them by position, starting
                  at 1.
                items:
                  description: A Reservation is the set of resources that an environment
                    reserves during a period.
                  properties:
                    extendedResources:
                      additionalProperties:
                        format: int64
                        type: integer
                      description: ExtendedResources by name, such as nvidia.com/gpu.
                      type: object
                    memory:
                      description: Memory in bytes.
                      format: int64
                      type: integer
                    milliCPU:
                      description: MilliCPU is the CPU, in thousandths of a core.
                      format: int64
                      type: integer
                    stopped:
                      description: Stopped is true if the environment is stopped meanwhile.
                      type: boolean
                    storage:
                      description: Storage in bytes.
                      format: int64
                      type: integer
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              start:
                description: Start of the day.
                format: date-time
                type: string
              tenant:
                description: Tenant is the name of the tenant.
                type: string
              tenantCreated:
                description: TenantCreated is when the Tenant was created, if that
                  is known.
                format: date-time
                type: string
              tenantUID:
                description: TenantUID is the UID of the Tenant. It is empty for a
                  tenant that was deleted before events included the UID.
                type: string
            required:
            - start
            - tenant
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources: {}
