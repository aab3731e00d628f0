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
          A Ledger records what a tenant was granted, with one entry for each Placement. It has the tenant's name. Admission writes
          here first, with the resourceVersion that it read: of two writers one gets a conflict, and decides again.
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
                  description: Grant it holds.
                  properties:
                    builder:
                      description: 'Builder that was granted. Absent: the environment
                        is none.'
                      properties:
                        image:
                          description: Image of BuildKit.
                          type: string
                        insecureRegistries:
                          description: InsecureRegistries are the hosts from which
                            base images come by plain HTTP.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - image
                      type: object
                    caps:
                      description: Caps are the size. Absent for records.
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
                      description: 'Class that was granted. Absent: the environment
                        has none.'
                      properties:
                        addedTolerations:
                          description: AddedTolerations are those of the RuntimeClass,
                            each as key=value:effect. An asterisk stands for any.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        extendedResources:
                          additionalProperties:
                            format: int64
                            type: integer
                          description: |-
                            ExtendedResources that each environment has, as whole numbers: {nvidia.com/gpu: 1}. The runtime gets what components leave. They
                            count in spec.quota.extendedResources of the Tenant. Default: none.
                          maxProperties: 8
                          type: object
                        minVolumeSize:
                          description: |-
                            MinVolumeSize is the smallest volume that the storage can make, such as 4Gi for Hyperdisk. A smaller home or entry of spec.volumes
                            gets this size, which counts in spec.size.storage. An environment keeps the one that it was created with. Default: none.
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
                          description: 'NodeSelector has the labels of the nodes that
                            pods run on. A chart may add further labels. Default:
                            any node.'
                          maxProperties: 16
                          type: object
                        overheadCPU:
                          anyOf:
                          - type: integer
                          - type: string
                          description: OverheadCPU counts in the quota for each pod.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                        overheadMemory:
                          anyOf:
                          - type: integer
                          - type: string
                          description: OverheadMemory counts in the quota for each
                            pod.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                        podAnnotations:
                          additionalProperties:
                            type: string
                          description: |-
                            PodAnnotations that the pods of the runtime, the services and the components have, such as karpenter.sh/do-not-disrupt: "true".
                            Default: none.
                          maxProperties: 16
                          type: object
                        runtimeClassName:
                          description: |-
                            RuntimeClassName names the RuntimeClass of every pod, such as gvisor. Its overhead counts in the environment's size. Default: the
                            node's own runtime.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                          type: string
                        runtimeResources:
                          additionalProperties:
                            format: int64
                            type: integer
                          description: RuntimeResources is the part of extendedResources
                            that the runtime's container has.
                          type: object
                        storageClassName:
                          description: |-
                            StorageClassName names the StorageClass of every volume. An environment keeps the one that it was created with. Default: what
                            charts name, or else the cluster's default.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                          type: string
                        tolerations:
                          description: 'Tolerations that every pod has. A pod that
                            asks for others is refused. Default: none.'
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
                            UserNamespace runs every pod with hostUsers: false, so that root in a container is not root on the node. Kubernetes has that from
                            1.33 on. Default false.
                          type: boolean
                      required:
                      - name
                      type: object
                    components:
                      description: Components to deploy beside the runtime.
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
                            description: ChartName is the chart's name as the claim
                              has it.
                            type: string
                          defaultMemory:
                            anyOf:
                            - type: integer
                            - type: string
                            description: 'DefaultMemory is the limit of those containers
                              of its Deployments and StatefulSets that set none. Absent:
                              the namespace''s.'
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          name:
                            description: Name of the component.
                            type: string
                          values:
                            description: Values is a digest of the claim's values
                              that were admitted. Other values have to be admitted
                              again.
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
                      description: Context to run on, or "platform". Empty for records,
                        which run nowhere.
                      type: string
                    docker:
                      description: Docker is whether the docker sidecar was granted.
                      type: boolean
                    givenBack:
                      description: GivenBack is whether CPU, memory and extended resources
                        are free for others. The environment stays stopped while they
                        are.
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
                      description: Reason for the context.
                      enum:
                      - Requested
                      - FirstWithRoom
                      - PlatformFallback
                      type: string
                    version:
                      description: Version of the runtime.
                      type: string
                    workspace:
                      description: 'Workspace that was granted. Absent: the runtime
                        is as its chart has it.'
                      properties:
                        digest:
                          description: 'Digest of the request. Empty: the claim has
                            neither runtime nor repository.'
                          type: string
                        nextShare:
                          description: NextShare replaces share at the next stop,
                            since growing at once would restart the runtime.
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
                          description: Services are the parts of the size that the
                            claim's services have.
                          items:
                            description: A GrantedService is a service's part of the
                              size.
                            properties:
                              asked:
                                description: Asked identifies the share and amounts
                                  that it asked for. While they and the size stay,
                                  it keeps its part if that fits.
                                type: string
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: CPU limit of its container.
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
                          description: 'Share of the size that the runtime has: its
                            container''s limits, and its home.'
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
                  description: Placement by name.
                  type: string
                request:
                  description: Request that the grant answers. A Placement that asks
                    for the same again is not decided again.
                  properties:
                    builder:
                      description: Builder asks for a builder. Admission takes its
                        image, size, class and idle period from the operator's settings.
                      type: boolean
                    class:
                      description: 'Class asked for by name. Empty: the tenant''s
                        default, if it has one.'
                      type: string
                    clusterOnly:
                      description: ClusterOnly names further settings of the claim
                        that a machine cannot honour. It is empty if no machine is
                        in question.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    components:
                      description: 'Components to deploy beside the runtime. In a
                        Ledger they are left out: the grant tells what was asked for.'
                      items:
                        description: A ComponentRequest is the part of a component's
                          spec that admission decides on.
                        properties:
                          chart:
                            description: Chart by name.
                            type: string
                          moreValues:
                            description: |-
                              MoreValues is whether Secrets or ConfigMaps hold further values. Admission does not read them, so what the chart needs
                              because of them is not counted.
                            type: boolean
                          name:
                            description: Name of the component.
                            type: string
                          values:
                            description: Values given in the claim. What the chart
                              needs may depend on them.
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
                      description: 'Context asked for by name. Empty: admission chooses.'
                      type: string
                    docker:
                      description: Docker asks for the docker sidecar.
                      type: boolean
                    dryRun:
                      description: DryRun decides without granting. The decision is
                        in status.atProvider.plan.
                      type: boolean
                    person:
                      description: 'Person against whose limit it counts. Absent:
                        nobody''s.'
                      type: string
                    planFor:
                      description: 'PlanFor names the environment of the same tenant
                        that a dry run decides for. Default: this one.'
                      type: string
                    schedule:
                      description: |-
                        Schedule of the claim. It is left out in a Ledger.
                        It is validated on the claim only: the rules would be too costly for each entry of a Ledger.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    size:
                      description: 'Size asked for. Absent: the tenant''s quota.perEnvironment.'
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
                      description: Stopped is whether the claim asks for that. It
                        counts in full, unless the tenant's policy is GiveBack.
                      type: boolean
                    type:
                      description: Type of the environment.
                      enum:
                      - runtime
                      - remote-agent
                      - local-agent
                      type: string
                    version:
                      description: 'Version of the runtime. Empty: the environment
                        is a record, which is counted but not deployed.'
                      type: string
                    workspace:
                      description: 'Workspace asked for. Absent: the claim has neither
                        runtime nor repository. It is left out in a Ledger.'
                      properties:
                        digest:
                          description: Digest of the claim's runtime and repository,
                            which are granted or refused as a whole.
                          type: string
                        feature:
                          description: 'Feature is the newest that the runtime chart
                            needs for this claim. Default: workspace.'
                          type: string
                        home:
                          anyOf:
                          - type: integer
                          - type: string
                          description: Home is the size that the claim asks for its
                            home.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                        image:
                          description: 'Image that the claim names. Empty: the default
                            image.'
                          type: string
                        services:
                          description: 'Services of the claim. Absent: it has neither
                            services nor volumes.'
                          properties:
                            alone:
                              description: Alone is whether the environment has no
                                runtime.
                              type: boolean
                            clones:
                              description: Clones is whether the claim has a repository.
                                Without a runtime, a small pod keeps the clone.
                              type: boolean
                            problem:
                              description: Problem says why the services cannot be
                                deployed as they are written.
                              type: string
                            runtimeLinked:
                              description: RuntimeLinked is whether the runtime's
                                pod has the container that keeps names and local ports.
                              type: boolean
                            services:
                              description: Services in the claim's order.
                              items:
                                description: A ServiceRequest is what admission needs
                                  to know of a service.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: 'CPU that it asks for. Absent: by
                                      its share.'
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  extendedResources:
                                    additionalProperties:
                                      format: int64
                                      type: integer
                                    description: ExtendedResources that it asks for.
                                    type: object
                                  image:
                                    description: Image that it runs. It is empty for
                                      the pod of a synced volume, which runs the platform's
                                      agent.
                                    type: string
                                  linked:
                                    description: Linked is whether its pod has the
                                      container that keeps names and local ports.
                                    type: boolean
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: 'Memory that it asks for. Absent:
                                      by its share.'
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  name:
                                    description: Name of the service.
                                    type: string
                                  share:
                                    description: Share is its weight.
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
                              description: VolumeSizes are the parts of storage, each
                                of which a class may raise.
                              items:
                                description: Bytes is an amount with a unit, such
                                  as 256Mi or 2Gi. It is text, since the rules that
                                  bound a quantity cost too much in a list.
                                maxLength: 12
                                pattern: ^[1-9][0-9]{0,5}([.][0-9]{1,3})?[MGT]i?$
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                          required:
                          - storage
                          type: object
                        sized:
                          description: Sized is whether the runtime gets what components
                            and docker leave of the size, instead of the chart's limits.
                          type: boolean
                      required:
                      - digest
                      type: object
                  required:
                  - type
                  type: object
                reserved:
                  description: |-
                    Reserved counts in the tenant's total instead of the grant's caps, from when they are lowered until the cluster
                    reports that what is in use fits them. Absent: the caps count.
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
