---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: tenantexports.backup.steading.dev
spec:
  group: backup.steading.dev
  names:
    categories:
    - steading
    kind: TenantExport
    listKind: TenantExportList
    plural: tenantexports
    shortNames:
    - texp
    singular: tenantexport
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.phase
      name: PHASE
      type: string
    - jsonPath: .spec.trigger
      name: TRIGGER
      type: string
    - jsonPath: .status.size
      name: SIZE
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
          A TenantExport backs environments up, once: each into an encrypted bundle of its own. It lives in the tenant's namespace.
          Deleting it stops it, and deletes no bundle.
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
            default: {}
            description: TenantExportSpec says what to back up.
            properties:
              encryption:
                description: 'Encryption makes bundles whose data the platform cannot
                  open. Default: as the Tenant''s spec.backup says.'
                properties:
                  lockedIdentity:
                    description: LockedIdentity is the private key of a recipient,
                      as an armored age file that a passphrase opens. It is kept with
                      the bundle.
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
              environments:
                description: 'Environments by name. They are exported one after the
                  other. Default: all of the tenant.'
                items:
                  maxLength: 63
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: set
              keepFor:
                description: 'KeepFor is how long the bundles stay, such as 7d. Default:
                  until an operator deletes them.'
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: write one number up to 9999 and one of s, m, h, d, such
                    as 90m or 14d; for no limit, leave the field out
                  rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
              requester:
                description: 'Requester is required of members. An environment in
                  which that member may not work is skipped. Default: none, as for
                  an owner.'
                properties:
                  groups:
                    description: 'Groups of that user. Default: none, and what is
                      shared with a group stays closed.'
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
              trigger:
                default: Request
                description: Trigger is Request. The platform alone writes Schedule,
                  Deletion, and Found for bundles in the bucket that had no TenantExport.
                enum:
                - Request
                - Schedule
                - Found
                - Deletion
                type: string
            type: object
            x-kubernetes-validations:
            - message: an export cannot be changed; create another
              rule: self == oldSelf
          status:
            description: TenantExportStatus is how far an export is.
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
              environments:
                description: Environments, each with its bundle.
                items:
                  description: EnvironmentExport is the export of one environment.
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
                    encryption:
                      description: Encryption is set if the platform cannot open the
                        bundle's data. The bundle was then verified by its digests
                        only.
                      properties:
                        lockedIdentity:
                          description: LockedIdentity is the private key of a recipient,
                            as an armored age file that a passphrase opens. It is
                            kept with the bundle.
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
                      description: FrozenMilliseconds is how long the processes of
                        the runtime and the services were frozen.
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
                    restarted:
                      description: Restarted says why the runtime or services were
                        stopped and started again instead of frozen. Absent if none
                        was.
                      type: string
                    safetyOf:
                      description: SafetyOf names the TenantRestore that made the
                        bundle before it replaced the data.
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
                type: array
                x-kubernetes-list-type: atomic
              message:
                description: Message says what happens now, or what went wrong.
                type: string
              phase:
                description: Phase is Pending, Running, Complete, or Failed if one
                  environment failed. Complete turns into Failed when files leave
                  the bucket.
                enum:
                - Pending
                - Running
                - Verifying
                - Complete
                - Failed
                - Skipped
                type: string
              size:
                description: 'Size of all bundles, for people: 1.2Gi.'
                type: string
            type: object
        type: object
        x-kubernetes-validations:
        - message: the name has more than 100 characters; choose a shorter one
          rule: size(self.metadata.name) <= 100
    served: true
    storage: true
    subresources:
      status: {}
