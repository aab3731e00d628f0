---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: tenantrestores.backup.steading.dev
spec:
  group: backup.steading.dev
  names:
    categories:
    - steading
    kind: TenantRestore
    listKind: TenantRestoreList
    plural: tenantrestores
    shortNames:
    - trst
    singular: tenantrestore
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.environment
      name: ENVIRONMENT
      type: string
    - jsonPath: .status.phase
      name: PHASE
      type: string
    - jsonPath: .status.message
      name: MESSAGE
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A TenantRestore replaces the data of an existing environment, or of all, with a bundle's, once, after a safety copy. It lives in the
          tenant's namespace. To restore into a new environment, set spec.from of an Environment instead.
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
            description: TenantRestoreSpec says whose data to replace, and with what.
            properties:
              all:
                description: 'All restores the tenant''s environments, one after the
                  other. Default: only the one that environment names.'
                properties:
                  createdBy:
                    description: |-
                      CreatedBy is a time, usually the present. Environments that were created later are left out, which keeps a manifest in git from
                      running again on a rebuilt platform.
                    format: date-time
                    type: string
                required:
                - createdBy
                type: object
              component:
                description: 'Component whose data is meant; devops is the runtime
                  with all services. Default: all, or with a path the runtime.'
                maxLength: 30
                type: string
              environment:
                description: Environment whose data is replaced. It is required without
                  all.
                maxLength: 63
                minLength: 1
                type: string
              environmentUID:
                description: EnvironmentUID is metadata.uid of that Environment. It
                  keeps a manifest in git from running again on a rebuilt platform.
                type: string
              from:
                description: From names the bundle.
                properties:
                  environment:
                    description: 'Environment that was exported. Default: the name
                      of the one that is restored.'
                    maxLength: 63
                    type: string
                    x-kubernetes-validations:
                    - message: write the name of an Environment
                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                  export:
                    description: 'Export that wrote the bundle. Its TenantExport need
                      not exist any more. Default: the newest good backup of the environment.'
                    maxLength: 100
                    type: string
                    x-kubernetes-validations:
                    - message: write the name of a TenantExport
                      rule: self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')
                  keySecretRef:
                    description: |-
                      KeySecretRef names a Secret of the tenant's namespace whose entry identity has the age private key of a bundle that the platform
                      cannot open. It may be deleted after the restore. Default: the platform's keys.
                    properties:
                      name:
                        description: Name of the Secret.
                        maxLength: 253
                        minLength: 1
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                        type: string
                    required:
                    - name
                    type: object
                  requester:
                    description: 'Requester is required of members, who get only the
                      bundles that are open to them. Default: none, as for an owner.'
                    properties:
                      groups:
                        description: 'Groups of that user. Default: none, and what
                          is shared with a group stays closed.'
                        items:
                          maxLength: 512
                          type: string
                        maxItems: 512
                        type: array
                        x-kubernetes-list-type: atomic
                      user:
                        description: User as kubectl auth whoami prints it. Any other
                          name is refused.
                        maxLength: 512
                        type: string
                    required:
                    - user
                    type: object
                  restoreExternalBuckets:
                    description: |-
                      RestoreExternalBuckets also replaces the objects of stores with the recipe s3 and an endpoint, within their prefixes. Default false:
                      those buckets stay as they are.
                    type: boolean
                  restorePersonalSecrets:
                    description: |-
                      RestorePersonalSecrets also creates deleted personal Secrets and ConfigMaps of other people than the environment's person. It has
                      no effect for a member. Default false: a clone that needs one is refused.
                    type: boolean
                  skipSafetyCopy:
                    description: SkipSafetyCopy replaces data without saving it first,
                      so the restore cannot be undone. It needs no room in the bucket.
                      Default false.
                    type: boolean
                  skipVersionCheck:
                    description: 'SkipVersionCheck restores data also under a chart
                      or image that is older than the one that wrote it. Default false:
                      that is refused.'
                    type: boolean
                  tenant:
                    description: 'Tenant that had it. An operator allows another tenant''s
                      bundles with steading.dev/adopt-from on this Tenant. Default:
                      this one.'
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: write the name of a Tenant
                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                type: object
              overwrite:
                description: 'Overwrite replaces what is at the path. Default false:
                  the old version is put beside it. With a path there is no safety
                  copy.'
                type: boolean
              path:
                description: Path of one file or folder. In the runtime it is absolute,
                  or begins at the home. In a component it begins at the volume's
                  top.
                maxLength: 4096
                type: string
              service:
                description: 'Service whose dumps and writable volumes are replaced,
                  as the bundle''s claim has them. Default: all data.'
                maxLength: 63
                minLength: 1
                type: string
              volume:
                description: 'Volume of that component that has the path. Default:
                  its only one.'
                maxLength: 253
                type: string
            required:
            - from
            type: object
            x-kubernetes-validations:
            - message: a restore cannot be changed; create another
              rule: self == oldSelf
            - message: volume and overwrite need a path
              rule: has(self.path) || !(has(self.volume) || has(self.overwrite))
            - message: 'a service is restored as a whole: leave out component and
                path'
              rule: '!has(self.service) || !(has(self.component) || has(self.path))'
            - message: set environment and environmentUID, which is its metadata.uid;
                or set all
              rule: has(self.all) || has(self.environment) && has(self.environmentUID)
            - message: 'all restores each environment whole, from its own backup:
                leave out environment, from.environment, component, service and path'
              rule: '!has(self.all) || !(has(self.environment) || has(self.component)
                || has(self.service) || has(self.path) || has(self.from.environment))'
          status:
            description: TenantRestoreStatus is how far a restore is.
            properties:
              attempts:
                description: Attempts counts the starts. A new attempt copies every
                  store again.
                format: int32
                type: integer
              bundle:
                description: Bundle is the bundle's folder in the bucket.
                type: string
              completedAt:
                description: CompletedAt is when it ended.
                format: date-time
                type: string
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
              differences:
                description: Differences between the environment that a restore fills
                  and the one that wrote the data.
                items:
                  description: A Difference did not keep a bundle from being restored.
                  properties:
                    message:
                      description: Message in a sentence.
                      type: string
                    reason:
                      description: Reason is OlderVersion, VersionsUnknown or OtherAddress.
                      type: string
                  required:
                  - message
                  - reason
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              environments:
                description: Environments of a restore of all. Those that are left
                  out are Skipped, and are named in notIncluded too.
                items:
                  description: EnvironmentRestore is the restore of one environment
                    among all.
                  properties:
                    attempts:
                      description: Attempts counts the starts. A new attempt copies
                        every store again.
                      format: int32
                      type: integer
                    bundle:
                      description: Bundle is the bundle's folder in the bucket.
                      type: string
                    completedAt:
                      description: CompletedAt is when it ended.
                      format: date-time
                      type: string
                    differences:
                      description: Differences between the environment that a restore
                        fills and the one that wrote the data.
                      items:
                        description: A Difference did not keep a bundle from being
                          restored.
                        properties:
                          message:
                            description: Message in a sentence.
                            type: string
                          reason:
                            description: Reason is OlderVersion, VersionsUnknown or
                              OtherAddress.
                            type: string
                        required:
                        - message
                        - reason
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    message:
                      description: Message says what happens now, or what went wrong.
                      type: string
                    name:
                      description: Name of the environment.
                      type: string
                    notIncluded:
                      description: NotIncluded is what is left out, and why.
                      items:
                        description: An Omission is something that an export or a
                          restore leaves out.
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
                    notes:
                      description: Notes say what to look at after a transfer that
                        has succeeded.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    pausedSeconds:
                      description: PausedSeconds is how long workloads were frozen
                        or held at zero. Their restart comes on top.
                      format: int64
                      type: integer
                    phase:
                      description: Phase in a word.
                      enum:
                      - Pending
                      - Running
                      - Verifying
                      - Complete
                      - Failed
                      - Skipped
                      type: string
                    queued:
                      description: Queued is true while an export waits for other
                        exports to end.
                      type: boolean
                    reason:
                      description: Reason for the phase.
                      type: string
                    safetyExport:
                      description: SafetyExport names the export that has its data
                        from before the restore.
                      type: string
                    startedAt:
                      description: StartedAt is when the work began.
                      format: date-time
                      type: string
                    stores:
                      description: Stores are the volumes and databases, in the order
                        in which they are copied.
                      items:
                        description: StoreProgress is how far one store is.
                        properties:
                          ahead:
                            description: Ahead is the full copy that was made before
                              the pause. Its size is zero if none was needed.
                            properties:
                              dataSize:
                                description: DataSize is its bytes before compression.
                                format: int64
                                type: integer
                              sha256:
                                description: SHA256 of those.
                                type: string
                              size:
                                description: Size is its bytes in the bucket.
                                format: int64
                                type: integer
                            type: object
                          amended:
                            description: Amended is true if the archive ends with
                              what changed while it was written.
                            type: boolean
                          base:
                            description: Base is the earlier bundle with the full
                              copy of this volume. This bundle has what changed since.
                            type: string
                          component:
                            description: Component that has it, or devops for the
                              runtime.
                            type: string
                          damage:
                            description: Damage says why the store's server could
                              not take the restore. Its volumes are then emptied,
                              and it starts afresh.
                            type: string
                          dataSize:
                            description: DataSize is the bytes copied, before compression.
                            format: int64
                            type: integer
                          emptied:
                            description: Emptied is true once that has happened.
                            type: boolean
                          index:
                            description: Index is the file by which later exports
                              tell what has changed.
                            properties:
                              dataSize:
                                description: DataSize is its bytes before compression.
                                format: int64
                                type: integer
                              sha256:
                                description: SHA256 of those.
                                type: string
                              size:
                                description: Size is its bytes in the bucket.
                                format: int64
                                type: integer
                            type: object
                          kind:
                            description: Kind is its recipe, or command.
                            type: string
                          name:
                            description: Name within the component.
                            type: string
                          sha256:
                            description: SHA256 of those.
                            type: string
                          size:
                            description: Size is the bytes in the bucket.
                            format: int64
                            type: integer
                          state:
                            description: State is Waiting, Copying, Copied, or Checked
                              once a restored store has answered.
                            enum:
                            - Waiting
                            - Copying
                            - Copied
                            - Checked
                            type: string
                          wholeDataSize:
                            description: WholeDataSize is the bytes that a full copy
                              of the volume would have, before compression.
                            format: int64
                            type: integer
                          withHome:
                            description: 'WithHome is true for a volume that is copied
                              as the home is, and at the same time: in use first,
                              and its last changes in the pause.'
                            type: boolean
                        required:
                        - component
                        - kind
                        - name
                        - state
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    task:
                      description: Task is the UID of the Task of this attempt.
                      type: string
                    uid:
                      description: UID of its claim.
                      type: string
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              message:
                description: Message says what happens now, or what went wrong.
                type: string
              notIncluded:
                description: NotIncluded is what is left out, and why.
                items:
                  description: An Omission is something that an export or a restore
                    leaves out.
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
              notes:
                description: Notes say what to look at after a transfer that has succeeded.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              pausedSeconds:
                description: PausedSeconds is how long workloads were frozen or held
                  at zero. Their restart comes on top.
                format: int64
                type: integer
              phase:
                description: Phase in a word.
                enum:
                - Pending
                - Running
                - Verifying
                - Complete
                - Failed
                - Skipped
                type: string
              queued:
                description: Queued is true while an export waits for other exports
                  to end.
                type: boolean
              reason:
                description: Reason for the phase.
                type: string
              safety:
                description: Safety is how far that export is.
                properties:
                  attempts:
                    description: Attempts counts the starts. A new attempt copies
                      every store again.
                    format: int32
                    type: integer
                  bundle:
                    description: Bundle is the bundle's folder in the bucket.
                    type: string
                  claim:
                    description: Claim is the Environment as it was, with spec.from,
                      as YAML to apply. Absent once the claims of one export exceed
                      512 KiB.
                    type: string
                  completedAt:
                    description: CompletedAt is when it ended.
                    format: date-time
                    type: string
                  dataAt:
                    description: 'DataAt is the moment that the bundle holds: when
                      the environment paused.'
                    format: date-time
                    type: string
                  defect:
                    description: |-
                      Defect says why the backup is not good. The phase is Failed then, unless all data is there and a database was broken. It is
                      absent for an export that has left no bundle.
                    properties:
                      message:
                        description: Message in a sentence.
                        type: string
                      reason:
                        description: |-
                          Reason is that of the omission if the backup lacks a store, such as ServerBroken. It is BundleNotFound, BundleIncomplete or
                          BundleDamaged if the bucket does not have the backup's files as they were written.
                        type: string
                    required:
                    - message
                    - reason
                    type: object
                  differences:
                    description: Differences between the environment that a restore
                      fills and the one that wrote the data.
                    items:
                      description: A Difference did not keep a bundle from being restored.
                      properties:
                        message:
                          description: Message in a sentence.
                          type: string
                        reason:
                          description: Reason is OlderVersion, VersionsUnknown or
                            OtherAddress.
                          type: string
                      required:
                      - message
                      - reason
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  encryption:
                    description: Encryption is set if the platform cannot open the
                      bundle's data. The bundle was then verified by its digests only.
                    properties:
                      lockedIdentity:
                        description: LockedIdentity is the private key of a recipient,
                          as an armored age file that a passphrase opens. It is kept
                          with the bundle.
                        maxLength: 2048
                        pattern: ^-----BEGIN AGE ENCRYPTED FILE-----
                        type: string
                      recipients:
                        description: Recipients are age public keys.
                        items:
                          maxLength: 2048
                          pattern: ^age1
                          type: string
                        maxItems: 8
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - recipients
                    type: object
                  expiresAt:
                    description: 'ExpiresAt is when the bundle is deleted. Absent:
                      retention or an operator decides.'
                    format: date-time
                    type: string
                  frozenMilliseconds:
                    description: FrozenMilliseconds is how long the processes of the
                      runtime and the services were frozen.
                    format: int64
                    type: integer
                  message:
                    description: Message says what happens now, or what went wrong.
                    type: string
                  name:
                    description: Name of the environment.
                    type: string
                  notIncluded:
                    description: NotIncluded is what is left out, and why.
                    items:
                      description: An Omission is something that an export or a restore
                        leaves out.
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
                  notes:
                    description: Notes say what to look at after a transfer that has
                      succeeded.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  pausedSeconds:
                    description: PausedSeconds is how long workloads were frozen or
                      held at zero. Their restart comes on top.
                    format: int64
                    type: integer
                  phase:
                    description: Phase in a word.
                    enum:
                    - Pending
                    - Running
                    - Verifying
                    - Complete
                    - Failed
                    - Skipped
                    type: string
                  queued:
                    description: Queued is true while an export waits for other exports
                      to end.
                    type: boolean
                  reason:
                    description: Reason for the phase.
                    type: string
                  restarted:
                    description: Restarted says why the runtime or services were stopped
                      and started again instead of frozen. Absent if none was.
                    type: string
                  safetyOf:
                    description: SafetyOf names the TenantRestore that made the bundle
                      before it replaced the data.
                    type: string
                  scheduled:
                    description: Scheduled is true if retention applies to the bundle.
                    type: boolean
                  size:
                    description: Size of the bundle in bytes.
                    format: int64
                    type: integer
                  startedAt:
                    description: StartedAt is when the work began.
                    format: date-time
                    type: string
                  stores:
                    description: Stores are the volumes and databases, in the order
                      in which they are copied.
                    items:
                      description: StoreProgress is how far one store is.
                      properties:
                        ahead:
                          description: Ahead is the full copy that was made before
                            the pause. Its size is zero if none was needed.
                          properties:
                            dataSize:
                              description: DataSize is its bytes before compression.
                              format: int64
                              type: integer
                            sha256:
                              description: SHA256 of those.
                              type: string
                            size:
                              description: Size is its bytes in the bucket.
                              format: int64
                              type: integer
                          type: object
                        amended:
                          description: Amended is true if the archive ends with what
                            changed while it was written.
                          type: boolean
                        base:
                          description: Base is the earlier bundle with the full copy
                            of this volume. This bundle has what changed since.
                          type: string
                        component:
                          description: Component that has it, or devops for the runtime.
                          type: string
                        damage:
                          description: Damage says why the store's server could not
                            take the restore. Its volumes are then emptied, and it
                            starts afresh.
                          type: string
                        dataSize:
                          description: DataSize is the bytes copied, before compression.
                          format: int64
                          type: integer
                        emptied:
                          description: Emptied is true once that has happened.
                          type: boolean
                        index:
                          description: Index is the file by which later exports tell
                            what has changed.
                          properties:
                            dataSize:
                              description: DataSize is its bytes before compression.
                              format: int64
                              type: integer
                            sha256:
                              description: SHA256 of those.
                              type: string
                            size:
                              description: Size is its bytes in the bucket.
                              format: int64
                              type: integer
                          type: object
                        kind:
                          description: Kind is its recipe, or command.
                          type: string
                        name:
                          description: Name within the component.
                          type: string
                        sha256:
                          description: SHA256 of those.
                          type: string
                        size:
                          description: Size is the bytes in the bucket.
                          format: int64
                          type: integer
                        state:
                          description: State is Waiting, Copying, Copied, or Checked
                            once a restored store has answered.
                          enum:
                          - Waiting
                          - Copying
                          - Copied
                          - Checked
                          type: string
                        wholeDataSize:
                          description: WholeDataSize is the bytes that a full copy
                            of the volume would have, before compression.
                          format: int64
                          type: integer
                        withHome:
                          description: 'WithHome is true for a volume that is copied
                            as the home is, and at the same time: in use first, and
                            its last changes in the pause.'
                          type: boolean
                      required:
                      - component
                      - kind
                      - name
                      - state
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  task:
                    description: Task is the UID of the Task of this attempt.
                    type: string
                  uid:
                    description: UID of its claim.
                    type: string
                  verifiedAt:
                    description: VerifiedAt is when the whole bundle was read back.
                    format: date-time
                    type: string
                  wholeSize:
                    description: WholeSize estimates the bytes that the bundle would
                      have if it referred to no other.
                    format: int64
                    type: integer
                required:
                - name
                type: object
              safetyExport:
                description: SafetyExport names the export that has the data from
                  before the restore, once that was read back.
                type: string
              startedAt:
                description: StartedAt is when the work began.
                format: date-time
                type: string
              stores:
                description: Stores are the volumes and databases, in the order in
                  which they are copied.
                items:
                  description: StoreProgress is how far one store is.
                  properties:
                    ahead:
                      description: Ahead is the full copy that was made before the
                        pause. Its size is zero if none was needed.
                      properties:
                        dataSize:
                          description: DataSize is its bytes before compression.
                          format: int64
                          type: integer
                        sha256:
                          description: SHA256 of those.
                          type: string
                        size:
                          description: Size is its bytes in the bucket.
                          format: int64
                          type: integer
                      type: object
                    amended:
                      description: Amended is true if the archive ends with what changed
                        while it was written.
                      type: boolean
                    base:
                      description: Base is the earlier bundle with the full copy of
                        this volume. This bundle has what changed since.
                      type: string
                    component:
                      description: Component that has it, or devops for the runtime.
                      type: string
                    damage:
                      description: Damage says why the store's server could not take
                        the restore. Its volumes are then emptied, and it starts afresh.
                      type: string
                    dataSize:
                      description: DataSize is the bytes copied, before compression.
                      format: int64
                      type: integer
                    emptied:
                      description: Emptied is true once that has happened.
                      type: boolean
                    index:
                      description: Index is the file by which later exports tell what
                        has changed.
                      properties:
                        dataSize:
                          description: DataSize is its bytes before compression.
                          format: int64
                          type: integer
                        sha256:
                          description: SHA256 of those.
                          type: string
                        size:
                          description: Size is its bytes in the bucket.
                          format: int64
                          type: integer
                      type: object
                    kind:
                      description: Kind is its recipe, or command.
                      type: string
                    name:
                      description: Name within the component.
                      type: string
                    sha256:
                      description: SHA256 of those.
                      type: string
                    size:
                      description: Size is the bytes in the bucket.
                      format: int64
                      type: integer
                    state:
                      description: State is Waiting, Copying, Copied, or Checked once
                        a restored store has answered.
                      enum:
                      - Waiting
                      - Copying
                      - Copied
                      - Checked
                      type: string
                    wholeDataSize:
                      description: WholeDataSize is the bytes that a full copy of
                        the volume would have, before compression.
                      format: int64
                      type: integer
                    withHome:
                      description: 'WithHome is true for a volume that is copied as
                        the home is, and at the same time: in use first, and its last
                        changes in the pause.'
                      type: boolean
                  required:
                  - component
                  - kind
                  - name
                  - state
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              task:
                description: Task is the UID of the Task of this attempt.
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: the name has more than 63 characters; choose a shorter one
          rule: size(self.metadata.name) <= 63
    served: true
    storage: true
    subresources:
      status: {}
