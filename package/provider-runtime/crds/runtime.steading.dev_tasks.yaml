---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: tasks.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    categories:
    - crossplane
    - managed
    - steading
    - runtime
    kind: Task
    listKind: TaskList
    plural: tasks
    singular: task
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: READY
      type: string
    - jsonPath: .status.conditions[?(@.type=='Synced')].status
      name: SYNCED
      type: string
    - jsonPath: .spec.forProvider.purpose
      name: FOR
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A Task is an operation on an environment's data. provider-backup creates it, and provider-runtime carries it out on the environment's
          cluster. It has the name of the environment's Boundary, so an environment has at most one Task at a time.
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
            description: TaskSpec is the desired state of the Task.
            properties:
              forProvider:
                description: ForProvider is the desired state.
                properties:
                  beside:
                    description: |-
                      Beside lists steps that run concurrently with spec.forProvider.step. They start before the hold, and are instructed to wait until the
                      hold is in effect.
                    items:
                      description: A Step is one run of the mover, the process that
                        copies data, in a pod.
                      properties:
                        id:
                          description: |-
                            ID identifies the step. The instructions for the process that copies data, called the order, are in a Secret in steading-system that
                            is named after the ID.
                          pattern: ^[0-9a-f]{12}$
                          type: string
                        limit:
                          description: Limit is the maximum duration of a step that
                            begins before the hold. If it is absent, the limit of
                            the hold applies.
                          type: string
                        revision:
                          description: |-
                            Revision is the number of times that the order was replaced with one that has newly signed URLs. The running pod receives the latest
                            order.
                          format: int32
                          type: integer
                        store:
                          description: Store is the volume or database that the step's
                            pod gets access to. Absent if it needs none.
                          properties:
                            component:
                              description: Component that contains the store, or devops
                                for the runtime.
                              type: string
                            kind:
                              description: Kind is the name of the store's recipe,
                                or "command".
                              type: string
                            name:
                              description: Name within the component.
                              type: string
                          required:
                          - component
                          - kind
                          - name
                          type: object
                      required:
                      - id
                      type: object
                    maxItems: 10
                    type: array
                    x-kubernetes-list-type: atomic
                  claim:
                    description: Claim references the Environment.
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
                    description: Context whose cluster the environment is on, or "platform".
                    type: string
                  declared:
                    additionalProperties:
                      items:
                        description: 'A Store specifies how to back up a component''s
                          data: with a recipe, or with a pair of commands in the component''s
                          image.'
                        properties:
                          check:
                            description: 'Check is a command that fails unless the
                              restored store works. Default: none.'
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 32
                            type: array
                            x-kubernetes-list-type: atomic
                          container:
                            description: 'Container names the container whose image,
                              variables and user the commands run with. Default: the
                              first container of the pod.'
                            maxLength: 253
                            type: string
                          down:
                            description: 'Down runs the commands on the workload''s
                              volumes while the workload is scaled to zero. Default
                              false: the workload keeps running.'
                            type: boolean
                          dump:
                            description: Dump is a command that writes the data to
                              its standard output.
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 32
                            type: array
                            x-kubernetes-list-type: atomic
                          name:
                            description: Name of the store within the component.
                            maxLength: 253
                            minLength: 1
                            type: string
                          options:
                            additionalProperties:
                              type: string
                            description: 'Options of the recipe. Default: none.'
                            maxProperties: 16
                            type: object
                          recipe:
                            description: 'Recipe names a built-in backup method, such
                              as postgres or mariadb. Default: none, and the fields
                              dump and restore are required.'
                            maxLength: 253
                            type: string
                          restore:
                            description: Restore is a command that replaces the data
                              with its standard input.
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 32
                            type: array
                            x-kubernetes-list-type: atomic
                          service:
                            description: |-
                              Service names the Kubernetes Service through which the commands reach the workload. Default: a Service that selects the workload's
                              pods.
                            maxLength: 253
                            type: string
                          volumes:
                            description: |-
                              Volumes names the pod's volumes whose data this store covers, so that they are not copied separately. Default: all of the pod's
                              volumes.
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 32
                            type: array
                            x-kubernetes-list-type: atomic
                          workload:
                            description: |-
                              Workload names the Deployment or StatefulSet that holds the data. The placeholder {release} is replaced with the name of the Helm
                              release. Default: the component's only workload.
                            maxLength: 253
                            type: string
                        required:
                        - name
                        type: object
                      type: array
                    description: |-
                      Declared maps each component to the stores that the Environment declares for it. They replace the stores that the component's chart
                      declares.
                    type: object
                  declaredHooks:
                    additionalProperties:
                      description: ComponentHooks are hooks, and the container of
                        a chart in which they run.
                      properties:
                        afterBackup:
                          description: |-
                            AfterBackup runs after the pause, even if the backup or another hook failed. It also runs after a restore or clone, because the
                            restored data may be in maintenance mode. It must be safe to repeat, and to run without beforeBackup. Default: none.
                          items:
                            maxLength: 4096
                            type: string
                          maxItems: 32
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        afterRestore:
                          description: |-
                            AfterRestore runs once after a restore or clone, before the URLs become available. Variables such as STEADING_OLD_URL and
                            STEADING_NEW_URL describe the source and the target environment. If the command fails, the restore fails, and a cloned environment
                            does not start. Default: none.
                          items:
                            maxLength: 4096
                            type: string
                          maxItems: 32
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        beforeBackup:
                          description: 'BeforeBackup runs before a backup pauses the
                            environment, such as a command that turns a maintenance
                            mode on. Default: none.'
                          items:
                            maxLength: 4096
                            type: string
                          maxItems: 32
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        container:
                          description: 'Container names the container of the workload''s
                            pod in which the hooks run. Default: the first container.'
                          maxLength: 253
                          type: string
                        needs:
                          description: |-
                            Needs names additional components and services that must be running when the hooks run after a restore. The database servers of
                            stores and the services in dependsOn always run, and need not be listed. A name that the Environment does not define is rejected.
                            Default: none.
                          items:
                            maxLength: 63
                            type: string
                          maxItems: 16
                          type: array
                          x-kubernetes-list-type: atomic
                        timeoutSeconds:
                          description: TimeoutSeconds is how long each command may
                            take. After a timeout, it is killed, and the hook fails.
                            Default 300.
                          format: int32
                          maximum: 21600
                          minimum: 1
                          type: integer
                        workload:
                          description: |-
                            Workload names the Deployment or StatefulSet in which the hooks run. The placeholder {release} is replaced with the name of the Helm
                            release. Default: the component's only workload.
                          maxLength: 253
                          type: string
                      type: object
                      x-kubernetes-validations:
                      - message: beforeBackup needs an afterBackup that undoes it;
                          write ["true"] if there is nothing to undo
                        rule: '!has(self.beforeBackup) || has(self.afterBackup)'
                    description: DeclaredHooks are the claim's hooks, by the name
                      of their component or container.
                    type: object
                  earlierStores:
                    description: EarlierStores are the S3 servers of the tenant's
                      earlier backup destinations. The steps of a restore may also
                      connect to them.
                    items:
                      description: A StoreAddress is where steps may reach an S3 server
                        from an isolated environment.
                      properties:
                        host:
                          description: Host is the hostname or IP address of the server.
                          type: string
                        networks:
                          description: 'Networks are the CIDRs of the S3 server. Default:
                            all IP addresses.'
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        port:
                          description: Port of the server.
                          format: int32
                          type: integer
                      required:
                      - port
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  expected:
                    description: |-
                      Expected are the stores (volumes and databases) in the backup bundle to restore. If a StatefulSet would create the
                      PersistentVolumeClaim of one of these volumes, that PersistentVolumeClaim is created in advance.
                    items:
                      description: A StoreReference names a store (a volume or a database)
                        within an environment.
                      properties:
                        component:
                          description: Component that contains the store, or devops
                            for the runtime.
                          type: string
                        kind:
                          description: Kind is the name of the store's recipe, or
                            "command".
                          type: string
                        name:
                          description: Name within the component.
                          type: string
                      required:
                      - component
                      - kind
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  hold:
                    description: Hold pauses the environment until the Task ends.
                    properties:
                      closed:
                        description: Closed is true if the environment's URLs respond
                          with 503 during the hold, as a restore requires.
                        type: boolean
                      freeze:
                        description: 'Freeze suspends the processes of the runtime
                          and the services in place. Default: they are scaled to zero.'
                        enum:
                        - All
                        - Possible
                        type: string
                      limit:
                        description: Limit is the maximum duration of the hold. After
                          that, the Task is terminated even if a step is running.
                        type: string
                      scope:
                        description: 'Scope limits the workloads that may be scaled
                          to zero. Default: all workloads.'
                        properties:
                          stoppable:
                            description: Stoppable lists the workloads, as kind/name,
                              that may be scaled to zero. The other workloads are
                              at most frozen.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      spare:
                        description: |-
                          Spare names the services that are never scaled to zero, because they may lose the data in their memory. They keep running if they are
                          not frozen.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      stop:
                        description: Stop names the services that are scaled to zero
                          instead of frozen, because they write their data to disk
                          when they shut down.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      up:
                        description: Up lists the workloads that must run during the
                          hold, as kind/name.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - limit
                    type: object
                  holder:
                    description: Holder is the UID of the export or restore that the
                      Task works for.
                    type: string
                  hooks:
                    description: |-
                      Hooks to run, in this order. Hooks that precede a backup run when the hold (the pause of the environment) begins. The other hooks run
                      during the hold. If any hook has become due, the Task automatically runs afterBackup when the hold ends.
                    items:
                      description: A HookCall requests one run of a hook.
                      properties:
                        event:
                          description: Event for which the hook runs.
                          enum:
                          - beforeBackup
                          - afterBackup
                          - afterRestore
                          type: string
                        of:
                          description: Of is the name of the component or the service,
                            or devops for the runtime.
                          type: string
                        variables:
                          description: Variables that the command gets, as NAME=value.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - event
                      - of
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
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
                  overwrites:
                    description: |-
                      Overwrites describes the data that a restore into an existing environment has begun to replace. It is recorded on the home's
                      PersistentVolumeClaim before any data changes, and is removed when restoredFrom is set.
                    properties:
                      export:
                        description: Export names the backup that was being restored.
                        type: string
                      id:
                        description: ID identifies one attempt of the restore. A user
                          accepts the data by setting the annotation steading.dev/accept-restore
                          to this value.
                        type: string
                      refresh:
                        description: |-
                          Refresh is set if the stores may contain another environment's data that the afterRestore hooks have not processed. The environment
                          then stays stopped and is not backed up, and the data cannot be accepted.
                        properties:
                          hooks:
                            description: Hooks names the components and containers
                              that had an afterRestore hook. Another refresh is rejected
                              if one of them was removed.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                          source:
                            description: Source names the environment whose data was
                              being restored.
                            type: string
                        required:
                        - source
                        type: object
                      safetyExport:
                        description: |-
                          SafetyExport names the backup with the data from before the restore. After several unfinished restores, it is the safety copy of the
                          first one. Absent if the safety copy was skipped.
                        type: string
                      stores:
                        description: Stores are the volumes and databases that the
                          restore may have changed.
                        items:
                          description: A StoreReference names a store (a volume or
                            a database) within an environment.
                          properties:
                            component:
                              description: Component that contains the store, or devops
                                for the runtime.
                              type: string
                            kind:
                              description: Kind is the name of the store's recipe,
                                or "command".
                              type: string
                            name:
                              description: Name within the component.
                              type: string
                          required:
                          - component
                          - kind
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - export
                    - id
                    - stores
                    type: object
                  prepared:
                    description: Prepared is true once the steps that precede any
                      pause have succeeded. Those steps copy no data.
                    type: boolean
                  purpose:
                    description: Purpose is the kind and name of the export or restore
                      that the Task works for, separated by a space, such as "TenantExport
                      nightly".
                    type: string
                  renewedUntil:
                    description: RenewedUntil is when the Task expires, unless the
                      export or restore that it works for renews it. A running step
                      may finish first.
                    format: date-time
                    type: string
                  restoreSecrets:
                    description: |-
                      RestoreSecrets restores the Secrets that Helm charts generated. They are read from a Secret in steading-system that is named after
                      the Task.
                    type: boolean
                  restoredFrom:
                    description: RestoredFrom names a backup bundle to record on the
                      home's PersistentVolumeClaim, as the source of its data.
                    type: string
                  retained:
                    description: Retained lists the retained volumes to create, so
                      that a recreated environment gets their data too.
                    items:
                      description: A RetainedVolume describes a PersistentVolumeClaim
                        that no chart may declare any longer, so that a restore can
                        create it again.
                      properties:
                        accessModes:
                          description: AccessModes of the PersistentVolumeClaim.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        component:
                          description: Component that the volume belonged to. Absent
                            for an entry of spec.volumes.
                          type: string
                        name:
                          description: Name of the PersistentVolumeClaim.
                          type: string
                        size:
                          anyOf:
                          - type: integer
                          - type: string
                          description: Size that the PersistentVolumeClaim requests.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                        unused:
                          description: Unused is true if the component is still installed.
                          type: boolean
                        volume:
                          description: Volume is the name that the entry of spec.volumes
                            had. Absent for a component's volume.
                          type: string
                      required:
                      - name
                      - size
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  step:
                    description: Step to run. It starts once the hold (the pause of
                      the environment) is in effect.
                    properties:
                      id:
                        description: |-
                          ID identifies the step. The instructions for the process that copies data, called the order, are in a Secret in steading-system that
                          is named after the ID.
                        pattern: ^[0-9a-f]{12}$
                        type: string
                      limit:
                        description: Limit is the maximum duration of a step that
                          begins before the hold. If it is absent, the limit of the
                          hold applies.
                        type: string
                      revision:
                        description: |-
                          Revision is the number of times that the order was replaced with one that has newly signed URLs. The running pod receives the latest
                          order.
                        format: int32
                        type: integer
                      store:
                        description: Store is the volume or database that the step's
                          pod gets access to. Absent if it needs none.
                        properties:
                          component:
                            description: Component that contains the store, or devops
                              for the runtime.
                            type: string
                          kind:
                            description: Kind is the name of the store's recipe, or
                              "command".
                            type: string
                          name:
                            description: Name within the component.
                            type: string
                        required:
                        - component
                        - kind
                        - name
                        type: object
                    required:
                    - id
                    type: object
                  storeHost:
                    description: StoreHost is the hostname or IP address of the S3
                      server, which steps may reach from an environment with an allowlist
                      of hosts.
                    type: string
                  storeNetworks:
                    description: 'StoreNetworks are the CIDRs in which steps may connect
                      to storePort. Default: all IP addresses.'
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  storePort:
                    description: StorePort is the TCP port of the S3 server, which
                      steps may reach from an isolated environment.
                    format: int32
                    type: integer
                  unitImage:
                    description: 'UnitImage is the image with the binary that steps
                      run. Default: the image that is published with the runtime chart.'
                    type: string
                required:
                - claim
                - context
                - holder
                - identity
                - purpose
                - renewedUntil
                - storePort
                type: object
              managementPolicies:
                default:
                - '*'
                description: |-
                  THIS IS A BETA FIELD. It is on by default but can be opted out
                  through a Crossplane feature flag.
                  ManagementPolicies specify the array of actions Crossplane is allowed to
                  take on the managed and external resources.
                  See the design doc for more information: https://github.com/crossplane/crossplane/blob/499895a25d1a1a0ba1604944ef98ac7a1a71f197/design/design-doc-observe-only-resources.md?plain=1#L223
                  and this one: https://github.com/crossplane/crossplane/blob/444267e84783136daa93568b364a5f01228cacbe/design/one-pager-ignore-changes.md
                items:
                  description: |-
                    A ManagementAction represents an action that the Crossplane controllers
                    can take on an external resource.
                  enum:
                  - Observe
                  - Create
                  - Update
                  - Delete
                  - LateInitialize
                  - '*'
                  type: string
                type: array
              providerConfigRef:
                default:
                  kind: ClusterProviderConfig
                  name: default
                description: |-
                  ProviderConfigReference specifies how the provider that will be used to
                  create, observe, update, and delete this managed resource should be
                  configured.
                properties:
                  kind:
                    description: Kind of the referenced object.
                    type: string
                  name:
                    description: Name of the referenced object.
                    type: string
                required:
                - kind
                - name
                type: object
              writeConnectionSecretToRef:
                description: |-
                  WriteConnectionSecretToReference specifies the namespace and name of a
                  Secret to which any connection details for this managed resource should
                  be written. Connection details frequently include the endpoint, username,
                  and password required to connect to the managed resource.
                properties:
                  name:
                    description: Name of the secret.
                    type: string
                required:
                - name
                type: object
            required:
            - forProvider
            type: object
          status:
            description: TaskStatus is the observed state of the Task.
            properties:
              atProvider:
                description: AtProvider is the observed state.
                properties:
                  beside:
                    description: Beside lists the concurrent steps that are running
                      or have finished.
                    properties:
                      steps:
                        description: Steps that may have a pod.
                        items:
                          description: StepObservation is the progress of a step.
                          properties:
                            exited:
                              description: Exited is true once the mover, the process
                                that copies data, has exited.
                              type: boolean
                            id:
                              description: ID of the step.
                              type: string
                            report:
                              description: Report is the last line of the mover's
                                output.
                              type: string
                            revision:
                              description: Revision of the step's instructions (the
                                order) that the step's pod has received.
                              format: int32
                              type: integer
                            silent:
                              description: Silent is true while the mover runs and
                                its output cannot be read.
                              type: boolean
                          required:
                          - id
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  closed:
                    description: Closed is true once a restore with an afterRestore
                      hook has confirmed that no route leads to the environment's
                      pods.
                    type: boolean
                  ended:
                    description: Ended explains why the Task was aborted. It then
                      runs nothing more.
                    properties:
                      at:
                        description: At is when the Task was aborted.
                        format: date-time
                        type: string
                      message:
                        description: Message is a human-readable explanation.
                        type: string
                      reason:
                        description: Reason is a machine-readable, one-word cause.
                        type: string
                    required:
                    - at
                    - message
                    - reason
                    type: object
                  freeze:
                    description: Freeze of the runtime, if the hold requested one.
                    properties:
                      milliseconds:
                        description: Milliseconds is how long the processes were frozen.
                        format: int64
                        type: integer
                      pod:
                        description: Pod whose processes may be frozen. Absent once
                          they are thawed.
                        type: string
                      refused:
                        description: Refused explains why the pod is not frozen. Its
                          workload is scaled to zero instead, unless it is spared.
                        type: string
                      renewedAt:
                        description: RenewedAt is when the timer that thaws the frozen
                          processes was last set.
                        format: date-time
                        type: string
                      running:
                        description: Running names a process that continues to run,
                          as the freeze mode Possible allows.
                        type: string
                      service:
                        description: Service is the name of the service. Absent for
                          the runtime.
                        type: string
                      spared:
                        description: Spared is true if the hold does not scale the
                          workload to zero, so that its processes keep running if
                          they cannot be frozen.
                        type: boolean
                    type: object
                  hooks:
                    description: Hooks that were due so far.
                    items:
                      description: HookObservation is the progress of a hook. Each
                        state is recorded before its work begins.
                      properties:
                        event:
                          description: Event for which the hook runs.
                          enum:
                          - beforeBackup
                          - afterBackup
                          - afterRestore
                          type: string
                        message:
                          description: Message explains why the last attempt failed.
                          type: string
                        of:
                          description: Of is the name of the component or the service,
                            or devops for the runtime.
                          type: string
                        pod:
                          description: Pod of the last attempt.
                          type: string
                        podUID:
                          description: PodUID is the UID of the pod of the last attempt.
                            It distinguishes that pod from a later pod of the same
                            name.
                          type: string
                        since:
                          description: Since is when the hook was first due.
                          format: date-time
                          type: string
                        state:
                          description: |-
                            State is Waiting (for a pod or a retry), Running, Stopping (a command that may still be running is being killed),
                            Succeeded or Failed.
                          enum:
                          - Waiting
                          - Running
                          - Stopping
                          - Succeeded
                          - Failed
                          type: string
                        tries:
                          description: Tries counts the starts of the command.
                          format: int32
                          type: integer
                      required:
                      - event
                      - of
                      - since
                      - state
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  inventory:
                    description: Inventory of the environment, taken once.
                    properties:
                      homeCreated:
                        description: HomeCreated is when the home's volume was claimed.
                        format: date-time
                        type: string
                      hooks:
                        description: Hooks that the claim declares, by name.
                        items:
                          description: FoundHooks are the hooks of one component or
                            container, and where they run.
                          properties:
                            needs:
                              description: Needs lists the workloads that the hook
                                declaration depends on, as kind/name.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            of:
                              description: Of is the name of the component or the
                                service, or devops for the runtime.
                              type: string
                            problem:
                              description: Problem explains why the hooks cannot run.
                              type: string
                            workload:
                              description: Workload identifies the workload, as kind/name,
                                whose pod runs the hooks. Absent if the field problem
                                is set.
                              type: string
                          required:
                          - of
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      imageVolumes:
                        description: ImageVolumes lists the VOLUMEs of the services'
                          images that are stored on the home volume.
                        items:
                          description: An ImageVolume is a directory that a service's
                            image declares as a VOLUME.
                          properties:
                            path:
                              description: Path of the directory in the service's
                                container.
                              type: string
                            service:
                              description: Service is the name of the service.
                              type: string
                            workload:
                              description: Workload of the service, as kind/name.
                              type: string
                          required:
                          - path
                          - service
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      notIncluded:
                        description: NotIncluded lists the data that cannot be copied.
                        items:
                          description: An Omission is something that an export or
                            a restore leaves out.
                          properties:
                            dataMissing:
                              description: |-
                                DataMissing is true if the backup has no data of the omitted store. For the reason ServerBroken, it is false if the backup contains
                                the server's volumes in place of its dump.
                              type: boolean
                            message:
                              description: Message is a human-readable explanation.
                              type: string
                            name:
                              description: Name of the omitted item.
                              type: string
                            reason:
                              description: Reason is a machine-readable, one-word
                                cause.
                              type: string
                            receiver:
                              description: Receiver is the service or component that
                                should have received the data from a restore.
                              type: string
                          required:
                          - message
                          - name
                          - reason
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      power:
                        description: Power is the environment's power state when the
                          inventory was taken.
                        enum:
                        - Running
                        - Stopped
                        type: string
                      running:
                        description: Running contains the parameters that each Release
                          last worked with, or else its current parameters, as JSON.
                        items:
                          description: |-
                            A ReleaseSnapshot is a copy of a Release's parameters, as JSON. It is a string, so that the API server and Crossplane do not process its
                            fields at each write.
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      secrets:
                        description: Secrets is the number of the components' Secrets.
                          They are copied into one Secret in steading-system that
                          is named after the Task.
                        format: int32
                        type: integer
                      stores:
                        description: Stores that can be copied.
                        items:
                          description: A FoundStore is a volume, or a store that a
                            component declares.
                          properties:
                            boundToNamespace:
                              description: |-
                                BoundToNamespace is true for the volume of a server that finds its data only under its fully qualified hostname, which contains the
                                namespace.
                              type: boolean
                            broken:
                              description: Broken explains why the store's server
                                is not running although it should be.
                              type: string
                            capacity:
                              description: Capacity of the store's volumes in bytes.
                              format: int64
                              type: integer
                            chart:
                              description: Chart of the component.
                              type: string
                            chartVersion:
                              description: ChartVersion that is deployed.
                              type: string
                            component:
                              description: Component that contains the store, or devops
                                for the runtime.
                              type: string
                            covered:
                              description: Covered is true for a volume whose data
                                is backed up through a declared store. Only a cold
                                copy includes the volume.
                              type: boolean
                            coveredBy:
                              description: |-
                                CoveredBy is the workload, as kind/name, of the declared store whose data is on the volume. If the volume also has other files,
                                covered is false.
                              type: string
                            declaration:
                              description: Declaration of the store.
                              properties:
                                check:
                                  description: 'Check is a command that fails unless
                                    the restored store works. Default: none.'
                                  items:
                                    maxLength: 4096
                                    type: string
                                  maxItems: 32
                                  type: array
                                  x-kubernetes-list-type: atomic
                                container:
                                  description: 'Container names the container whose
                                    image, variables and user the commands run with.
                                    Default: the first container of the pod.'
                                  maxLength: 253
                                  type: string
                                down:
                                  description: 'Down runs the commands on the workload''s
                                    volumes while the workload is scaled to zero.
                                    Default false: the workload keeps running.'
                                  type: boolean
                                dump:
                                  description: Dump is a command that writes the data
                                    to its standard output.
                                  items:
                                    maxLength: 4096
                                    type: string
                                  maxItems: 32
                                  type: array
                                  x-kubernetes-list-type: atomic
                                name:
                                  description: Name of the store within the component.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                options:
                                  additionalProperties:
                                    type: string
                                  description: 'Options of the recipe. Default: none.'
                                  maxProperties: 16
                                  type: object
                                recipe:
                                  description: 'Recipe names a built-in backup method,
                                    such as postgres or mariadb. Default: none, and
                                    the fields dump and restore are required.'
                                  maxLength: 253
                                  type: string
                                restore:
                                  description: Restore is a command that replaces
                                    the data with its standard input.
                                  items:
                                    maxLength: 4096
                                    type: string
                                  maxItems: 32
                                  type: array
                                  x-kubernetes-list-type: atomic
                                service:
                                  description: |-
                                    Service names the Kubernetes Service through which the commands reach the workload. Default: a Service that selects the workload's
                                    pods.
                                  maxLength: 253
                                  type: string
                                volumes:
                                  description: |-
                                    Volumes names the pod's volumes whose data this store covers, so that they are not copied separately. Default: all of the pod's
                                    volumes.
                                  items:
                                    maxLength: 4096
                                    type: string
                                  maxItems: 32
                                  type: array
                                  x-kubernetes-list-type: atomic
                                workload:
                                  description: |-
                                    Workload names the Deployment or StatefulSet that holds the data. The placeholder {release} is replaced with the name of the Helm
                                    release. Default: the component's only workload.
                                  maxLength: 253
                                  type: string
                              required:
                              - name
                              type: object
                            host:
                              description: Host is the Service of a store whose workload
                                has to be running. If it is absent, the store is read
                                from its volumes.
                              type: string
                            image:
                              description: Image of the container whose settings the
                                commands run with.
                              type: string
                            kind:
                              description: Kind is the name of the store's recipe,
                                or "command".
                              type: string
                            name:
                              description: Name within the component.
                              type: string
                            replicas:
                              description: Replicas are the hosts of the workload's
                                pods, if it has several and only one of them may take
                                writes.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            retained:
                              description: Retained describes the PersistentVolumeClaim,
                                if it is labeled for retention and no workload mounts
                                it.
                              properties:
                                accessModes:
                                  description: AccessModes of the PersistentVolumeClaim.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                component:
                                  description: Component that the volume belonged
                                    to. Absent for an entry of spec.volumes.
                                  type: string
                                name:
                                  description: Name of the PersistentVolumeClaim.
                                  type: string
                                size:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: Size that the PersistentVolumeClaim
                                    requests.
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                  x-kubernetes-int-or-string: true
                                unused:
                                  description: Unused is true if the component is
                                    still installed.
                                  type: boolean
                                volume:
                                  description: Volume is the name that the entry of
                                    spec.volumes had. Absent for a component's volume.
                                  type: string
                              required:
                              - name
                              - size
                              type: object
                            shared:
                              description: Shared is true for a volume that a second
                                pod can read while its workload runs.
                              type: boolean
                            singlePod:
                              description: SinglePod is true for a volume with the
                                access mode ReadWriteOncePod, which a second pod cannot
                                mount.
                              type: boolean
                            users:
                              description: Users are the workloads that mount the
                                volume, as kind/name.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            volumeClaim:
                              description: VolumeClaim is the name of the PersistentVolumeClaim,
                                if the store is a volume.
                              type: string
                            workload:
                              description: Workload is the workload, as kind/name,
                                whose container settings the commands run with. Absent
                                for a volume.
                              type: string
                          required:
                          - component
                          - declaration
                          - kind
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      unfinishedRestore:
                        description: UnfinishedRestore is set if an earlier restore
                          has left the data partially restored.
                        properties:
                          export:
                            description: Export names the backup that was being restored.
                            type: string
                          id:
                            description: ID identifies one attempt of the restore.
                              A user accepts the data by setting the annotation steading.dev/accept-restore
                              to this value.
                            type: string
                          refresh:
                            description: |-
                              Refresh is set if the stores may contain another environment's data that the afterRestore hooks have not processed. The environment
                              then stays stopped and is not backed up, and the data cannot be accepted.
                            properties:
                              hooks:
                                description: Hooks names the components and containers
                                  that had an afterRestore hook. Another refresh is
                                  rejected if one of them was removed.
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                              source:
                                description: Source names the environment whose data
                                  was being restored.
                                type: string
                            required:
                            - source
                            type: object
                          safetyExport:
                            description: |-
                              SafetyExport names the backup with the data from before the restore. After several unfinished restores, it is the safety copy of the
                              first one. Absent if the safety copy was skipped.
                            type: string
                          stores:
                            description: Stores are the volumes and databases that
                              the restore may have changed.
                            items:
                              description: A StoreReference names a store (a volume
                                or a database) within an environment.
                              properties:
                                component:
                                  description: Component that contains the store,
                                    or devops for the runtime.
                                  type: string
                                kind:
                                  description: Kind is the name of the store's recipe,
                                    or "command".
                                  type: string
                                name:
                                  description: Name within the component.
                                  type: string
                              required:
                              - component
                              - kind
                              - name
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - export
                        - id
                        - stores
                        type: object
                      url:
                        description: URL of the first exposed service.
                        type: string
                      workloads:
                        description: Workloads are the environment's Deployments and
                          StatefulSets.
                        items:
                          description: A FoundWorkload is a Deployment or a StatefulSet
                            of the environment.
                          properties:
                            component:
                              description: Component that contains the workload, or
                                devops for the runtime and the services.
                              type: string
                            needs:
                              description: Needs lists the workloads, as kind/name,
                                that the workload depends on.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            ref:
                              description: Ref identifies the workload as kind/name.
                              type: string
                            role:
                              description: Role is absent for a workload that is not
                                known to be a data store.
                              enum:
                              - Server
                              - InMemory
                              - Restartable
                              type: string
                          required:
                          - component
                          - ref
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  overwrites:
                    description: Overwrites is the value of spec.forProvider.overwrites
                      that was last recorded on the home's PersistentVolumeClaim.
                    properties:
                      export:
                        description: Export names the backup that was being restored.
                        type: string
                      id:
                        description: ID identifies one attempt of the restore. A user
                          accepts the data by setting the annotation steading.dev/accept-restore
                          to this value.
                        type: string
                      refresh:
                        description: |-
                          Refresh is set if the stores may contain another environment's data that the afterRestore hooks have not processed. The environment
                          then stays stopped and is not backed up, and the data cannot be accepted.
                        properties:
                          hooks:
                            description: Hooks names the components and containers
                              that had an afterRestore hook. Another refresh is rejected
                              if one of them was removed.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                          source:
                            description: Source names the environment whose data was
                              being restored.
                            type: string
                        required:
                        - source
                        type: object
                      safetyExport:
                        description: |-
                          SafetyExport names the backup with the data from before the restore. After several unfinished restores, it is the safety copy of the
                          first one. Absent if the safety copy was skipped.
                        type: string
                      stores:
                        description: Stores are the volumes and databases that the
                          restore may have changed.
                        items:
                          description: A StoreReference names a store (a volume or
                            a database) within an environment.
                          properties:
                            component:
                              description: Component that contains the store, or devops
                                for the runtime.
                              type: string
                            kind:
                              description: Kind is the name of the store's recipe,
                                or "command".
                              type: string
                            name:
                              description: Name within the component.
                              type: string
                          required:
                          - component
                          - kind
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - export
                    - id
                    - stores
                    type: object
                  pausedAt:
                    description: PausedAt is when the hold began. It is cleared once
                      the workloads have resumed.
                    format: date-time
                    type: string
                  precedence:
                    description: Precedence is the state that orders the Task and
                      the environment's deployments.
                    properties:
                      revisions:
                        description: Revisions lists the Helm revisions that the inventory
                          describes. It is cleared once all Releases are paused at
                          these revisions.
                        type: string
                      unready:
                        description: Unready lists the workloads, as kind/name, that
                          were not ready when a backup's hold began. The hold ends
                          without waiting for them.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      waitingSince:
                        description: WaitingSince is when the Task first waited for
                          a one-off service to finish.
                        format: date-time
                        type: string
                      yielded:
                        description: Yielded is true if deployments may continue although
                          the Task's last hooks or its cleanup have not finished.
                        type: boolean
                    type: object
                  restoredFrom:
                    description: RestoredFrom is the backup bundle that is recorded
                      on the home's PersistentVolumeClaim.
                    type: string
                  secretsRestored:
                    description: SecretsRestored is true once the Secrets that charts
                      generated are restored.
                    type: boolean
                  serviceFreezes:
                    description: ServiceFreezes are the freezes of the services that
                      could write data.
                    items:
                      description: FreezeObservation records the freeze of the runtime's
                        or one service's processes. It is written before the freeze
                        begins.
                      properties:
                        milliseconds:
                          description: Milliseconds is how long the processes were
                            frozen.
                          format: int64
                          type: integer
                        pod:
                          description: Pod whose processes may be frozen. Absent once
                            they are thawed.
                          type: string
                        refused:
                          description: Refused explains why the pod is not frozen.
                            Its workload is scaled to zero instead, unless it is spared.
                          type: string
                        renewedAt:
                          description: RenewedAt is when the timer that thaws the
                            frozen processes was last set.
                          format: date-time
                          type: string
                        running:
                          description: Running names a process that continues to run,
                            as the freeze mode Possible allows.
                          type: string
                        service:
                          description: Service is the name of the service. Absent
                            for the runtime.
                          type: string
                        spared:
                          description: Spared is true if the hold does not scale the
                            workload to zero, so that its processes keep running if
                            they cannot be frozen.
                          type: boolean
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  step:
                    description: Step that runs, or ran last.
                    properties:
                      exited:
                        description: Exited is true once the mover, the process that
                          copies data, has exited.
                        type: boolean
                      id:
                        description: ID of the step.
                        type: string
                      report:
                        description: Report is the last line of the mover's output.
                        type: string
                      revision:
                        description: Revision of the step's instructions (the order)
                          that the step's pod has received.
                        format: int32
                        type: integer
                      silent:
                        description: Silent is true while the mover runs and its output
                          cannot be read.
                        type: boolean
                    required:
                    - id
                    type: object
                  still:
                    description: Still is set while the hold is in effect, and reports
                      whether the runtime and the services are frozen or stopped.
                    enum:
                    - Frozen
                    - Stopped
                    type: string
                  unserved:
                    description: Unserved is set if a step cannot start because the
                      database server that it needs is not running.
                    properties:
                      damaged:
                        description: Damaged is true if the database server was started
                          but does not become ready, which suggests that its data
                          is damaged.
                        type: boolean
                      message:
                        description: Message describes the problem with the server.
                        type: string
                      step:
                        description: Step is the ID of the step.
                        type: string
                    required:
                    - message
                    - step
                    type: object
                type: object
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
              lastHandledReconcileAt:
                description: |-
                  LastHandledReconcileAt holds the value of the most recent
                  reconcile-requested-at annotation token that the controller has
                  processed. Users can compare this to the annotation to determine
                  whether a reconcile request has been handled.
                type: string
              observedGeneration:
                description: |-
                  ObservedGeneration is the latest metadata.generation
                  which resulted in either a ready state, or stalled due to error
                  it can not recover from without human intervention.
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
