---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: origins.backup.steading.dev
spec:
  group: backup.steading.dev
  names:
    categories:
    - crossplane
    - managed
    - steading
    - backup
    kind: Origin
    listKind: OriginList
    plural: origins
    singular: origin
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: READY
      type: string
    - jsonPath: .status.conditions[?(@.type=='Synced')].status
      name: SYNCED
      type: string
    - jsonPath: .status.atProvider.phase
      name: PHASE
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          An Origin restores a backup bundle into a new environment. The Origin is Pending until the bundle has been checked, and becomes ready
          once the data is restored.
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
            description: OriginSpec is the desired state of the Origin.
            properties:
              forProvider:
                description: ForProvider is the desired state.
                properties:
                  claim:
                    description: Claim references the Environment that the Origin
                      belongs to.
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
                  from:
                    description: From selects the backup bundle to restore.
                    properties:
                      environment:
                        description: 'Environment names the environment that was exported.
                          Default: the name of the environment that is being restored.'
                        maxLength: 63
                        type: string
                        x-kubernetes-validations:
                        - message: write the name of an Environment
                          rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                      export:
                        description: |-
                          Export names the TenantExport that created the backup. The TenantExport object does not have to exist anymore. Default: the newest
                          backup of the environment that is complete and has no defect. For a copy of another existing environment, see spec.backup.files of
                          that environment.
                        maxLength: 100
                        type: string
                        x-kubernetes-validations:
                        - message: write the name of a TenantExport
                          rule: self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')
                      keySecretRef:
                        description: |-
                          KeySecretRef names a Secret in the tenant's namespace that contains an age private key under the key "identity". It is needed for a
                          backup that the platform cannot decrypt. The Secret may be deleted after the restore. Default: the platform's keys.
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
                        description: |-
                          Requester identifies the user who requests the restore. Members of the tenant must set it, and can restore only the backups that they
                          have access to. Default: none, which is how an owner requests a restore.
                        properties:
                          groups:
                            description: 'Groups lists the requester''s groups. Default:
                              none, and the requester cannot access anything that
                              is shared through a group.'
                            items:
                              maxLength: 512
                              type: string
                            maxItems: 512
                            type: array
                            x-kubernetes-list-type: atomic
                          user:
                            description: User is the requester's name, as kubectl
                              auth whoami prints it. Any other name is rejected.
                            maxLength: 512
                            type: string
                        required:
                        - user
                        type: object
                      restoreExternalBuckets:
                        description: |-
                          RestoreExternalBuckets also restores external S3 buckets, which are the stores that have the recipe s3 and the option endpoint. The
                          objects under each store's prefix are replaced. Default false: external buckets are left unchanged.
                        type: boolean
                      restorePersonalSecrets:
                        description: |-
                          RestorePersonalSecrets also recreates deleted personal Secrets and ConfigMaps that belong to users other than the environment's
                          spec.person. It has no effect if a member requests the restore. Default false: a restore into a new environment that needs such an
                          object is rejected.
                        type: boolean
                      skipSafetyCopy:
                        description: |-
                          SkipSafetyCopy replaces the data without backing it up first, so the restore cannot be undone. The restore then needs no free space
                          in the bucket. Default false.
                        type: boolean
                      skipVersionCheck:
                        description: |-
                          SkipVersionCheck allows restoring data to a chart or image that is older than the one that wrote the data. Default false: such a
                          restore is rejected.
                        type: boolean
                      tenant:
                        description: |-
                          Tenant names the tenant that owned the exported environment. To allow restores from another tenant's backups, an operator sets the
                          annotation steading.dev/adopt-from on the restoring Tenant. Default: the restoring tenant.
                        maxLength: 20
                        type: string
                        x-kubernetes-validations:
                        - message: write the name of a Tenant
                          rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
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
                  revision:
                    description: Revision changes when the Environment's workloads
                      change. A new value causes a failed restore to be retried.
                    type: string
                required:
                - claim
                - from
                - identity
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
            description: OriginStatus is the observed state of the Origin.
            properties:
              access:
                description: |-
                  Access is the widest access that the environment gets by default, because its source was no more open. It is set when the backup
                  bundle is accepted.
                enum:
                - Owners
                - Team
                - SignedIn
                - Public
                type: string
              atProvider:
                description: AtProvider is the observed state.
                properties:
                  attempts:
                    description: Attempts is the number of attempts so far. Each new
                      attempt copies every volume and database again.
                    format: int32
                    type: integer
                  bundle:
                    description: Bundle is the folder in the bucket that contains
                      the backup.
                    type: string
                  completedAt:
                    description: CompletedAt is when the export or restore finished.
                    format: date-time
                    type: string
                  differences:
                    description: Differences lists the mismatches between the exported
                      environment and the environment that is being restored.
                    items:
                      description: A Difference is a mismatch between the exported
                        and the restored environment that did not prevent the restore.
                      properties:
                        message:
                          description: Message is a human-readable explanation.
                          type: string
                        reason:
                          description: Reason is OlderVersion, OtherMajorVersion,
                            VersionsUnknown or OtherAddress.
                          type: string
                      required:
                      - message
                      - reason
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  failedChecks:
                    description: FailedChecks lists the database servers that did
                      not work with their restored files.
                    items:
                      description: A FailedCheck describes a database server that
                        did not start with its restored files, or that rejected the
                        configured password.
                      properties:
                        component:
                          description: Component that contains the store, or devops
                            for the runtime.
                          type: string
                        kind:
                          description: Kind is the name of the store's recipe, or
                            "command".
                          type: string
                        message:
                          description: Message is a human-readable explanation.
                          type: string
                        name:
                          description: Name within the component.
                          type: string
                        settings:
                          description: Settings is a digest of the server's definition
                            in the claim at the time of the check. The result does
                            not apply to other definitions.
                          type: string
                      required:
                      - component
                      - kind
                      - message
                      - name
                      - settings
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  message:
                    description: Message describes the current activity, or the failure.
                    type: string
                  notIncluded:
                    description: NotIncluded lists the omitted data, with the reasons.
                    items:
                      description: An Omission is something that an export or a restore
                        leaves out.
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
                          description: Reason is a machine-readable, one-word cause.
                          type: string
                        receiver:
                          description: Receiver is the service or component that should
                            have received the data from a restore.
                          type: string
                      required:
                      - message
                      - name
                      - reason
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  notes:
                    description: Notes list things to check after a successful transfer.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  pausedSeconds:
                    description: PausedSeconds is how long workloads were frozen or
                      scaled to zero. It does not include the time that they took
                      to restart.
                    format: int64
                    type: integer
                  phase:
                    description: Phase of the export or restore.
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
                      to finish.
                    type: boolean
                  reason:
                    description: Reason for the phase.
                    type: string
                  startedAt:
                    description: StartedAt is when the export or restore began.
                    format: date-time
                    type: string
                  stores:
                    description: Stores are the volumes and databases, in the order
                      in which they are copied.
                    items:
                      description: StoreProgress holds the transfer progress of one
                        store, which is a volume or a database.
                      properties:
                        ahead:
                          description: Ahead is the full copy of the volume that was
                            taken before the environment was paused. Its size is zero
                            if no full copy was needed.
                          properties:
                            dataSize:
                              description: DataSize is the file's size in bytes, before
                                compression.
                              format: int64
                              type: integer
                            sha256:
                              description: SHA256 is the digest of the stored bytes.
                              type: string
                            size:
                              description: Size is the number of bytes stored in the
                                bucket.
                              format: int64
                              type: integer
                          type: object
                        amended:
                          description: Amended is true if files changed while the
                            archive was being written, and those changes were appended
                            to the archive.
                          type: boolean
                        base:
                          description: |-
                            Base is the earlier backup bundle that contains the full copy of this volume or dump. The current bundle contains only the changes
                            since that copy.
                          type: string
                        component:
                          description: Component that contains the store, or devops
                            for the runtime.
                          type: string
                        damage:
                          description: |-
                            Damage explains why the database server could not accept the restore. The server's volumes are then emptied, and the server restarts
                            without data.
                          type: string
                        dataSize:
                          description: DataSize is the number of bytes copied, before
                            compression.
                          format: int64
                          type: integer
                        diskBytes:
                          description: |-
                            DiskBytes is the space that the data needs on a volume: the blocks of the files without their holes, or the size of the databases.
                            It is absent if it is unknown.
                          format: int64
                          type: integer
                        emptied:
                          description: Emptied is true once the server's volumes have
                            been emptied for the reason given in damage.
                          type: boolean
                        errors:
                          description: Errors lists the statements of a dump that
                            failed during a restore. The rest of the dump was loaded.
                          type: string
                        index:
                          description: Index is the file that later exports use to
                            detect changes.
                          properties:
                            dataSize:
                              description: DataSize is the file's size in bytes, before
                                compression.
                              format: int64
                              type: integer
                            sha256:
                              description: SHA256 is the digest of the stored bytes.
                              type: string
                            size:
                              description: Size is the number of bytes stored in the
                                bucket.
                              format: int64
                              type: integer
                          type: object
                        inodes:
                          description: Inodes is the number of files and directories
                            in the copy of a volume.
                          format: int64
                          type: integer
                        kind:
                          description: Kind is the name of the store's recipe, or
                            "command".
                          type: string
                        name:
                          description: Name within the component.
                          type: string
                        patchedSHA256:
                          description: PatchedSHA256 is set if the stored file is
                            a delta against the full copy. It is the digest of the
                            data that applying the delta yields.
                          type: string
                        sha256:
                          description: SHA256 is the digest of the stored bytes.
                          type: string
                        size:
                          description: Size is the number of bytes stored in the bucket.
                          format: int64
                          type: integer
                        state:
                          description: State is Waiting, Copying, Copied or Checked.
                            Checked means that the store has responded after it was
                            restored.
                          enum:
                          - Waiting
                          - Copying
                          - Copied
                          - Checked
                          type: string
                        wholeDataSize:
                          description: WholeDataSize is the size in bytes of a full
                            copy of the volume, before compression. In a restore,
                            it is the number of bytes to load.
                          format: int64
                          type: integer
                        withHome:
                          description: |-
                            WithHome is true for a volume that is copied together with the home volume, in the same two steps. The volume is first copied while
                            it is in use. Its latest changes are then copied while the environment is paused.
                          type: boolean
                      required:
                      - component
                      - kind
                      - name
                      - state
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  superseded:
                    description: Superseded is the number of times that a deployment
                      made the export or restore start again without counting as an
                      attempt.
                    format: int32
                    type: integer
                  task:
                    description: Task is the UID of the Task object that performs
                      the current attempt.
                    type: string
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
              safety:
                description: Safety is the progress of the safety export.
                properties:
                  attempts:
                    description: Attempts is the number of attempts so far. Each new
                      attempt copies every volume and database again.
                    format: int32
                    type: integer
                  bundle:
                    description: Bundle is the folder in the bucket that contains
                      the backup.
                    type: string
                  claim:
                    description: |-
                      Claim is the manifest of the Environment at the time of the export, with spec.from added, as YAML that can be applied. It is omitted
                      once the manifests in one TenantExport exceed 512 KiB in total.
                    type: string
                  completedAt:
                    description: CompletedAt is when the export or restore finished.
                    format: date-time
                    type: string
                  dataAt:
                    description: DataAt is the point in time of the bundle's data,
                      which is when the environment was paused.
                    format: date-time
                    type: string
                  defect:
                    description: |-
                      Defect explains why the backup is defective. A defective backup has the phase Failed, except when all data is present and the defect
                      is a broken database. Absent if the export produced no bundle.
                    properties:
                      message:
                        description: Message is a human-readable explanation.
                        type: string
                      reason:
                        description: |-
                          Reason is the machine-readable cause. If a volume or database is missing from the backup, it is the reason for that omission, such as
                          ServerBroken. If the backup's files in the bucket are missing or have changed, it is BundleNotFound, BundleIncomplete or
                          BundleDamaged.
                        type: string
                    required:
                    - message
                    - reason
                    type: object
                  differences:
                    description: Differences lists the mismatches between the exported
                      environment and the environment that is being restored.
                    items:
                      description: A Difference is a mismatch between the exported
                        and the restored environment that did not prevent the restore.
                      properties:
                        message:
                          description: Message is a human-readable explanation.
                          type: string
                        reason:
                          description: Reason is OlderVersion, OtherMajorVersion,
                            VersionsUnknown or OtherAddress.
                          type: string
                      required:
                      - message
                      - reason
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  encryption:
                    description: Encryption is set if the platform cannot decrypt
                      the bundle's data. The bundle was then verified only by its
                      digests.
                    properties:
                      lockedIdentity:
                        description: |-
                          LockedIdentity is the private key of one of the recipients, as an armored age file that is encrypted with a passphrase. It is stored
                          with the backup.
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
                    description: |-
                      ExpiresAt is when the bundle will be deleted, unless notice.until or hold.until is later. If it is absent, the retention policy or
                      an operator deletes the bundle.
                    format: date-time
                    type: string
                  failedChecks:
                    description: FailedChecks lists the database servers that did
                      not work with their restored files.
                    items:
                      description: A FailedCheck describes a database server that
                        did not start with its restored files, or that rejected the
                        configured password.
                      properties:
                        component:
                          description: Component that contains the store, or devops
                            for the runtime.
                          type: string
                        kind:
                          description: Kind is the name of the store's recipe, or
                            "command".
                          type: string
                        message:
                          description: Message is a human-readable explanation.
                          type: string
                        name:
                          description: Name within the component.
                          type: string
                        settings:
                          description: Settings is a digest of the server's definition
                            in the claim at the time of the check. The result does
                            not apply to other definitions.
                          type: string
                      required:
                      - component
                      - kind
                      - message
                      - name
                      - settings
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  frozenMilliseconds:
                    description: FrozenMilliseconds is how long the processes of the
                      runtime and the services were frozen.
                    format: int64
                    type: integer
                  hold:
                    description: |-
                      Hold postpones every automatic deletion of a backup that has data which later backups do not have, or that had a date before its
                      environment was recreated.
                    properties:
                      losses:
                        description: Losses lists the data that the backup has, and
                          that a later backup does not have.
                        items:
                          description: A Loss names data that is missing from a later
                            backup.
                          properties:
                            name:
                              description: Name of the volume, database, Secret or
                                omission.
                              type: string
                            reason:
                              description: Reason is Omitted, Removed, Shrunk or Emptied.
                              type: string
                            reported:
                              description: Reported is true if the Tenant's condition
                                BackedUp reports the loss, for as long as the hold
                                lasts and the data has not returned.
                              type: boolean
                          required:
                          - name
                          - reason
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      until:
                        description: |-
                          Until is the earliest time of an automatic deletion. It is set only on the last backup before a loss, on an inherited backup, and on
                          the backup of a move.
                        format: date-time
                        type: string
                    type: object
                  inheritedUntil:
                    additionalProperties:
                      format: date-time
                      type: string
                    description: |-
                      InheritedUntil maps a deleted environment in lineage to the start time of the newest backup that was inherited from it. Later backups
                      of that environment keep their dates. Absent for backups that were taken before v0.11.0.
                    type: object
                  lineage:
                    description: |-
                      Lineage holds the UID of the composite of the Environment that was backed up, followed by the UIDs of the deleted environments that
                      it was recreated from.
                    items:
                      description: |-
                        UID is a type that holds unique ID values, including UUIDs.  Because we
                        don't ONLY use UUIDs, this is an alias to string.  Being a type captures
                        intent and helps make sure that UIDs and names do not get conflated.
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  lockTimeouts:
                    description: |-
                      LockTimeouts is how often the export resumed the environment and started again, because a dump was waiting for a database lock.
                      These tries are not counted in attempts.
                    format: int32
                    type: integer
                  message:
                    description: Message describes the current activity, or the failure.
                    type: string
                  missingSince:
                    description: |-
                      MissingSince is when files of the backup were first missing from the bucket. The files may only be late, so this entry and the full
                      backups that it depends on are retained for seven more days.
                    format: date-time
                    type: string
                  moveEndedAt:
                    description: |-
                      MoveEndedAt is when the move that took this backup was finished or given up. The backup is held until seven days later. Absent
                      while the move is unfinished, and for other backups.
                    format: date-time
                    type: string
                  name:
                    description: Name of the environment.
                    type: string
                  notIncluded:
                    description: NotIncluded lists the omitted data, with the reasons.
                    items:
                      description: An Omission is something that an export or a restore
                        leaves out.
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
                          description: Reason is a machine-readable, one-word cause.
                          type: string
                        receiver:
                          description: Receiver is the service or component that should
                            have received the data from a restore.
                          type: string
                      required:
                      - message
                      - name
                      - reason
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  notes:
                    description: Notes list things to check after a successful transfer.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  notice:
                    description: Notice postpones every automatic deletion of a backup
                      that was imported, rediscovered in the bucket, or found overdue.
                    properties:
                      overdue:
                        description: Overdue is true if the notice was given because
                          the backup should already have been deleted.
                        type: boolean
                      until:
                        description: Until is the earliest time of an automatic deletion.
                        format: date-time
                        type: string
                      withdrawn:
                        description: Withdrawn is the previous value of until, if
                          the platform's clock has moved back since then. It applies
                          again if the clock returns.
                        format: date-time
                        type: string
                    required:
                    - until
                    type: object
                  objects:
                    description: Objects lists the tenant's Secrets and ConfigMaps
                      that the backup contains. Absent for backups that were taken
                      before v0.11.0.
                    items:
                      description: A SavedObject describes a Secret or ConfigMap in
                        a backup. It contains nothing that is derived from the values.
                      properties:
                        keys:
                          description: Keys holds a short digest of the name of each
                            key.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        name:
                          description: Name is the object's kind and name, such as
                            "Secret app-key".
                          type: string
                      required:
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  obsolescence:
                    description: |-
                      Obsolescence records when the Tenant's spec.backup.keepObsolete deletes a scheduled backup or a safety copy. Absent for other
                      backups, and for backups that were taken before v0.9.0.
                    properties:
                      compositeUID:
                        description: |-
                          CompositeUID is the UID of the composite of the Environment that the backup belongs to. It changes when a deleted environment is
                          recreated from its backups.
                        type: string
                      defaultsApply:
                        description: DefaultsApply is true if the platform's backup
                          defaults may delete the backup. It is false for backups
                          from before v0.11.0.
                        type: boolean
                      minPeriod:
                        description: |-
                          MinPeriod is the longest value that spec.backup.keepObsolete has had since the backup was taken. If the field was not set at that
                          time, minPeriod is absent, and the backup gets no period.
                        maxLength: 32
                        type: string
                      period:
                        description: |-
                          Period is how long the backup is retained once it is obsolete: the longer of minPeriod and spec.backup.keepObsolete. Absent if either
                          is not set, or if another Tenant took the backup.
                        maxLength: 32
                        type: string
                      since:
                        description: Since is when the period started. Absent while
                          the backup still has a purpose.
                        format: date-time
                        type: string
                      tenantUID:
                        description: TenantUID is the UID of the composite of the
                          Tenant that took the backup. No other Tenant starts the
                          period.
                        type: string
                    required:
                    - compositeUID
                    - tenantUID
                    type: object
                  pausedSeconds:
                    description: PausedSeconds is how long workloads were frozen or
                      scaled to zero. It does not include the time that they took
                      to restart.
                    format: int64
                    type: integer
                  phase:
                    description: Phase of the export or restore.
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
                      to finish.
                    type: boolean
                  reason:
                    description: Reason for the phase.
                    type: string
                  restarted:
                    description: Restarted explains which workloads were restarted
                      instead of frozen, and why. Absent if none was restarted.
                    type: string
                  safetyOf:
                    description: SafetyOf is set for a safety copy. It names the TenantRestore
                      that took this backup before replacing the environment's data.
                    type: string
                  scheduled:
                    description: Scheduled is true if the retention policy for scheduled
                      backups applies to the bundle.
                    type: boolean
                  size:
                    description: Size of the bundle in bytes.
                    format: int64
                    type: integer
                  startedAt:
                    description: StartedAt is when the export or restore began.
                    format: date-time
                    type: string
                  stores:
                    description: Stores are the volumes and databases, in the order
                      in which they are copied.
                    items:
                      description: StoreProgress holds the transfer progress of one
                        store, which is a volume or a database.
                      properties:
                        ahead:
                          description: Ahead is the full copy of the volume that was
                            taken before the environment was paused. Its size is zero
                            if no full copy was needed.
                          properties:
                            dataSize:
                              description: DataSize is the file's size in bytes, before
                                compression.
                              format: int64
                              type: integer
                            sha256:
                              description: SHA256 is the digest of the stored bytes.
                              type: string
                            size:
                              description: Size is the number of bytes stored in the
                                bucket.
                              format: int64
                              type: integer
                          type: object
                        amended:
                          description: Amended is true if files changed while the
                            archive was being written, and those changes were appended
                            to the archive.
                          type: boolean
                        base:
                          description: |-
                            Base is the earlier backup bundle that contains the full copy of this volume or dump. The current bundle contains only the changes
                            since that copy.
                          type: string
                        component:
                          description: Component that contains the store, or devops
                            for the runtime.
                          type: string
                        damage:
                          description: |-
                            Damage explains why the database server could not accept the restore. The server's volumes are then emptied, and the server restarts
                            without data.
                          type: string
                        dataSize:
                          description: DataSize is the number of bytes copied, before
                            compression.
                          format: int64
                          type: integer
                        diskBytes:
                          description: |-
                            DiskBytes is the space that the data needs on a volume: the blocks of the files without their holes, or the size of the databases.
                            It is absent if it is unknown.
                          format: int64
                          type: integer
                        emptied:
                          description: Emptied is true once the server's volumes have
                            been emptied for the reason given in damage.
                          type: boolean
                        errors:
                          description: Errors lists the statements of a dump that
                            failed during a restore. The rest of the dump was loaded.
                          type: string
                        index:
                          description: Index is the file that later exports use to
                            detect changes.
                          properties:
                            dataSize:
                              description: DataSize is the file's size in bytes, before
                                compression.
                              format: int64
                              type: integer
                            sha256:
                              description: SHA256 is the digest of the stored bytes.
                              type: string
                            size:
                              description: Size is the number of bytes stored in the
                                bucket.
                              format: int64
                              type: integer
                          type: object
                        inodes:
                          description: Inodes is the number of files and directories
                            in the copy of a volume.
                          format: int64
                          type: integer
                        kind:
                          description: Kind is the name of the store's recipe, or
                            "command".
                          type: string
                        name:
                          description: Name within the component.
                          type: string
                        patchedSHA256:
                          description: PatchedSHA256 is set if the stored file is
                            a delta against the full copy. It is the digest of the
                            data that applying the delta yields.
                          type: string
                        sha256:
                          description: SHA256 is the digest of the stored bytes.
                          type: string
                        size:
                          description: Size is the number of bytes stored in the bucket.
                          format: int64
                          type: integer
                        state:
                          description: State is Waiting, Copying, Copied or Checked.
                            Checked means that the store has responded after it was
                            restored.
                          enum:
                          - Waiting
                          - Copying
                          - Copied
                          - Checked
                          type: string
                        wholeDataSize:
                          description: WholeDataSize is the size in bytes of a full
                            copy of the volume, before compression. In a restore,
                            it is the number of bytes to load.
                          format: int64
                          type: integer
                        withHome:
                          description: |-
                            WithHome is true for a volume that is copied together with the home volume, in the same two steps. The volume is first copied while
                            it is in use. Its latest changes are then copied while the environment is paused.
                          type: boolean
                      required:
                      - component
                      - kind
                      - name
                      - state
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  superseded:
                    description: Superseded is the number of times that a deployment
                      made the export or restore start again without counting as an
                      attempt.
                    format: int32
                    type: integer
                  task:
                    description: Task is the UID of the Task object that performs
                      the current attempt.
                    type: string
                  uid:
                    description: UID of the Environment.
                    type: string
                  verifiedAt:
                    description: VerifiedAt is when the whole backup was read back
                      from the bucket and verified.
                    format: date-time
                    type: string
                  wholeSize:
                    description: WholeSize is the estimated size in bytes that the
                      backup would have as a full copy, without references to earlier
                      backups.
                    format: int64
                    type: integer
                required:
                - name
                type: object
              safetyExport:
                description: |-
                  SafetyExport names the export that backs up the contents of the environment's external buckets before the restore. The field is set
                  once that export has been verified.
                type: string
              tried:
                description: Tried records the state of the Environment at the last
                  restore attempt.
                properties:
                  hooks:
                    description: |-
                      Hooks names the components and containers that had an afterRestore hook at the last attempt. The restore is not retried if any of
                      these hooks has since been removed.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  revision:
                    description: Revision is the value of spec.forProvider.revision
                      at the last restore attempt.
                    type: string
                type: object
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
