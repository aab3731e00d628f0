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
          A Task is work on an environment's data: provider-backup writes it, and provider-runtime carries it out on the environment's
          cluster. It has the name of the environment's Boundary, so an environment has one at a time.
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
                description: ForProvider is what is asked for.
                properties:
                  beside:
                    description: Beside are steps that run at the same time as Step.
                      They start before the hold, and their orders make them wait
                      for it.
                    items:
                      description: A Step is one run of the mover in a pod.
                      properties:
                        id:
                          description: ID tells steps apart. The mover's order is
                            in a Secret of steading-system that is named after it.
                          pattern: ^[0-9a-f]{12}$
                          type: string
                        limit:
                          description: 'Limit is how long a step may take that begins
                            before the hold. Absent: as long as the hold.'
                          type: string
                        revision:
                          description: Revision counts the orders that have replaced
                            the first, with newly signed URLs. The running pod gets
                            the last.
                          format: int32
                          type: integer
                        store:
                          description: 'Store that the pod gets access to. Absent:
                            none.'
                          properties:
                            component:
                              description: Component that has it, or devops for the
                                runtime.
                              type: string
                            kind:
                              description: Kind is its recipe, or command.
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
                    description: Claim of the environment.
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
                    description: Context whose cluster it is on, or "platform".
                    type: string
                  declared:
                    additionalProperties:
                      items:
                        description: 'A Store says how to back up a component''s data:
                          by a recipe, or by a pair of commands in its image.'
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
                            description: 'Container whose image, variables and user
                              the commands get. Default: the first.'
                            maxLength: 253
                            type: string
                          down:
                            description: 'Down runs the commands on the workload''s
                              volumes while it is at zero. Default false: it runs.'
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
                            description: 'Recipe that ships with Steading, such as
                              postgres or mariadb. Default: none, and dump and restore
                              are needed.'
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
                            description: 'Service at which the commands reach the
                              workload. Default: one that selects its pods.'
                            maxLength: 253
                            type: string
                          volumes:
                            description: 'Volumes of the pod that need no copy beside
                              this store. Default: all.'
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 32
                            type: array
                            x-kubernetes-list-type: atomic
                          workload:
                            description: 'Workload is the Deployment or StatefulSet;
                              {release} stands for the Helm release. Default: the
                              component''s only one.'
                            maxLength: 253
                            type: string
                        required:
                        - name
                        type: object
                      type: array
                    description: Declared are the stores that the claim declares,
                      by component. They replace those of its chart.
                    type: object
                  declaredHooks:
                    additionalProperties:
                      description: ComponentHooks are hooks, and the container of
                        a chart in which they run.
                      properties:
                        afterBackup:
                          description: |-
                            AfterBackup runs after that pause, whatever has failed. It also runs after a restore or clone, whose data may be in maintenance.
                            It must be safe to repeat, and to run without beforeBackup. Default: none.
                          items:
                            maxLength: 4096
                            type: string
                          maxItems: 32
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        afterRestore:
                          description: |-
                            AfterRestore runs once after a restore or clone, before the addresses open. Variables such as STEADING_OLD_URL and STEADING_NEW_URL
                            name both ends. If it fails, so does the restore, and a clone does not start. Default: none.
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
                          description: 'Container in one of its pods. Default: the
                            first.'
                          maxLength: 253
                          type: string
                        needs:
                          description: |-
                            Needs names further components and services that have to run for the hooks after a restore. The servers of stores and what
                            dependsOn names run anyway. A name that the claim lacks is refused. Default: none.
                          items:
                            maxLength: 63
                            type: string
                          maxItems: 16
                          type: array
                          x-kubernetes-list-type: atomic
                        timeoutSeconds:
                          description: TimeoutSeconds is how long each command may
                            take. Its container is then restarted. Default 300.
                          format: int32
                          maximum: 21600
                          minimum: 1
                          type: integer
                        workload:
                          description: 'Workload is the Deployment or StatefulSet;
                            {release} stands for the Helm release. Default: the component''s
                            only one.'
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
                    description: EarlierStores are the servers of the tenant's earlier
                      destinations, which the steps of a restore may reach too.
                    items:
                      description: A StoreAddress is where steps may reach an S3 server
                        from an isolated environment.
                      properties:
                        networks:
                          description: 'Networks are its CIDRs. Default: all.'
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
                    description: Expected are the stores of a bundle to restore. Volumes
                      among them that a StatefulSet would claim are claimed ahead.
                    items:
                      description: A StoreReference names a store within an environment.
                      properties:
                        component:
                          description: Component that has it, or devops for the runtime.
                          type: string
                        kind:
                          description: Kind is its recipe, or command.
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
                        description: Closed is whether the environment's addresses
                          answer 503 meanwhile, as a restore needs it.
                        type: boolean
                      freeze:
                        description: 'Freeze stops the processes of the runtime and
                          the services where they are. Default: they are scaled to
                          zero.'
                        enum:
                        - All
                        - Possible
                        type: string
                      limit:
                        description: Limit is how long it may last. Then the Task
                          ends, whatever runs.
                        type: string
                      up:
                        description: Up are the workloads that have to run instead,
                          as kind/name.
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
                      Hooks to run, in this order. Those before a backup run as the hold begins, and the others under it. Once one was due, the Task runs
                      afterBackup by itself when the hold ends.
                    items:
                      description: A HookCall asks for one hook.
                      properties:
                        event:
                          description: Event for which it runs.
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
                        description: Environment by name. Empty for what belongs to
                          the tenant as a whole.
                        type: string
                      tenant:
                        description: Tenant by name.
                        type: string
                      uid:
                        description: UID of the composite.
                        type: string
                    required:
                    - tenant
                    - uid
                    type: object
                  prepared:
                    description: Prepared is true once the steps that come before
                      any pause have passed. Only the holder reads it.
                    type: boolean
                  purpose:
                    description: 'Purpose is the holder''s kind and name, with a space
                      between them: TenantExport nightly.'
                    type: string
                  renewedUntil:
                    description: RenewedUntil is when the Task ends unless its holder
                      renews it. A step that runs may finish first.
                    format: date-time
                    type: string
                  restoreSecrets:
                    description: RestoreSecrets asks to put back what charts generated,
                      from a Secret of steading-system that is named after the Task.
                    type: boolean
                  restoredFrom:
                    description: RestoredFrom is a bundle to record on the home's
                      volume claim.
                    type: string
                  step:
                    description: Step to run, once the hold is in force.
                    properties:
                      id:
                        description: ID tells steps apart. The mover's order is in
                          a Secret of steading-system that is named after it.
                        pattern: ^[0-9a-f]{12}$
                        type: string
                      limit:
                        description: 'Limit is how long a step may take that begins
                          before the hold. Absent: as long as the hold.'
                        type: string
                      revision:
                        description: Revision counts the orders that have replaced
                          the first, with newly signed URLs. The running pod gets
                          the last.
                        format: int32
                        type: integer
                      store:
                        description: 'Store that the pod gets access to. Absent: none.'
                        properties:
                          component:
                            description: Component that has it, or devops for the
                              runtime.
                            type: string
                          kind:
                            description: Kind is its recipe, or command.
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
                  storeNetworks:
                    description: 'StoreNetworks are the CIDRs in which they may reach
                      that port. Default: all.'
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
                    description: 'UnitImage has the program that steps run. Default:
                      the one beside the runtime chart.'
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
                description: AtProvider is what was seen.
                properties:
                  beside:
                    description: Beside are the steps that run beside it, or have
                      ended.
                    properties:
                      steps:
                        description: Steps that may have a pod.
                        items:
                          description: StepObservation is how far a step is.
                          properties:
                            exited:
                              description: Exited is true once the mover has ended.
                              type: boolean
                            id:
                              description: ID of the step.
                              type: string
                            report:
                              description: Report is the mover's last line.
                              type: string
                            revision:
                              description: Revision of the order that its pod has
                                got.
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
                  ended:
                    description: Ended says why the Task gave up. It then runs nothing
                      more.
                    properties:
                      at:
                        description: At is when.
                        format: date-time
                        type: string
                      message:
                        description: Message in a sentence.
                        type: string
                      reason:
                        description: Reason in a word.
                        type: string
                    required:
                    - at
                    - message
                    - reason
                    type: object
                  freeze:
                    description: Freeze of the runtime, if the hold has asked for
                      one.
                    properties:
                      milliseconds:
                        description: Milliseconds for which they were frozen.
                        format: int64
                        type: integer
                      pod:
                        description: Pod whose processes may be frozen. Absent once
                          they are thawed.
                        type: string
                      refused:
                        description: Refused says why the pod's workload is scaled
                          to zero instead.
                        type: string
                      renewedAt:
                        description: RenewedAt is when the timer that thaws them was
                          last set.
                        format: date-time
                        type: string
                      running:
                        description: Running names a process that goes on, as the
                          freeze Possible allows.
                        type: string
                      service:
                        description: Service by its name. Absent for the runtime.
                        type: string
                    type: object
                  hooks:
                    description: Hooks that were due so far.
                    items:
                      description: HookObservation is how far a hook is. Each state
                        is written before its work begins.
                      properties:
                        event:
                          description: Event for which it runs.
                          enum:
                          - beforeBackup
                          - afterBackup
                          - afterRestore
                          type: string
                        message:
                          description: Message says why the last try has failed.
                          type: string
                        of:
                          description: Of is the name of the component or the service,
                            or devops for the runtime.
                          type: string
                        pod:
                          description: Pod of the last try.
                          type: string
                        podUID:
                          description: PodUID tells that pod from a later one of the
                            same name.
                          type: string
                        since:
                          description: Since is when the hook was first due.
                          format: date-time
                          type: string
                        state:
                          description: State is Waiting for a pod or another try,
                            Running, Stopping while a command that may still run loses
                            its pod, Succeeded or Failed.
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
                              description: Needs are the workloads of what the declaration
                                needs, as kind/name.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            of:
                              description: Of is the name of the component or the
                                service, or devops for the runtime.
                              type: string
                            problem:
                              description: Problem says why they cannot run.
                              type: string
                            workload:
                              description: Workload in one of whose pods they run,
                                as kind/name. Absent if there is a problem.
                              type: string
                          required:
                          - of
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      notIncluded:
                        description: NotIncluded is the rest.
                        items:
                          description: An Omission is something that an export or
                            a restore leaves out.
                          properties:
                            message:
                              description: Message in a sentence.
                              type: string
                            name:
                              description: Name of what is left out.
                              type: string
                            reason:
                              description: Reason in a word.
                              type: string
                          required:
                          - message
                          - name
                          - reason
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      secrets:
                        description: Secrets counts the Secrets of components. Their
                          copy is in a Secret of steading-system that is named after
                          the Task.
                        format: int32
                        type: integer
                      stores:
                        description: Stores that can be copied.
                        items:
                          description: A FoundStore is a volume, or a store that a
                            component declares.
                          properties:
                            broken:
                              description: Broken says why the store's server does
                                not run, although it should.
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
                              description: Component that has it, or devops for the
                                runtime.
                              type: string
                            covered:
                              description: Covered is true for a volume whose data
                                a declared store has. Only a cold copy takes it.
                              type: boolean
                            coveredBy:
                              description: CoveredBy is the workload of that store,
                                as kind/name.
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
                                  description: 'Container whose image, variables and
                                    user the commands get. Default: the first.'
                                  maxLength: 253
                                  type: string
                                down:
                                  description: 'Down runs the commands on the workload''s
                                    volumes while it is at zero. Default false: it
                                    runs.'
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
                                  description: 'Recipe that ships with Steading, such
                                    as postgres or mariadb. Default: none, and dump
                                    and restore are needed.'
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
                                  description: 'Service at which the commands reach
                                    the workload. Default: one that selects its pods.'
                                  maxLength: 253
                                  type: string
                                volumes:
                                  description: 'Volumes of the pod that need no copy
                                    beside this store. Default: all.'
                                  items:
                                    maxLength: 4096
                                    type: string
                                  maxItems: 32
                                  type: array
                                  x-kubernetes-list-type: atomic
                                workload:
                                  description: 'Workload is the Deployment or StatefulSet;
                                    {release} stands for the Helm release. Default:
                                    the component''s only one.'
                                  maxLength: 253
                                  type: string
                              required:
                              - name
                              type: object
                            host:
                              description: 'Host is the Service of a store whose workload
                                has to run. Absent: the store is read from its volumes.'
                              type: string
                            image:
                              description: Image of that container.
                              type: string
                            kind:
                              description: Kind is its recipe, or command.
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
                            shared:
                              description: Shared is true for a volume that a second
                                pod can read while its workload runs.
                              type: boolean
                            users:
                              description: Users are the workloads that have the volume,
                                as kind/name.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            volumeClaim:
                              description: VolumeClaim of a volume.
                              type: string
                            workload:
                              description: Workload whose container the commands run
                                like, as kind/name. Absent for a volume.
                              type: string
                          required:
                          - component
                          - declaration
                          - kind
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      url:
                        description: URL of the first exposed service.
                        type: string
                    type: object
                  pausedAt:
                    description: PausedAt is when the hold began. It is absent again
                      once the workloads are back.
                    format: date-time
                    type: string
                  restoredFrom:
                    description: RestoredFrom is the bundle that the home's volume
                      claim records.
                    type: string
                  secretsRestored:
                    description: SecretsRestored is true once what charts generated
                      is back.
                    type: boolean
                  serviceFreezes:
                    description: ServiceFreezes are those of the services that could
                      write.
                    items:
                      description: FreezeObservation is the freeze of the runtime
                        or of one service. It is written before the freeze begins.
                      properties:
                        milliseconds:
                          description: Milliseconds for which they were frozen.
                          format: int64
                          type: integer
                        pod:
                          description: Pod whose processes may be frozen. Absent once
                            they are thawed.
                          type: string
                        refused:
                          description: Refused says why the pod's workload is scaled
                            to zero instead.
                          type: string
                        renewedAt:
                          description: RenewedAt is when the timer that thaws them
                            was last set.
                          format: date-time
                          type: string
                        running:
                          description: Running names a process that goes on, as the
                            freeze Possible allows.
                          type: string
                        service:
                          description: Service by its name. Absent for the runtime.
                          type: string
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  step:
                    description: Step that runs, or ran last.
                    properties:
                      exited:
                        description: Exited is true once the mover has ended.
                        type: boolean
                      id:
                        description: ID of the step.
                        type: string
                      report:
                        description: Report is the mover's last line.
                        type: string
                      revision:
                        description: Revision of the order that its pod has got.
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
                    description: Still says that the hold is in force, and what has
                      become of the runtime and the services.
                    enum:
                    - Frozen
                    - Stopped
                    type: string
                  unserved:
                    description: Unserved says that a step cannot start, because the
                      server that it needs does not run.
                    properties:
                      damaged:
                        description: Damaged is true if the server was started and
                          does not get ready, so its data may be the cause.
                        type: boolean
                      message:
                        description: Message says what is wrong with the server.
                        type: string
                      step:
                        description: Step by its ID.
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
