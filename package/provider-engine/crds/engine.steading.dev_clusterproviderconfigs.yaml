---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: clusterproviderconfigs.engine.steading.dev
spec:
  group: engine.steading.dev
  names:
    categories:
    - crossplane
    - provider
    - steading
    - engine
    kind: ClusterProviderConfig
    listKind: ClusterProviderConfigList
    plural: clusterproviderconfigs
    singular: clusterproviderconfig
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.users
      name: USERS
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A ClusterProviderConfig configures provider-engine for the whole platform. Steading's managed resources use the one
          called default.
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
            description: ProviderConfigSpec contains the operator's settings for all
              engine nodes. The ClusterProviderConfig named default is optional.
            properties:
              allowedEndpoints:
                description: |-
                  AllowedEndpoints are CIDRs in which nodes may have loopback, link-local or control plane IP addresses. Outside these CIDRs, such
                  addresses are rejected.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              build:
                description: Build specifies where images are built and pushed. ImageBuilds
                  require it.
                properties:
                  group:
                    description: Group names the EngineGroup whose nodes build Dockerfiles.
                    type: string
                  repository:
                    description: Repository is the registry and path that prefix the
                      images' names, such as registry.example.com/built.
                    minLength: 1
                    type: string
                required:
                - repository
                type: object
              docker:
                description: Docker contains the defaults for docker nodes. A change
                  applies only to containers that are created afterwards.
                properties:
                  localDNS:
                    description: LocalDNS sets a node's IP address as the DNS resolver
                      of its containers, unless it is a loopback address.
                    type: boolean
                  logDriver:
                    description: 'LogDriver of containers. Default: local, which rotates
                      its logs.'
                    type: string
                  logOptions:
                    additionalProperties:
                      type: string
                    description: LogOptions are the options of logDriver.
                    type: object
                type: object
              plaintextEndpoints:
                description: |-
                  PlaintextEndpoints are CIDRs in which the provider connects to nodes without TLS. This applies only to an operator's nodes that have
                  a tcp:// or virt-grpc:// endpoint and no credentials.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              process:
                description: Process contains the defaults for nodes with a process://
                  endpoint.
                properties:
                  plainHTTPRegistries:
                    description: PlainHTTPRegistries are the hosts of registries that
                      are accessed without TLS.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: set
                  root:
                    description: |-
                      Root is the folder on the node that stores workloads and images. Set it before the first workload is created. Default
                      /var/lib/steading.
                    pattern: ^(/[A-Za-z0-9_][A-Za-z0-9_.-]*)+$
                    type: string
                  user:
                    description: User is the SSH user for endpoints that do not specify
                      one. Default root.
                    type: string
                type: object
              registrySecret:
                description: |-
                  RegistrySecret names a Secret of type kubernetes.io/dockerconfigjson in steading-system. It is used for builds, groups' images and
                  operators' Workloads, and is never sent to a Context's machine.
                type: string
              stopTimeoutSeconds:
                description: |-
                  StopTimeoutSeconds is how long a workload may take to exit before it is killed, unless the Workload sets its own stopTimeoutSeconds.
                  Default 10.
                format: int32
                maximum: 45
                minimum: 0
                type: integer
            type: object
          status:
            description: ProviderConfigStatus is the status of a ProviderConfig.
            properties:
              conditions:
                description: Conditions of the resource.
                items:
                  description: A Condition that may apply to a resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        LastTransitionTime is the last time this condition transitioned from one
                        status to another.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        A Message containing details about this condition's last transition from
                        one status to another, if any.
                      type: string
                    observedGeneration:
                      description: |-
                        ObservedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      type: integer
                    reason:
                      description: A Reason for this condition's last transition from
                        one status to another.
                      type: string
                    status:
                      description: Status of this condition; is it currently True,
                        False, or Unknown?
                      type: string
                    type:
                      description: |-
                        Type of this condition. At most one of each condition type may apply to
                        a resource at any point in time.
                      type: string
                  required:
                  - lastTransitionTime
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              users:
                description: Users of this provider configuration.
                format: int64
                type: integer
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
