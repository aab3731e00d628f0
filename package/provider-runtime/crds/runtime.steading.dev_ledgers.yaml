---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: ledgers.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    categories:
    - steading
    - runtime
    kind: Ledger
    listKind: LedgerList
    plural: ledgers
    singular: ledger
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A Ledger records a tenant's grants, with one entry for each Placement. It has the same name as the tenant. Admission writes each decision
          to the Ledger first, using the resourceVersion that it read. If two writers race, one gets a conflict and evaluates its request again.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          entries:
            description: Entries by Placement UID.
            items:
              description: A LedgerEntry is one grant.
              properties:
                grant:
                  description: Grant that the Placement holds.
                  properties:
                    builder:
                      description: Builder that was granted. Absent if the environment
                        is not a builder.
                      properties:
                        image:
                          description: Image of BuildKit.
                          type: string
                        insecureRegistries:
                          description: InsecureRegistries are the registry hosts from
                            which base images are pulled over plain HTTP.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - image
                      type: object
                    caps:
                      description: Caps are the granted resource limits. Absent for
                        an environment that is only a record, and is not deployed.
                      properties:
                        cpu:
                          anyOf:
                          - type: integer
                          - type: string
                          description: CPU is the sum of the containers' CPU limits,
                            in cores ("16") or millicores ("500m").
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                        memory:
                          anyOf:
                          - type: integer
                          - type: string
                          description: Memory is the sum of the containers' memory
                            limits, in bytes with a unit ("36864Mi").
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
                    chart:
                      description: Chart to deploy.
                      properties:
                        digest:
                          description: 'Digest of the chart''s manifest: sha256:...'
                          type: string
                        repository:
                          description: 'Repository without scheme and tag: ghcr.io/steading-dev/charts/runtime.'
                          type: string
                        version:
                          description: Version of the chart.
                          type: string
                      required:
                      - digest
                      - repository
                      - version
                      type: object
                    class:
                      description: Class that was granted. Absent if the environment
                        has no class.
                      properties:
                        addedTolerations:
                          description: AddedTolerations are the tolerations that the
                            RuntimeClass adds to each pod, each as key=value:effect.
                            An asterisk is a wildcard.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        extendedResources:
                          additionalProperties:
                            format: int64
                            type: integer
                          description: |-
                            ExtendedResources that each environment of the class gets, as whole numbers, such as {nvidia.com/gpu: 1}. The runtime gets the amount
                            that components do not use. The resources count toward spec.quota.extendedResources of the Tenant. Default: none.
                          maxProperties: 8
                          type: object
                        minVolumeSize:
                          description: |-
                            MinVolumeSize is the smallest volume that the storage can provision, such as 4Gi for Hyperdisk. A home or an entry of spec.volumes
                            that requests less is rounded up to this size, which counts toward spec.size.storage. An environment keeps the value that it was
                            created with. Default: none.
                          maxLength: 12
                          pattern: ^[1-9][0-9]{0,5}([.][0-9]{1,3})?[MGT]i?$
                          type: string
                        name:
                          description: Name of the class.
                          type: string
                        nodeSelector:
                          additionalProperties:
                            description: A LabelValue is the value of a node's label.
                            maxLength: 63
                            pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                            type: string
                          description: 'NodeSelector contains the labels of the nodes
                            that pods run on. A chart may add more labels. Default:
                            any node.'
                          maxProperties: 16
                          type: object
                        overheadCPU:
                          anyOf:
                          - type: integer
                          - type: string
                          description: OverheadCPU is the RuntimeClass's CPU overhead.
                            It counts toward the quota once for each pod.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                        overheadMemory:
                          anyOf:
                          - type: integer
                          - type: string
                          description: OverheadMemory is the RuntimeClass's memory
                            overhead. It counts toward the quota once for each pod.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                        podAnnotations:
                          additionalProperties:
                            type: string
                          description: |-
                            PodAnnotations are added to the pods of the runtime, the services and the components, such as karpenter.sh/do-not-disrupt: "true".
                            Default: none.
                          maxProperties: 16
                          type: object
                        runtimeClassName:
                          description: |-
                            RuntimeClassName names the RuntimeClass of every pod, such as gvisor. The RuntimeClass's overhead counts toward the environment's
                            spec.size. Default: the node's default container runtime.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                          type: string
                        runtimeResources:
                          additionalProperties:
                            format: int64
                            type: integer
                          description: RuntimeResources is the part of extendedResources
                            that is assigned to the runtime's container.
                          type: object
                        storageClassName:
                          description: |-
                            StorageClassName names the StorageClass of every volume. An environment keeps the StorageClass that it was created with. Default: the
                            one that a chart names, or else the cluster's default.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                          type: string
                        tolerations:
                          description: 'Tolerations that every pod gets. A pod with
                            other tolerations is rejected. Default: none.'
                          items:
                            description: A Toleration lets pods run on nodes that
                              have a taint.
                            properties:
                              effect:
                                description: 'Effect is NoSchedule, PreferNoSchedule
                                  or NoExecute. Default: all three.'
                                enum:
                                - NoSchedule
                                - PreferNoSchedule
                                - NoExecute
                                type: string
                              key:
                                description: Key of the taint.
                                maxLength: 317
                                pattern: ^([a-z0-9][-a-z0-9.]*/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$
                                type: string
                              operator:
                                description: Operator is Equal, or Exists for any
                                  value. Default Equal.
                                enum:
                                - Equal
                                - Exists
                                type: string
                              value:
                                description: Value of the taint.
                                maxLength: 63
                                pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                                type: string
                            required:
                            - key
                            type: object
                          maxItems: 16
                          type: array
                          x-kubernetes-list-type: atomic
                        userNamespace:
                          description: |-
                            UserNamespace runs every pod with hostUsers: false, so that root in a container is not root on the node. It requires Kubernetes 1.33
                            or later. Default false.
                          type: boolean
                      required:
                      - name
                      type: object
                    components:
                      description: Components to deploy alongside the runtime.
                      items:
                        description: A GrantedComponent is a component that was admitted.
                        properties:
                          chart:
                            description: Chart to deploy.
                            properties:
                              digest:
                                description: 'Digest of the chart''s manifest: sha256:...'
                                type: string
                              repository:
                                description: 'Repository without scheme and tag: ghcr.io/steading-dev/charts/runtime.'
                                type: string
                              version:
                                description: Version of the chart.
                                type: string
                            required:
                            - digest
                            - repository
                            - version
                            type: object
                          chartName:
                            description: ChartName is the chart's name in the claim.
                            type: string
                          defaultMemory:
                            anyOf:
                            - type: integer
                            - type: string
                            description: |-
                              DefaultMemory is the memory limit for containers of the component's Deployments and StatefulSets that set none. Absent: the
                              namespace's default.
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          name:
                            description: Name of the component.
                            type: string
                          values:
                            description: Values is a digest of the Helm values that
                              were admitted. If the values change, the component has
                              to be admitted again.
                            type: string
                        required:
                        - chart
                        - chartName
                        - name
                        - values
                        type: object
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    context:
                      description: Context to run on, or "platform". Empty for an
                        environment that is only a record, and is not deployed.
                      type: string
                    docker:
                      description: Docker is true if the docker sidecar was granted.
                      type: boolean
                    givenBack:
                      description: |-
                        GivenBack is true if the environment's CPU, memory and extended resources are released for others to use. The environment stays
                        stopped while they are released.
                      type: boolean
                    image:
                      description: Image to run on a machine, in place of a chart.
                      properties:
                        choice:
                          description: Choice is Tenant (the tenant's own image),
                            Canonical (the platform's) or Claim (spec.runtime.image).
                          enum:
                          - Tenant
                          - Canonical
                          - Claim
                          type: string
                        digest:
                          description: Digest that the tag resolved to on the environment's
                            machine. Absent on a cluster, and for an image that was
                            built on the machine.
                          type: string
                        message:
                          description: Message gives the reason in a sentence.
                          type: string
                        reason:
                          description: 'Reason for the choice: Requested, Confirmed,
                            NoRegistry, NotPublished, Inconclusive or SubstitutedForPlatformTenant.'
                          type: string
                        ref:
                          description: Ref is the image with its tag.
                          type: string
                      required:
                      - choice
                      - reason
                      - ref
                      type: object
                    reason:
                      description: Reason why the context was chosen.
                      enum:
                      - Requested
                      - FirstWithRoom
                      - PlatformFallback
                      type: string
                    version:
                      description: Version of the runtime.
                      type: string
                    workspace:
                      description: Workspace that was granted. If it is absent, the
                        runtime uses its chart's defaults.
                      properties:
                        digest:
                          description: 'Digest of the request. Empty: the claim has
                            neither runtime nor repository.'
                          type: string
                        nextShare:
                          description: NextShare is a larger share that takes effect
                            when the environment next stops. Applying it immediately
                            would restart the runtime.
                          properties:
                            cpu:
                              anyOf:
                              - type: integer
                              - type: string
                              description: CPU is the sum of the containers' CPU limits,
                                in cores ("16") or millicores ("500m").
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            memory:
                              anyOf:
                              - type: integer
                              - type: string
                              description: Memory is the sum of the containers' memory
                                limits, in bytes with a unit ("36864Mi").
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            storage:
                              anyOf:
                              - type: integer
                              - type: string
                              description: Storage is the sum of the volume claims'
                                requests, in bytes with a unit ("72Gi").
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                          required:
                          - cpu
                          - memory
                          - storage
                          type: object
                        services:
                          description: Services are the CPU and memory that each service
                            was granted from the environment's spec.size.
                          items:
                            description: A GrantedService holds the CPU and memory
                              that a service was granted from the environment's spec.size.
                            properties:
                              asked:
                                description: |-
                                  Asked identifies the share, CPU and memory that the service requested. While this request and the environment's spec.size are
                                  unchanged, the service keeps its granted limits, provided that they still fit.
                                type: string
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: CPU limit of its container.
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                              linkCPU:
                                anyOf:
                                - type: integer
                                - type: string
                                description: |-
                                  LinkCPU is the CPU limit of the container that maintains the pod's host aliases and local ports. Absent if the pod has no such
                                  container. Also absent if the limit is 100m, because the container forwards local ports or the grant was made before v0.7.0.
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory limit of its container.
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                              name:
                                description: Name of the service.
                                type: string
                            required:
                            - cpu
                            - memory
                            - name
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        share:
                          description: 'Share is the runtime''s part of the environment''s
                            spec.size: its container''s limits, and the size of its
                            home.'
                          properties:
                            cpu:
                              anyOf:
                              - type: integer
                              - type: string
                              description: CPU is the sum of the containers' CPU limits,
                                in cores ("16") or millicores ("500m").
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            memory:
                              anyOf:
                              - type: integer
                              - type: string
                              description: Memory is the sum of the containers' memory
                                limits, in bytes with a unit ("36864Mi").
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            storage:
                              anyOf:
                              - type: integer
                              - type: string
                              description: Storage is the sum of the volume claims'
                                requests, in bytes with a unit ("72Gi").
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                          required:
                          - cpu
                          - memory
                          - storage
                          type: object
                      required:
                      - share
                      type: object
                  type: object
                placement:
                  description: Placement is the name of the Placement.
                  type: string
                request:
                  description: Request for which the grant was issued. A Placement
                    that repeats the same request is not evaluated again.
                  properties:
                    builder:
                      description: Builder requests a builder. Admission takes its
                        image, size, class and idle period from the operator's settings.
                      type: boolean
                    class:
                      description: 'Class is the name of the requested class. Default:
                        the tenant''s default class, if it has one.'
                      type: string
                    clusterOnly:
                      description: |-
                        ClusterOnly names additional settings of the Environment that a machine does not support. It is empty if the environment cannot be
                        placed on a machine anyway.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    components:
                      description: Components to deploy alongside the runtime. A Ledger
                        entry omits this field, because its grant already lists the
                        components.
                      items:
                        description: A ComponentRequest is the part of a component's
                          spec that admission decides on.
                        properties:
                          chart:
                            description: Chart is the name of the Helm chart.
                            type: string
                          moreValues:
                            description: |-
                              MoreValues is true if Secrets or ConfigMaps contain additional values. Admission does not read them, so resources that the chart
                              needs because of those values are not counted.
                            type: boolean
                          name:
                            description: Name of the component.
                            type: string
                          values:
                            description: Values are the Helm values set in the Environment.
                              The resources that the chart needs may depend on them.
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                          version:
                            description: Version of the chart.
                            type: string
                        required:
                        - chart
                        - name
                        - version
                        type: object
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    context:
                      description: Context is the name of the requested context. If
                        it is empty, admission chooses one.
                      type: string
                    docker:
                      description: Docker requests the docker sidecar.
                      type: boolean
                    dryRun:
                      description: DryRun evaluates the request without granting it.
                        The result is in status.atProvider.plan.
                      type: boolean
                    person:
                      description: Person is the user whose personal limit the environment
                        counts toward. Absent if it counts toward no user's limit.
                      type: string
                    planFor:
                      description: 'PlanFor names the environment of the same tenant
                        for which a dry run is evaluated. Default: the Placement''s
                        own environment.'
                      type: string
                    planMove:
                      description: 'PlanMove evaluates a dry run as a move: the environment
                        in planFor is deleted, and is created again on the requested
                        context.'
                      type: boolean
                    retainedVolumes:
                      description: |-
                        RetainedVolumes lists the sizes in bytes of the volumes that use the environment's storage without being requested. Only a dry run
                        has this field.
                      items:
                        format: int64
                        type: integer
                      type: array
                      x-kubernetes-list-type: atomic
                    schedule:
                      description: |-
                        Schedule is the Environment's schedule. A Ledger entry omits this field. It is validated only on the Environment, because the
                        validation rules would be too costly to run for each entry of a Ledger.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    size:
                      description: 'Size is the requested size. Default: the tenant''s
                        quota.perEnvironment.'
                      properties:
                        cpu:
                          anyOf:
                          - type: integer
                          - type: string
                          description: CPU is the sum of the containers' CPU limits,
                            in cores ("16") or millicores ("500m").
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                        memory:
                          anyOf:
                          - type: integer
                          - type: string
                          description: Memory is the sum of the containers' memory
                            limits, in bytes with a unit ("36864Mi").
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
                    stopped:
                      description: |-
                        Stopped is true if the Environment requests a stop. A stopped environment counts in full against the quota, unless the Tenant's
                        spec.environments.whileStopped is GiveBack.
                      type: boolean
                    type:
                      description: Type of the environment.
                      enum:
                      - runtime
                      - remote-agent
                      - local-agent
                      type: string
                    version:
                      description: 'Version of the runtime. If it is empty, the environment
                        is only a record: it is counted, but not deployed.'
                      type: string
                    workspace:
                      description: |-
                        Workspace contains the requested runtime and repository. Absent if the Environment has neither spec.runtime nor spec.repository. A
                        Ledger entry omits this field.
                      properties:
                        digest:
                          description: Digest of the Environment's spec.runtime and
                            spec.repository, which admission grants or rejects as
                            a whole.
                          type: string
                        feature:
                          description: Feature is ignored. Releases up to v0.10.0
                            set it to the newest runtime chart feature that the claim
                            requires.
                          type: string
                        home:
                          anyOf:
                          - type: integer
                          - type: string
                          description: Home is the size that the claim requests for
                            its home.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                        image:
                          description: Image is the Environment's spec.runtime.image.
                            Empty for the default image.
                          type: string
                        services:
                          description: Services describes the Environment's services
                            and volumes. Absent if it has neither.
                          properties:
                            alone:
                              description: Alone is true if the environment has no
                                runtime.
                              type: boolean
                            clones:
                              description: Clones is true if the claim has a repository.
                                Without a runtime, a small pod maintains the clone.
                              type: boolean
                            problem:
                              description: Problem explains why the services cannot
                                be deployed as specified.
                              type: string
                            runtimeLinked:
                              description: RuntimeLinked is true if the runtime's
                                pod has the container that maintains host aliases
                                and local ports.
                              type: boolean
                            services:
                              description: Services in the claim's order.
                              items:
                                description: A ServiceRequest is the part of a service
                                  that admission evaluates.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: CPU that the service requests. If
                                      it is absent, the field share determines the
                                      amount.
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  extendedResources:
                                    additionalProperties:
                                      format: int64
                                      type: integer
                                    description: ExtendedResources that the service
                                      requests.
                                    type: object
                                  forwards:
                                    description: Forwards is true if that container
                                      forwards local ports, so that the service's
                                      connections pass through it.
                                    type: boolean
                                  image:
                                    description: Image that the service runs. It is
                                      empty for the pod that receives the files of
                                      a synced volume, which runs Steading's agent.
                                    type: string
                                  linked:
                                    description: Linked is true if the service's pod
                                      has the container that maintains host aliases
                                      and local ports.
                                    type: boolean
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Memory that the service requests.
                                      If it is absent, the field share determines
                                      the amount.
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  name:
                                    description: Name of the service.
                                    type: string
                                  share:
                                    description: Share is the service's weight when
                                      the environment's spec.size is divided among
                                      its containers.
                                    enum:
                                    - Small
                                    - Medium
                                    - Large
                                    type: string
                                required:
                                - image
                                - name
                                - share
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            storage:
                              anyOf:
                              - type: integer
                              - type: string
                              description: Storage is the sum of the volumes' sizes.
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            volumeSizes:
                              description: VolumeSizes are the sizes of the individual
                                volumes, which add up to storage. The minVolumeSize
                                of a class may raise each size.
                              items:
                                description: |-
                                  Bytes is an amount with a unit, such as 256Mi or 2Gi. It is a string, because the validation rules that bound a quantity are too
                                  expensive in a list.
                                maxLength: 12
                                pattern: ^[1-9][0-9]{0,5}([.][0-9]{1,3})?[MGT]i?$
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                          required:
                          - storage
                          type: object
                        sized:
                          description: |-
                            Sized is true if the runtime's limits are the part of the environment's spec.size that components and the docker sidecar do not use.
                            If it is false, the chart's limits apply.
                          type: boolean
                      required:
                      - digest
                      type: object
                  required:
                  - type
                  type: object
                reserved:
                  description: |-
                    Reserved is set after the grant's caps are lowered. It counts toward the tenant's total in place of the caps, until the cluster
                    reports that the usage fits the new caps. If it is absent, the caps are counted.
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
                uid:
                  description: UID of the Placement.
                  type: string
              required:
              - grant
              - placement
              - uid
              type: object
            type: array
            x-kubernetes-list-map-keys:
            - uid
            x-kubernetes-list-type: map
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
        type: object
    served: true
    storage: true
    subresources: {}
