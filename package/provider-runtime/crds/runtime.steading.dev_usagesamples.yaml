---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: usagesamples.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    kind: UsageSample
    listKind: UsageSampleList
    plural: usagesamples
    singular: usagesample
  scope: Namespaced
  versions:
  - name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A UsageSample records the resource usage of a tenant's environments at one moment, or how long one of the tenant's runners ran. A label
          names the tenant. The provider that runs the environments or the runner creates the sample. provider-runtime adds it to the UsageDay, and
          then deletes it.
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
            description: Spec contains the measurements.
            properties:
              environments:
                description: Environments for which measurements were available.
                items:
                  description: EnvironmentUse is the resource usage of one environment.
                  properties:
                    memory:
                      description: Memory is the working set, in bytes.
                      format: int64
                      minimum: 0
                      type: integer
                    milliCPU:
                      description: MilliCPU is the CPU, in thousandths of a core.
                      format: int64
                      minimum: 0
                      type: integer
                    uid:
                      description: UID of the environment's composite.
                      type: string
                  required:
                  - memory
                  - milliCPU
                  - uid
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              runner:
                description: Runner is the usage of a finished runner. Absent in a
                  sample of environments.
                properties:
                  name:
                    description: Name of the runner's RunnerInstance.
                    type: string
                  pool:
                    description: Pool is the name of the RunnerPool.
                    type: string
                  poolUID:
                    description: PoolUID is the UID of the pool's composite.
                    type: string
                  seconds:
                    description: Seconds from the sample's time until the runner ended,
                      at most 31 days.
                    format: int64
                    maximum: 2678400
                    minimum: 1
                    type: integer
                required:
                - name
                - pool
                - poolUID
                - seconds
                type: object
              time:
                description: Time of the sample. For environments, it is the start
                  of a 15-minute interval. For a runner, it is when the runner started.
                format: date-time
                type: string
            required:
            - environments
            - time
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
