---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: backupschedules.backup.steading.dev
spec:
  group: backup.steading.dev
  names:
    categories:
    - crossplane
    - managed
    - steading
    - backup
    kind: BackupSchedule
    listKind: BackupScheduleList
    plural: backupschedules
    singular: backupschedule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: READY
      type: string
    - jsonPath: .status.conditions[?(@.type=='Synced')].status
      name: SYNCED
      type: string
    - jsonPath: .status.atProvider.next
      name: NEXT
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A BackupSchedule starts a tenant's scheduled exports when they
          are due, and deletes the backup bundles that have expired.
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
            description: BackupScheduleSpec is the desired state of the BackupSchedule.
            properties:
              forProvider:
                description: ForProvider is the desired state.
                properties:
                  claim:
                    description: Claim references the Tenant that the BackupSchedule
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
                  identity:
                    description: Identity of the tenant.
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
                  settings:
                    description: Settings are the backup settings of the Tenant.
                    properties:
                      keep:
                        default:
                          daily: 7
                          weekly: 4
                        description: |-
                          Keep specifies which scheduled backups of each environment are retained. The newest is always retained. Default: 7 daily and 4
                          weekly. Lowering the numbers deletes backups immediately. Backups from before v0.11.0 are deleted only while spec.backup.schedule is
                          set to a cron expression.
                        properties:
                          daily:
                            description: Daily retains the newest backup of each day,
                              for this many days. Default 0.
                            format: int32
                            maximum: 1000
                            minimum: 0
                            type: integer
                          last:
                            description: Last retains this many of the newest backups.
                              Default 0.
                            format: int32
                            maximum: 1000
                            minimum: 0
                            type: integer
                          monthly:
                            description: Monthly retains the newest backup of each
                              month, for this many months. Default 0.
                            format: int32
                            maximum: 1000
                            minimum: 0
                            type: integer
                          weekly:
                            description: Weekly retains the newest backup of each
                              week, for this many weeks. Default 0.
                            format: int32
                            maximum: 1000
                            minimum: 0
                            type: integer
                          yearly:
                            description: Yearly retains the newest backup of each
                              year, for this many years. Default 0.
                            format: int32
                            maximum: 1000
                            minimum: 0
                            type: integer
                        type: object
                      keepDeleted:
                        description: |-
                          KeepDeleted is how long the last backup is retained, which is taken before an environment is deleted, before it expires, and before
                          one of its components is removed. With "none", no such backup is taken. Default: 30d, and none for previews, for the environments of
                          coding agents, and on clusters that cannot reach the store.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: write one number up to 9999 followed by the unit
                            s, m, h or d, such as 30d; to take no backup before a
                            deletion, write none
                          rule: self.matches('^([1-9][0-9]{0,3}[smhd]|none)$')
                      keepObsolete:
                        description: |-
                          KeepObsolete is how long a backup that no user requested is retained after its purpose has ended. For scheduled backups, the period
                          starts when their environment is deleted or expires. For safety copies, TenantRestores and failed TenantExports, it starts when they
                          finish. With "forever", they are retained until an operator deletes them. Backups that were taken without a period never get one,
                          and a shorter period applies only to new backups. Default: 30d, and forever for backups and Secrets from before v0.11.0.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: write one number up to 9999 followed by the unit
                            s, m, h or d, such as 30d; for no limit, write forever
                          rule: self.matches('^([1-9][0-9]{0,3}[smhd]|forever)$')
                      minInterval:
                        default: 12h
                        description: MinInterval is the shortest time that an environment's
                          own schedule may leave between two exports. Default 12h.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: write one number up to 9999 followed by the unit
                            s, m, h or d, such as 90m or 14d; for no limit, leave
                            the field out
                          rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
                      recipients:
                        description: 'Recipients are age public keys of the tenant
                          that can decrypt its new bundles, in addition to the platform''s
                          keys. Default: none.'
                        items:
                          maxLength: 2048
                          type: string
                          x-kubernetes-validations:
                          - message: write an age public key, which begins with age1
                            rule: self.startsWith('age1')
                        maxItems: 8
                        type: array
                        x-kubernetes-list-type: set
                      recipientsOnly:
                        description: |-
                          RecipientsOnly encrypts the data of new backups only to the keys in spec.backup.recipients, and not to the platform's keys. The
                          platform then verifies these backups only by their digests, runs no test restores of them, and needs an owner's key to restore them.
                          Default false.
                        type: boolean
                      rehearse:
                        description: |-
                          Rehearse is the cron schedule of test restores. Each test restores the newest backup of one environment into a temporary environment,
                          which needs room in the tenant's quota. The restore must finish within spec.backup.window. Default: never.
                        maxLength: 128
                        type: string
                      schedule:
                        description: |-
                          Schedule as a cron expression. With "none", only environments that set their own spec.backup.schedule are backed up. The schedule
                          skips previews and the environments of coding agents. Default: "0 3 * * *", which also skips clusters that cannot reach the store.
                        maxLength: 128
                        type: string
                      timeZone:
                        description: TimeZone of all schedules and of retention, by
                          its name in the IANA database. Default UTC.
                        maxLength: 64
                        type: string
                      window:
                        default: 4h
                        description: |-
                          Window is how long after its scheduled time an export may start. An export that has not started by then counts as missed, so that a
                          delayed nightly backup does not pause an environment during the day. Default 4h.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: write one number up to 9999 followed by the unit
                            s, m, h or d, such as 90m or 14d; for no limit, leave
                            the field out
                          rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
                    type: object
                    x-kubernetes-validations:
                    - message: recipientsOnly needs at least one entry in recipients
                      rule: '!self.?recipientsOnly.orValue(false) || size(self.?recipients.orValue([]))
                        > 0'
                required:
                - claim
                - identity
                - settings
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
            description: BackupScheduleStatus is the observed state of the BackupSchedule.
            properties:
              atProvider:
                description: AtProvider is the observed state.
                properties:
                  defaultsSince:
                    description: |-
                      DefaultsSince is when the platform's backup defaults began to apply to the tenant. The default schedule starts then, and the default
                      of keepObsolete deletes no Secret that was created earlier.
                    format: date-time
                    type: string
                  endedScratch:
                    description: |-
                      EndedScratch names the temporary environment of the last finished rehearsal (a test restore), until that environment has been
                      deleted.
                    type: string
                  lastSuccess:
                    description: |-
                      LastSuccess is the start time of the least recent of the environments' newest backups. Only each environment's newest backup is
                      considered.
                    format: date-time
                    type: string
                  next:
                    description: Next is when the next export is due.
                    format: date-time
                    type: string
                  problems:
                    description: Problems lists all current problems of the scheduled
                      backups. The condition BackedUp has the reason of the first,
                      and describes each.
                    items:
                      description: A BackupProblem is a problem of a tenant's scheduled
                        backups.
                      properties:
                        environment:
                          description: Environment that has the problem. Absent if
                            the problem affects the whole tenant.
                          type: string
                        reason:
                          description: Reason is one of the reasons of the condition
                            BackedUp, such as ExportFailed.
                          type: string
                      required:
                      - reason
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  rehearsal:
                    description: Rehearsal is the last finished test restore.
                    properties:
                      environment:
                        description: Environment whose bundle was restored.
                        type: string
                      message:
                        description: Message names the export, or describes the failure.
                        type: string
                      passed:
                        description: Passed is true if every store was restored, and
                          every dumped database responded.
                        type: boolean
                      startedAt:
                        description: StartedAt is when the rehearsal began.
                        format: date-time
                        type: string
                    required:
                    - environment
                    - message
                    - passed
                    - startedAt
                    type: object
                  scratch:
                    description: Scratch is the temporary environment into which the
                      running rehearsal (a test restore) restores a backup.
                    properties:
                      name:
                        description: Name of the temporary Environment.
                        type: string
                      of:
                        description: Of is the name of the environment whose backup
                          is restored.
                        type: string
                      spec:
                        description: Spec of the temporary Environment, as JSON.
                        type: string
                      startedAt:
                        description: StartedAt is when the rehearsal began.
                        format: date-time
                        type: string
                    required:
                    - name
                    - of
                    - spec
                    - startedAt
                    type: object
                  size:
                    description: Size is the human-readable total size of the newest
                      bundles, such as 1.2Gi.
                    type: string
                  verified:
                    description: Verified is when the backup that lastSuccess refers
                      to was read back and verified.
                    format: date-time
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
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
