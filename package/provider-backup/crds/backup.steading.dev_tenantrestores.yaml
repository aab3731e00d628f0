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
          A TenantRestore replaces the data of one existing environment, or of all environments, with the data of a bundle. It runs once, and takes
          a safety copy first. It is created in the tenant's namespace. To restore into a new environment, set spec.from of an Environment instead.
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
            description: TenantRestoreSpec specifies which data to replace, and from
              which bundle.
            properties:
              all:
                description: 'All restores all of the tenant''s environments, one
                  after the other. Default: only the environment in spec.environment
                  is restored.'
                properties:
                  createdBy:
                    description: |-
                      CreatedBy is a cutoff time, usually the current time. Environments that were created later are skipped. A TenantRestore that is
                      stored in git therefore does not run again on a rebuilt platform, whose environments are all newer.
                    format: date-time
                    type: string
                required:
                - createdBy
                type: object
              component:
                description: |-
                  Component names the component whose data is selected. The value devops selects the runtime and all services. Default: all components,
                  or the runtime if path is set.
                maxLength: 30
                type: string
              environment:
                description: Environment names the environment whose data is replaced.
                  It is required unless spec.all is set.
                maxLength: 63
                minLength: 1
                type: string
              environmentUID:
                description: |-
                  EnvironmentUID is the metadata.uid of the Environment in spec.environment. A rebuilt platform assigns new UIDs, so a TenantRestore
                  that is stored in git does not run again there.
                type: string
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
                          none, and the requester cannot access anything that is shared
                          through a group.'
                        items:
                          maxLength: 512
                          type: string
                        maxItems: 512
                        type: array
                        x-kubernetes-list-type: atomic
                      user:
                        description: User is the requester's name, as kubectl auth
                          whoami prints it. Any other name is rejected.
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
              overwrite:
                description: |-
                  Overwrite replaces the existing files at spec.path. Default false: the version from the backup is placed next to the existing files.
                  No safety copy is taken if spec.path is set.
                type: boolean
              path:
                description: |-
                  Path selects one file or folder. In the runtime, it is absolute or relative to the home. In a component, it is relative to the
                  volume's root.
                maxLength: 4096
                type: string
              refresh:
                description: |-
                  Refresh restores the data of the environment in from.environment, but keeps the home and the synced directory, and runs the one-off
                  services that depend on the data again. A refresh is rejected if this environment's network is less restricted than the source's. If
                  it fails after it has changed data, the environment stays stopped until that data is replaced. Default false.
                type: boolean
              service:
                description: |-
                  Service restricts the restore to the database dumps and writable volumes of one service, as declared by the Environment that is
                  stored in the backup. Default: all data is restored.
                maxLength: 63
                minLength: 1
                type: string
              volume:
                description: 'Volume names the volume of the selected component that
                  contains path. Default: the component''s only volume.'
                maxLength: 253
                type: string
            required:
            - from
            type: object
            x-kubernetes-validations:
            - message: a restore cannot be changed; create another TenantRestore
              rule: self == oldSelf
            - message: the fields 'volume' and 'overwrite' need a path
              rule: has(self.path) || !(has(self.volume) || has(self.overwrite))
            - message: 'a service is restored as a whole: remove the fields ''component''
                and ''path'''
              rule: '!has(self.service) || !(has(self.component) || has(self.path))'
            - message: set environment and environmentUID (the Environment's metadata.uid),
                or set spec.all
              rule: has(self.all) || has(self.environment) && has(self.environmentUID)
            - message: 'spec.all restores each environment completely from its own
                backup: remove the fields environment, from.environment, component,
                service and path'
              rule: '!has(self.all) || !(has(self.environment) || has(self.component)
                || has(self.service) || has(self.path) || has(self.from.environment))'
            - message: 'a refresh replaces whole volumes and databases of one environment:
                remove the fields ''all'' and ''path'''
              rule: '!has(self.refresh) || !self.refresh || !(has(self.all) || has(self.path))'
          status:
            description: TenantRestoreStatus is the progress of a restore.
            properties:
              attempts:
                description: Attempts is the number of attempts so far. Each new attempt
                  copies every volume and database again.
                format: int32
                type: integer
              bundle:
                description: Bundle is the folder in the bucket that contains the
                  backup.
                type: string
              completedAt:
                description: CompletedAt is when the export or restore finished.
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
                description: Differences lists the mismatches between the exported
                  environment and the environment that is being restored.
                items:
                  description: A Difference is a mismatch between the exported and
                    the restored environment that did not prevent the restore.
                  properties:
                    message:
                      description: Message is a human-readable explanation.
                      type: string
                    reason:
                      description: Reason is OlderVersion, OtherMajorVersion, VersionsUnknown
                        or OtherAddress.
                      type: string
                  required:
                  - message
                  - reason
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              environments:
                description: |-
                  Environments is the progress of each environment if spec.all is set. Omitted environments have the phase Skipped, and are also listed
                  in status.notIncluded.
                items:
                  description: EnvironmentRestore is the progress of one environment
                    in a restore of all environments.
                  properties:
                    attempts:
                      description: Attempts is the number of attempts so far. Each
                        new attempt copies every volume and database again.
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
                          did not start with its restored files, or that rejected
                          the configured password.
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
                      description: Message describes the current activity, or the
                        failure.
                      type: string
                    name:
                      description: Name of the environment.
                      type: string
                    notIncluded:
                      description: NotIncluded lists the omitted data, with the reasons.
                      items:
                        description: An Omission is something that an export or a
                          restore leaves out.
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
                    notes:
                      description: Notes list things to check after a successful transfer.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    pausedSeconds:
                      description: PausedSeconds is how long workloads were frozen
                        or scaled to zero. It does not include the time that they
                        took to restart.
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
                      description: Queued is true while an export waits for other
                        exports to finish.
                      type: boolean
                    reason:
                      description: Reason for the phase.
                      type: string
                    safetyExport:
                      description: SafetyExport names the export that contains the
                        environment's data from before the restore.
                      type: string
                    startedAt:
                      description: StartedAt is when the export or restore began.
                      format: date-time
                      type: string
                    stores:
                      description: Stores are the volumes and databases, in the order
                        in which they are copied.
                      items:
                        description: StoreProgress holds the transfer progress of
                          one store, which is a volume or a database.
                        properties:
                          ahead:
                            description: Ahead is the full copy of the volume that
                              was taken before the environment was paused. Its size
                              is zero if no full copy was needed.
                            properties:
                              dataSize:
                                description: DataSize is the file's size in bytes,
                                  before compression.
                                format: int64
                                type: integer
                              sha256:
                                description: SHA256 is the digest of the stored bytes.
                                type: string
                              size:
                                description: Size is the number of bytes stored in
                                  the bucket.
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
                            description: Emptied is true once the server's volumes
                              have been emptied for the reason given in damage.
                            type: boolean
                          errors:
                            description: Errors lists the statements of a dump that
                              failed during a restore. The rest of the dump was loaded.
                            type: string
                          index:
                            description: Index is the file that later exports use
                              to detect changes.
                            properties:
                              dataSize:
                                description: DataSize is the file's size in bytes,
                                  before compression.
                                format: int64
                                type: integer
                              sha256:
                                description: SHA256 is the digest of the stored bytes.
                                type: string
                              size:
                                description: Size is the number of bytes stored in
                                  the bucket.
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
                            description: Size is the number of bytes stored in the
                              bucket.
                            format: int64
                            type: integer
                          state:
                            description: State is Waiting, Copying, Copied or Checked.
                              Checked means that the store has responded after it
                              was restored.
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
                        made the export or restore start again without counting as
                        an attempt.
                      format: int32
                      type: integer
                    task:
                      description: Task is the UID of the Task object that performs
                        the current attempt.
                      type: string
                    uid:
                      description: UID of the Environment.
                      type: string
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              failedChecks:
                description: FailedChecks lists the database servers that did not
                  work with their restored files.
                items:
                  description: A FailedCheck describes a database server that did
                    not start with its restored files, or that rejected the configured
                    password.
                  properties:
                    component:
                      description: Component that contains the store, or devops for
                        the runtime.
                      type: string
                    kind:
                      description: Kind is the name of the store's recipe, or "command".
                      type: string
                    message:
                      description: Message is a human-readable explanation.
                      type: string
                    name:
                      description: Name within the component.
                      type: string
                    settings:
                      description: Settings is a digest of the server's definition
                        in the claim at the time of the check. The result does not
                        apply to other definitions.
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
                description: PausedSeconds is how long workloads were frozen or scaled
                  to zero. It does not include the time that they took to restart.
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
                description: SafetyExport names the export that contains the data
                  from before the restore. It is set once that export has been verified.
                type: string
              sequence:
                description: Sequence is the object's first observed resourceVersion.
                  It orders requests that were created in the same second.
                type: string
              startedAt:
                description: StartedAt is when the export or restore began.
                format: date-time
                type: string
              stores:
                description: Stores are the volumes and databases, in the order in
                  which they are copied.
                items:
                  description: StoreProgress holds the transfer progress of one store,
                    which is a volume or a database.
                  properties:
                    ahead:
                      description: Ahead is the full copy of the volume that was taken
                        before the environment was paused. Its size is zero if no
                        full copy was needed.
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
                          description: Size is the number of bytes stored in the bucket.
                          format: int64
                          type: integer
                      type: object
                    amended:
                      description: Amended is true if files changed while the archive
                        was being written, and those changes were appended to the
                        archive.
                      type: boolean
                    base:
                      description: |-
                        Base is the earlier backup bundle that contains the full copy of this volume or dump. The current bundle contains only the changes
                        since that copy.
                      type: string
                    component:
                      description: Component that contains the store, or devops for
                        the runtime.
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
                      description: Errors lists the statements of a dump that failed
                        during a restore. The rest of the dump was loaded.
                      type: string
                    index:
                      description: Index is the file that later exports use to detect
                        changes.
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
                          description: Size is the number of bytes stored in the bucket.
                          format: int64
                          type: integer
                      type: object
                    inodes:
                      description: Inodes is the number of files and directories in
                        the copy of a volume.
                      format: int64
                      type: integer
                    kind:
                      description: Kind is the name of the store's recipe, or "command".
                      type: string
                    name:
                      description: Name within the component.
                      type: string
                    patchedSHA256:
                      description: PatchedSHA256 is set if the stored file is a delta
                        against the full copy. It is the digest of the data that applying
                        the delta yields.
                      type: string
                    sha256:
                      description: SHA256 is the digest of the stored bytes.
                      type: string
                    size:
                      description: Size is the number of bytes stored in the bucket.
                      format: int64
                      type: integer
                    state:
                      description: State is Waiting, Copying, Copied or Checked. Checked
                        means that the store has responded after it was restored.
                      enum:
                      - Waiting
                      - Copying
                      - Copied
                      - Checked
                      type: string
                    wholeDataSize:
                      description: WholeDataSize is the size in bytes of a full copy
                        of the volume, before compression. In a restore, it is the
                        number of bytes to load.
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
                description: Superseded is the number of times that a deployment made
                  the export or restore start again without counting as an attempt.
                format: int32
                type: integer
              task:
                description: Task is the UID of the Task object that performs the
                  current attempt.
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
