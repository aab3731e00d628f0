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
          A Ledger records a tenant's grants, with one entry for each Placement. It has the tenant's name. Admission writes the Ledger first, with
          the resourceVersion that it read, so that one of two concurrent writers gets a conflict and decides again.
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
                      description: Caps are the granted size. Absent for records.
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
                            ExtendedResources that each environment gets, as whole numbers, such as {nvidia.com/gpu: 1}. The runtime gets the amount that
                            components do not use. They count toward spec.quota.extendedResources of the Tenant. Default: none.
                          maxProperties: 8
                          type: object
                        minVolumeSize:
                          description: |-
                            MinVolumeSize is the smallest volume that the storage can provision, such as 4Gi for Hyperdisk. A smaller home or entry of
                            spec.volumes gets this size, which counts toward spec.size.storage. An environment keeps the value that it was created with. Default:
                            none.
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
                            PodAnnotations are added to the pods of the runtime, the services and the components, such as karpenter.sh/do-not-disrupt: "true".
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
                                description: |-
                                  Asked identifies the share and the amounts that the service requested. While they and the size are unchanged, the service keeps its
                                  part, provided that it fits.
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
                        ClusterOnly names other settings of the claim that a machine does not support. It is empty if the environment cannot be placed on a
                        machine anyway.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    components:
                      description: Components to deploy alongside the runtime. They
                        are omitted in a Ledger, where the grant shows what was requested.
                      items:
                        description: A ComponentRequest is the part of a component's
                          spec that admission decides on.
                        properties:
                          chart:
                            description: Chart by name.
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
                      description: Context is the name of the requested context. If
                        it is empty, admission chooses one.
                      type: string
                    docker:
                      description: Docker requests the docker sidecar.
                      type: boolean
                    dryRun:
                      description: DryRun decides without granting. The decision is
                        in status.atProvider.plan.
                      type: boolean
                    person:
                      description: 'Person is the user against whose limit the environment
                        counts. Absent: none.'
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
                        Stopped is true if the claim requests a stop. A stopped environment counts in full against the quota, unless the tenant's policy is
                        GiveBack.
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
                      description: Workspace is the requested workspace. Absent if
                        the claim has neither runtime nor repository. It is omitted
                        in a Ledger.
                      properties:
                        digest:
                          description: Digest of the claim's runtime and repository,
                            which are granted or refused as a whole.
                          type: string
                        feature:
                          description: 'Feature is the newest runtime chart feature
                            that this claim requires. Default: workspace.'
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
                          description: 'Image that the claim names. Empty: the default
                            image.'
                          type: string
                        services:
                          description: 'Services of the claim. Absent: it has neither
                            services nor volumes.'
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
                                      it is absent, the share determines the amount.
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  extendedResources:
                                    additionalProperties:
                                      format: int64
                                      type: integer
                                    description: ExtendedResources that the service
                                      requests.
                                    type: object
                                  image:
                                    description: Image that the service runs. It is
                                      empty for the pod of a synced volume, which
                                      runs the platform's agent.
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
                                      If it is absent, the share determines the amount.
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  name:
                                    description: Name of the service.
                                    type: string
                                  share:
                                    description: Share is the service's weight when
                                      the size is divided.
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
                              description: VolumeSizes are the individual sizes that
                                add up to storage. A class may raise each of them.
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
                          description: Sized is true if the runtime gets the part
                            of the size that components and docker do not use, instead
                            of the chart's limits.
                          type: boolean
                      required:
                      - digest
                      type: object
                  required:
                  - type
                  type: object
                reserved:
                  description: |-
                    Reserved is counted in the tenant's total instead of the grant's caps after the caps are lowered, until the cluster reports that the
                    usage fits the new caps. If it is absent, the caps are counted.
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
