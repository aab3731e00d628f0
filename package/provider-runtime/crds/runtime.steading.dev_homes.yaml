---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: homes.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    categories:
    - crossplane
    - managed
    - steading
    - runtime
    kind: Home
    listKind: HomeList
    plural: homes
    singular: home
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: READY
      type: string
    - jsonPath: .status.conditions[?(@.type=='Synced')].status
      name: SYNCED
      type: string
    - jsonPath: .status.atProvider.namespace
      name: NAMESPACE
      type: string
    - jsonPath: .status.atProvider.environments.total
      name: ENVIRONMENTS
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A Home is a tenant's namespace on the control plane, with its owners' permissions, its backstop quota, its network policy, and the
          tenant's settings that admission reads.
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
            description: HomeSpec is the desired state of a Home.
            properties:
              forProvider:
                description: ForProvider is the desired state, taken from the tenant's
                  claim.
                properties:
                  claim:
                    description: Claim references the Tenant that the Home belongs
                      to.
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
                  namespace:
                    description: Namespace to create, tenant-<tenant>.
                    type: string
                  settings:
                    description: Settings of the tenant.
                    properties:
                      backup:
                        description: |-
                          Backup specifies when the tenant's environments are backed up, and how long the backups are retained. Default: on a platform with
                          backup storage, each environment is backed up every night and before its deletion.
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
                                description: Daily retains the newest backup of each
                                  day, for this many days. Default 0.
                                format: int32
                                maximum: 1000
                                minimum: 0
                                type: integer
                              last:
                                description: Last retains this many of the newest
                                  backups. Default 0.
                                format: int32
                                maximum: 1000
                                minimum: 0
                                type: integer
                              monthly:
                                description: Monthly retains the newest backup of
                                  each month, for this many months. Default 0.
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
                            - message: write one number up to 9999 followed by the
                                unit s, m, h or d, such as 30d; to take no backup
                                before a deletion, write none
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
                            - message: write one number up to 9999 followed by the
                                unit s, m, h or d, such as 30d; for no limit, write
                                forever
                              rule: self.matches('^([1-9][0-9]{0,3}[smhd]|forever)$')
                          minInterval:
                            default: 12h
                            description: MinInterval is the shortest time that an
                              environment's own schedule may leave between two exports.
                              Default 12h.
                            maxLength: 32
                            type: string
                            x-kubernetes-validations:
                            - message: write one number up to 9999 followed by the
                                unit s, m, h or d, such as 90m or 14d; for no limit,
                                leave the field out
                              rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
                          recipients:
                            description: 'Recipients are age public keys of the tenant
                              that can decrypt its new bundles, in addition to the
                              platform''s keys. Default: none.'
                            items:
                              maxLength: 2048
                              type: string
                              x-kubernetes-validations:
                              - message: write an age public key, which begins with
                                  age1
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
                            description: TimeZone of all schedules and of retention,
                              by its name in the IANA database. Default UTC.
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
                            - message: write one number up to 9999 followed by the
                                unit s, m, h or d, such as 90m or 14d; for no limit,
                                leave the field out
                              rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
                        type: object
                        x-kubernetes-validations:
                        - message: recipientsOnly needs at least one entry in recipients
                          rule: '!self.?recipientsOnly.orValue(false) || size(self.?recipients.orValue([]))
                            > 0'
                      builds:
                        description: |-
                          Builds lets kubectl steading up build images in the cluster. Set it to {} to use the default settings. Builders run without root, but
                          also without seccomp and AppArmor. Default: none, and each developer's local docker builds the images. After the field is removed, no
                          image is pushed and no builder is added.
                        properties:
                          class:
                            description: |-
                              Class selects the nodes on which builders run. spec.classes must allow the class. A change applies when a builder next stops.
                              Default: the tenant's default class, or none.
                            maxLength: 63
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            type: string
                          pushSecretRef:
                            description: |-
                              PushSecretRef names a Secret of type kubernetes.io/dockerconfigjson in steading-system with a credential that can push below
                              spec.registry.prefix. The credential never leaves that namespace. Default: none, for a registry without authentication.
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
                          size:
                            description: |-
                              Size is the CPU, memory and storage of each builder. The storage holds the build cache. A change restarts running builders, but never
                              shrinks an existing cache. Default: 2 CPU, 4Gi memory and 20Gi storage, but no more than spec.quota.perEnvironment.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: CPU is the sum of the containers' CPU
                                  limits, in cores ("16") or millicores ("500m").
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory is the sum of the containers'
                                  memory limits, in bytes with a unit ("36864Mi").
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
                            x-kubernetes-validations:
                            - message: each quantity must be zero or more and below
                                1E, written without a sign or an exponent, such as
                                8, 500m or 20Gi
                              rule: '[self.cpu, self.memory, self.storage].all(q,
                                string(q).matches(''^[0-9]{1,30}([.][0-9]{1,9})?([KMGTPE]i|[numkMGTPE])?$'')
                                && quantity(string(q)).compareTo(quantity(''1E''))
                                < 0)'
                          stopAfterIdle:
                            description: StopAfterIdle is how long a builder keeps
                              running after a build. Default 10m.
                            maxLength: 32
                            type: string
                            x-kubernetes-validations:
                            - message: write one number up to 9999 followed by the
                                unit s, m, h or d, such as 90m or 14d; for no limit,
                                leave the field out
                              rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
                        type: object
                        x-kubernetes-map-type: atomic
                      classes:
                        description: 'Classes specifies which of the operator''s classes
                          environments may use, and the default class. Default: none.'
                        properties:
                          allowed:
                            description: |-
                              Allowed are the classes that spec.class of an Environment may name. Removing a class stops no environment, but an environment that
                              names the removed class can no longer change its spec.version or spec.size.
                            items:
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                            maxItems: 64
                            type: array
                            x-kubernetes-list-type: set
                          default:
                            description: |-
                              Default is the class of environments on a cluster that name no class. It does not need to be listed in allowed. A change applies to
                              an existing environment when it next stops. Default: none, and such environments have no class.
                            maxLength: 63
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            type: string
                        type: object
                      deletionPolicy:
                        default: Retain
                        description: |-
                          DeletionPolicy specifies what happens when the Tenant is deleted. Retain: the deletion waits until its environments, contexts and
                          runner pools are gone. The namespace remains, but the owners lose their permissions in it. Delete: environments, contexts and runner
                          pools are deleted, and then the namespace. Default Retain. Once the Tenant is being deleted, a change has no effect.
                        enum:
                        - Retain
                        - Delete
                        type: string
                      displayName:
                        description: DisplayName is a human-readable name. It has
                          no other effect.
                        maxLength: 253
                        type: string
                      docker:
                        default: Denied
                        description: |-
                          Docker specifies whether environments may have the privileged docker sidecar: Denied or Allowed. A privileged container can take over
                          its node. Default Denied. A change to Denied stops no running sidecar, but an environment with the sidecar cannot change its
                          spec.version or spec.size until it disables the sidecar.
                        enum:
                        - Denied
                        - Allowed
                        type: string
                      environments:
                        description: |-
                          Environments sets defaults and limits for the hours, idleness and expiry of the tenant's environments. A change also applies to
                          existing environments. An environment whose activity was never measured restarts once to begin measuring. Default: none.
                        properties:
                          defaults:
                            description: 'Defaults apply to the fields that an environment
                              does not set itself. Default: none.'
                            properties:
                              expireAfter:
                                description: |-
                                  ExpireAfter deletes the environment's namespace and data when the environment reaches this age, such as 14d. The deletion happens at
                                  least a day after status.schedule.expiresAt first announces it. The Environment object remains, with the phase Expired. Default: the
                                  tenant's default, or else never.
                                maxLength: 32
                                type: string
                                x-kubernetes-validations:
                                - message: write one number up to 9999 followed by
                                    the unit s, m, h or d, such as 90m or 14d; for
                                    no limit, leave the field out
                                  rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
                              hours:
                                description: |-
                                  Hours lists the time windows in which the environment runs. Outside these windows it is stopped, unless its annotation
                                  steading.dev/awake-until is set to a time in the future. Default: the tenant's default, or else the environment always runs.
                                items:
                                  description: A Window is a recurring span of time.
                                  properties:
                                    durationSeconds:
                                      description: DurationSeconds of the window,
                                        from a minute to a week.
                                      format: int32
                                      maximum: 604800
                                      minimum: 60
                                      type: integer
                                    start:
                                      description: 'Start of the window, as a cron
                                        expression: "0 8 * * 1-5", "0 8 * * SAT-SUN"
                                        or "@daily". Sunday is 0 or 7.'
                                      maxLength: 128
                                      type: string
                                      x-kubernetes-validations:
                                      - message: write a cron expression, such as
                                          '0 8 * * 1-5' for 8:00 from Monday to Friday
                                        rule: size(self) >= 9 || self.startsWith('@')
                                    timeZone:
                                      description: TimeZone of start, by its name
                                        in the IANA database. Default UTC.
                                      maxLength: 64
                                      type: string
                                  required:
                                  - durationSeconds
                                  - start
                                  type: object
                                maxItems: 16
                                type: array
                                x-kubernetes-list-type: atomic
                              stopAfterIdle:
                                description: |-
                                  StopAfterIdle stops the environment after this long without a shell, a connection or other activity, such as 2h. The environment
                                  starts again at the beginning of its next window in hours, after a change to its workloads, or when the annotation
                                  steading.dev/awake-until is set. Default: the tenant's default, or else never.
                                maxLength: 32
                                type: string
                                x-kubernetes-validations:
                                - message: write one number up to 9999 followed by
                                    the unit s, m, h or d, such as 90m or 14d; for
                                    no limit, leave the field out
                                  rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
                            type: object
                          expose:
                            description: 'Expose sets who may open the environments''
                              URLs, and whether a request starts an environment. Default:
                              none.'
                            properties:
                              access:
                                description: |-
                                  Access applies to environments that do not set spec.expose.access. Default Team, or Public for an environment on a machine, which
                                  does not support sign-in.
                                enum:
                                - Owners
                                - Team
                                - SignedIn
                                - Public
                                type: string
                              wake:
                                description: Wake applies to environments that do
                                  not set spec.expose.wake. Default false.
                                type: boolean
                              wakeOutsideHours:
                                description: |-
                                  WakeOutsideHours lets a request also start an environment outside its spec.hours. The environment stops again when it has received no
                                  request for spec.stopAfterIdle, or for an hour if that field is not set. Default false.
                                type: boolean
                              widestAccess:
                                description: |-
                                  WidestAccess is the widest access that an environment may have. It replaces any wider setting. From narrowest to widest, the values
                                  are Owners, Team, SignedIn and Public, so SignedIn forbids public URLs. Default Public.
                                enum:
                                - Owners
                                - Team
                                - SignedIn
                                - Public
                                type: string
                            type: object
                          maxAge:
                            description: |-
                              MaxAge is the age at which every environment expires at the latest, with a day's notice, even if it has the annotation
                              steading.dev/protected. Default: no limit.
                            maxLength: 32
                            type: string
                            x-kubernetes-validations:
                            - message: write one number up to 9999 followed by the
                                unit s, m, h or d, such as 90m or 14d; for no limit,
                                leave the field out
                              rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
                          maxIdle:
                            description: |-
                              MaxIdle is the upper limit of spec.stopAfterIdle of an Environment. It applies to environments that set a longer value, or none.
                              Default: no limit.
                            maxLength: 32
                            type: string
                            x-kubernetes-validations:
                            - message: write one number up to 9999 followed by the
                                unit s, m, h or d, such as 90m or 14d; for no limit,
                                leave the field out
                              rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
                          updateWindow:
                            description: |-
                              UpdateWindow is the window of each update policy that has "when: InWindow" and no window of its own. Default: none, and those
                              policies update only on request.
                            properties:
                              durationSeconds:
                                description: DurationSeconds of the window, from a
                                  minute to a week.
                                format: int32
                                maximum: 604800
                                minimum: 60
                                type: integer
                              start:
                                description: 'Start of the window, as a cron expression:
                                  "0 8 * * 1-5", "0 8 * * SAT-SUN" or "@daily". Sunday
                                  is 0 or 7.'
                                maxLength: 128
                                type: string
                                x-kubernetes-validations:
                                - message: write a cron expression, such as '0 8 *
                                    * 1-5' for 8:00 from Monday to Friday
                                  rule: size(self) >= 9 || self.startsWith('@')
                              timeZone:
                                description: TimeZone of start, by its name in the
                                  IANA database. Default UTC.
                                maxLength: 64
                                type: string
                            required:
                            - durationSeconds
                            - start
                            type: object
                          whileStopped:
                            description: |-
                              WhileStopped specifies how a stopped environment's CPU and memory are counted. Keep: they count toward quota.total. GiveBack: other
                              environments may use them, and a start waits until the quota has room. Default Keep.
                            enum:
                            - Keep
                            - GiveBack
                            type: string
                        type: object
                      members:
                        description: |-
                          Members may create their own environments and Secrets, work in environments that are shared with them, and do everything that viewers
                          can. They cannot read Secrets. Default: none. A change applies within seconds, and leaves a removed member's environments unchanged.
                        items:
                          description: A Subject of RBAC that has a role in a tenant.
                          properties:
                            kind:
                              description: Kind is User, Group or ServiceAccount.
                              enum:
                              - User
                              - Group
                              - ServiceAccount
                              type: string
                            name:
                              description: Name of the user, group or service account.
                              maxLength: 253
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: system users and groups cannot own a tenant
                                rule: '!self.startsWith(''system:'') || self.startsWith(''system:serviceaccount:'')'
                            namespace:
                              description: Namespace of a ServiceAccount, which needs
                                one. Users and groups have none.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: 'write a ServiceAccount as {kind: ServiceAccount,
                              name: NAME, namespace: NAMESPACE}'
                            messageExpression: '''write this owner as {kind: ServiceAccount,
                              name: %s, namespace: %s}''.format([self.name.split('':'')[3],
                              self.name.split('':'')[2]])'
                            rule: '!self.name.startsWith(''system:serviceaccount:'')'
                          - message: a ServiceAccount needs its namespace; users and
                              groups must not have a namespace
                            rule: self.name.startsWith('system:') || (self.kind ==
                              'ServiceAccount') == (has(self.__namespace__) && size(self.__namespace__)
                              > 0)
                          - message: 'invalid ServiceAccount name: use lower-case
                              letters, digits, hyphens and dots'
                            rule: self.name.startsWith('system:') || self.kind !=
                              'ServiceAccount' || !format.dns1123Subdomain().validate(self.name).hasValue()
                        maxItems: 64
                        type: array
                      network:
                        description: |-
                          Network restricts the network of the tenant's environments, builders and runner pools by default, and can require the restriction. A
                          change also applies to existing claims. A running environment restarts once when it gets or loses an allowlist of hosts. Default:
                          none.
                        properties:
                          default:
                            description: |-
                              Default applies to claims without spec.network. An isolated claim gets the default's allow and egress unless it sets these fields
                              itself.
                            properties:
                              allow:
                                description: |-
                                  Allow lists additional destinations for isolated pods, such as a git server with a private IP address. The metadata services of
                                  clouds stay blocked. Default: none.
                                items:
                                  description: A Destination is a network or a namespace
                                    that isolated pods may connect to.
                                  properties:
                                    cidr:
                                      description: 'CIDR is a network outside the
                                        cluster: 10.0.8.0/24, or 10.0.8.7/32 for one
                                        address.'
                                      maxLength: 43
                                      type: string
                                      x-kubernetes-validations:
                                      - message: write a network such as 10.0.8.0/24,
                                          or 10.0.8.7/32 for one address
                                        rule: isCIDR(self)
                                    namespace:
                                      description: Namespace selects all pods of that
                                        namespace on the environment's cluster. Their
                                        own network policies still apply.
                                      maxLength: 63
                                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                      type: string
                                    port:
                                      description: 'Port is a TCP port. In a namespace
                                        it is the pod''s port, not the Service''s.
                                        Default: all ports and protocols.'
                                      format: int32
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                  type: object
                                  x-kubernetes-validations:
                                  - message: set either cidr or namespace
                                    rule: has(self.cidr) != has(self.__namespace__)
                                maxItems: 16
                                type: array
                                x-kubernetes-list-type: atomic
                              egress:
                                description: |-
                                  Egress replaces the access to DNS and to all public IP addresses with an allowlist of hosts. Adding or removing the field restarts
                                  the pods. Default: the Tenant's spec.network.default.egress, or else no allowlist.
                                properties:
                                  hosts:
                                    description: |-
                                      Hosts that the pods may connect to. Removing a host closes its connections. Default: none. A change restarts nothing, unless it adds
                                      the first or removes the last host with inspect or credential, or changes a credential's env.
                                    items:
                                      description: An AllowedHost is an entry of an
                                        allowlist.
                                      properties:
                                        at:
                                          description: |-
                                            At lists the private networks that the name may resolve to, such as 10.0.8.7/32. Default: none, and the name must resolve to a public
                                            IPv4 address, or to an address in network.allow.
                                          items:
                                            maxLength: 43
                                            type: string
                                            x-kubernetes-validations:
                                            - message: write a network such as 10.0.8.0/24,
                                                or 10.0.8.7/32 for one address
                                              rule: isCIDR(self)
                                          maxItems: 4
                                          type: array
                                          x-kubernetes-list-type: set
                                        credential:
                                          description: |-
                                            Credential is added by the proxy to each HTTPS request to the host, so that the pods never have it. It implies inspect. Default:
                                            none.
                                          properties:
                                            env:
                                              description: |-
                                                Env is the name of an environment variable that the runtime and the services get with a placeholder as its value, for programs that
                                                do not start without a key. Default: none. A change restarts the pods.
                                              maxLength: 128
                                              pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                              type: string
                                            header:
                                              description: 'Header is the name of
                                                a header that contains only the value,
                                                such as x-api-key. Default: none.'
                                              maxLength: 64
                                              pattern: ^[A-Za-z][-A-Za-z0-9_]*$
                                              type: string
                                            secretKeyRef:
                                              description: SecretKeyRef names the
                                                key of a Secret in the tenant's namespace.
                                                A changed Secret takes effect without
                                                a restart.
                                              properties:
                                                key:
                                                  description: Key in the Secret.
                                                  maxLength: 253
                                                  pattern: ^[-._a-zA-Z0-9]+$
                                                  type: string
                                                name:
                                                  description: Name of the Secret.
                                                  maxLength: 253
                                                  pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                                                  type: string
                                              required:
                                              - key
                                              - name
                                              type: object
                                            username:
                                              description: 'Username selects HTTP
                                                basic authentication with the value
                                                as the password, as git uses it. Default:
                                                none.'
                                              maxLength: 128
                                              pattern: ^[^:\s]+$
                                              type: string
                                          required:
                                          - secretKeyRef
                                          type: object
                                          x-kubernetes-validations:
                                          - message: HTTP itself uses this header;
                                              name the header in which the host expects
                                              its key, such as x-api-key
                                            rule: '!has(self.header) || !self.header.matches(''^(?i:host|connection|content-length|transfer-encoding|upgrade)$'')'
                                          - message: set either header or username
                                            rule: '!(has(self.header) && has(self.username))'
                                        fromDefault:
                                          description: |-
                                            FromDefault adds the fields at, inspect and credential of the host with the same name in the Tenant's spec.network.default. The flag
                                            --allow-host sets it if the default has such a host. Default false.
                                          type: boolean
                                        inspect:
                                          description: |-
                                            Inspect makes the proxy terminate TLS on all of the host's ports except 22 and 80, and refuse HTTP requests for another host. The
                                            runtime and the services are configured to trust the proxy's CA. Default false.
                                          type: boolean
                                        name:
                                          description: |-
                                            Name is a hostname in lower case, such as api.example.com, or a wildcard such as *.example.com. A wildcard matches subdomains of any
                                            depth, but not example.com itself.
                                          maxLength: 253
                                          type: string
                                          x-kubernetes-validations:
                                          - message: write a hostname in lower case,
                                              such as api.example.com or *.example.com,
                                              without scheme or port; an IP address
                                              belongs in network.allow
                                            rule: self.matches('^([*][.])?([a-z0-9_][-a-z0-9_]*[.])+[a-z][-a-z0-9]*$')
                                        ports:
                                          description: 'Ports are the host''s TCP
                                            ports. Port 80 must carry HTTP, and port
                                            443 TLS. Other ports may carry any protocol.
                                            Default: 80 and 443.'
                                          items:
                                            format: int32
                                            maximum: 65535
                                            minimum: 1
                                            type: integer
                                          maxItems: 8
                                          type: array
                                          x-kubernetes-list-type: set
                                      required:
                                      - name
                                      type: object
                                      x-kubernetes-validations:
                                      - message: a credential is added only to HTTPS
                                          requests; list the host's HTTPS port, such
                                          as 443
                                        rule: '!has(self.credential) || !has(self.ports)
                                          || size(self.ports) == 0 || self.ports.exists(p,
                                          p != 22 && p != 80)'
                                      - message: a wildcard supports only ports 80
                                          and 443, because other protocols do not
                                          send a hostname; list each host by its full
                                          name
                                        rule: '!self.name.startsWith(''*'') || !has(self.ports)
                                          || self.ports.all(p, p == 80 || p == 443)'
                                      - message: a credential cannot be sent to a
                                          wildcard; list each host by its full name
                                        rule: '!self.name.startsWith(''*'') || !has(self.credential)'
                                    maxItems: 64
                                    type: array
                                    x-kubernetes-list-map-keys:
                                    - name
                                    x-kubernetes-list-type: map
                                  mode:
                                    description: |-
                                      Mode is Enforce or Audit. Enforce refuses unlisted hosts. Audit also allows unlisted public hosts on ports 80 and 443, and records
                                      them in status.egress.refusals. Default Enforce. A change restarts nothing.
                                    enum:
                                    - Enforce
                                    - Audit
                                    type: string
                                  presets:
                                    description: 'Presets allow the hosts of common
                                      package registries and forges, on ports 80 and
                                      443. Default: none. A change restarts nothing.'
                                    items:
                                      description: An EgressPreset names the hosts
                                        of a package registry or a forge.
                                      enum:
                                      - alpine
                                      - cargo
                                      - codeberg
                                      - debian
                                      - dockerhub
                                      - ghcr
                                      - github
                                      - gitlab
                                      - go
                                      - maven
                                      - npm
                                      - nuget
                                      - pypi
                                      - rubygems
                                      - ubuntu
                                      type: string
                                    maxItems: 32
                                    type: array
                                    x-kubernetes-list-type: set
                                type: object
                                x-kubernetes-map-type: atomic
                              isolated:
                                default: false
                                description: |-
                                  Isolated pods can connect only to each other, DNS, public IPv4 addresses and the destinations in allow. They cannot connect to other
                                  environments or private networks. Default false.
                                type: boolean
                            type: object
                            x-kubernetes-validations:
                            - message: 'the field ''allow'' applies only to an isolated
                                environment; set ''isolated: true'', or remove ''allow'''
                              rule: '!has(self.allow) || has(self.isolated) && self.isolated'
                            - message: 'the field ''egress'' applies only to an isolated
                                network; set ''isolated: true'', or remove ''egress'''
                              rule: '!has(self.egress) || has(self.isolated) && self.isolated'
                          limit:
                            description: |-
                              Limit lists what claims may allow in addition to the entries of the default. Other entries have no effect, and are reported on the
                              claim. Default: claims may allow anything.
                            properties:
                              allow:
                                description: 'Allow lists the networks and namespaces
                                  that claims may put in network.allow. Default: none.'
                                items:
                                  description: A Destination is a network or a namespace
                                    that isolated pods may connect to.
                                  properties:
                                    cidr:
                                      description: 'CIDR is a network outside the
                                        cluster: 10.0.8.0/24, or 10.0.8.7/32 for one
                                        address.'
                                      maxLength: 43
                                      type: string
                                      x-kubernetes-validations:
                                      - message: write a network such as 10.0.8.0/24,
                                          or 10.0.8.7/32 for one address
                                        rule: isCIDR(self)
                                    namespace:
                                      description: Namespace selects all pods of that
                                        namespace on the environment's cluster. Their
                                        own network policies still apply.
                                      maxLength: 63
                                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                      type: string
                                    port:
                                      description: 'Port is a TCP port. In a namespace
                                        it is the pod''s port, not the Service''s.
                                        Default: all ports and protocols.'
                                      format: int32
                                      maximum: 65535
                                      minimum: 1
                                      type: integer
                                  type: object
                                  x-kubernetes-validations:
                                  - message: set either cidr or namespace
                                    rule: has(self.cidr) != has(self.__namespace__)
                                maxItems: 16
                                type: array
                                x-kubernetes-list-type: atomic
                              hosts:
                                description: |-
                                  Hosts that claims may list, with the ports and private networks that they may use. A wildcard covers the hosts and wildcards below
                                  it. An entry with inspect covers only hosts that are inspected. Default: none.
                                items:
                                  description: An AllowedHost is an entry of an allowlist.
                                  properties:
                                    at:
                                      description: |-
                                        At lists the private networks that the name may resolve to, such as 10.0.8.7/32. Default: none, and the name must resolve to a public
                                        IPv4 address, or to an address in network.allow.
                                      items:
                                        maxLength: 43
                                        type: string
                                        x-kubernetes-validations:
                                        - message: write a network such as 10.0.8.0/24,
                                            or 10.0.8.7/32 for one address
                                          rule: isCIDR(self)
                                      maxItems: 4
                                      type: array
                                      x-kubernetes-list-type: set
                                    credential:
                                      description: |-
                                        Credential is added by the proxy to each HTTPS request to the host, so that the pods never have it. It implies inspect. Default:
                                        none.
                                      properties:
                                        env:
                                          description: |-
                                            Env is the name of an environment variable that the runtime and the services get with a placeholder as its value, for programs that
                                            do not start without a key. Default: none. A change restarts the pods.
                                          maxLength: 128
                                          pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                          type: string
                                        header:
                                          description: 'Header is the name of a header
                                            that contains only the value, such as
                                            x-api-key. Default: none.'
                                          maxLength: 64
                                          pattern: ^[A-Za-z][-A-Za-z0-9_]*$
                                          type: string
                                        secretKeyRef:
                                          description: SecretKeyRef names the key
                                            of a Secret in the tenant's namespace.
                                            A changed Secret takes effect without
                                            a restart.
                                          properties:
                                            key:
                                              description: Key in the Secret.
                                              maxLength: 253
                                              pattern: ^[-._a-zA-Z0-9]+$
                                              type: string
                                            name:
                                              description: Name of the Secret.
                                              maxLength: 253
                                              pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                                              type: string
                                          required:
                                          - key
                                          - name
                                          type: object
                                        username:
                                          description: 'Username selects HTTP basic
                                            authentication with the value as the password,
                                            as git uses it. Default: none.'
                                          maxLength: 128
                                          pattern: ^[^:\s]+$
                                          type: string
                                      required:
                                      - secretKeyRef
                                      type: object
                                      x-kubernetes-validations:
                                      - message: HTTP itself uses this header; name
                                          the header in which the host expects its
                                          key, such as x-api-key
                                        rule: '!has(self.header) || !self.header.matches(''^(?i:host|connection|content-length|transfer-encoding|upgrade)$'')'
                                      - message: set either header or username
                                        rule: '!(has(self.header) && has(self.username))'
                                    fromDefault:
                                      description: |-
                                        FromDefault adds the fields at, inspect and credential of the host with the same name in the Tenant's spec.network.default. The flag
                                        --allow-host sets it if the default has such a host. Default false.
                                      type: boolean
                                    inspect:
                                      description: |-
                                        Inspect makes the proxy terminate TLS on all of the host's ports except 22 and 80, and refuse HTTP requests for another host. The
                                        runtime and the services are configured to trust the proxy's CA. Default false.
                                      type: boolean
                                    name:
                                      description: |-
                                        Name is a hostname in lower case, such as api.example.com, or a wildcard such as *.example.com. A wildcard matches subdomains of any
                                        depth, but not example.com itself.
                                      maxLength: 253
                                      type: string
                                      x-kubernetes-validations:
                                      - message: write a hostname in lower case, such
                                          as api.example.com or *.example.com, without
                                          scheme or port; an IP address belongs in
                                          network.allow
                                        rule: self.matches('^([*][.])?([a-z0-9_][-a-z0-9_]*[.])+[a-z][-a-z0-9]*$')
                                    ports:
                                      description: 'Ports are the host''s TCP ports.
                                        Port 80 must carry HTTP, and port 443 TLS.
                                        Other ports may carry any protocol. Default:
                                        80 and 443.'
                                      items:
                                        format: int32
                                        maximum: 65535
                                        minimum: 1
                                        type: integer
                                      maxItems: 8
                                      type: array
                                      x-kubernetes-list-type: set
                                  required:
                                  - name
                                  type: object
                                  x-kubernetes-validations:
                                  - message: a credential is added only to HTTPS requests;
                                      list the host's HTTPS port, such as 443
                                    rule: '!has(self.credential) || !has(self.ports)
                                      || size(self.ports) == 0 || self.ports.exists(p,
                                      p != 22 && p != 80)'
                                  - message: a wildcard supports only ports 80 and
                                      443, because other protocols do not send a hostname;
                                      list each host by its full name
                                    rule: '!self.name.startsWith(''*'') || !has(self.ports)
                                      || self.ports.all(p, p == 80 || p == 443)'
                                  - message: a credential cannot be sent to a wildcard;
                                      list each host by its full name
                                    rule: '!self.name.startsWith(''*'') || !has(self.credential)'
                                maxItems: 64
                                type: array
                                x-kubernetes-list-map-keys:
                                - name
                                x-kubernetes-list-type: map
                                x-kubernetes-validations:
                                - message: a limit provides no credentials; move the
                                    host to default.egress.hosts
                                  rule: self.all(h, !has(h.credential))
                              presets:
                                description: 'Presets that claims may use. Claims
                                  may also list single hosts of these presets. Default:
                                  none.'
                                items:
                                  description: An EgressPreset names the hosts of
                                    a package registry or a forge.
                                  enum:
                                  - alpine
                                  - cargo
                                  - codeberg
                                  - debian
                                  - dockerhub
                                  - ghcr
                                  - github
                                  - gitlab
                                  - go
                                  - maven
                                  - npm
                                  - nuget
                                  - pypi
                                  - rubygems
                                  - ubuntu
                                  type: string
                                maxItems: 32
                                type: array
                                x-kubernetes-list-type: set
                            type: object
                            x-kubernetes-map-type: atomic
                          required:
                            description: |-
                              Required applies the default even if a claim sets 'isolated: false', and ignores a claim's mode Audit unless the default has that
                              mode. Environments with docker or on machines are rejected and stopped, and runner pools that cannot be restricted create no runners.
                              Default false: such claims stay unrestricted.
                            type: boolean
                        required:
                        - default
                        type: object
                        x-kubernetes-validations:
                        - message: 'the default must restrict the network; set ''default.isolated:
                            true'''
                          rule: self.default.isolated
                        - message: 'a claim can avoid a limit unless the restriction
                            is required; set ''required: true'', or remove ''limit'''
                          rule: '!has(self.limit) || has(self.required) && self.required'
                        - message: a limit on hosts needs an allowlist by default;
                            set 'default.egress', for example to {}
                          rule: '!has(self.limit) || has(self.default.egress) || !has(self.limit.hosts)
                            && !has(self.limit.presets)'
                      notifications:
                        description: |-
                          Notifications sends the tenant's problems, such as a failed backup, to a chat, a mailbox or a webhook. Default: none, and nothing is
                          sent. After the field is set, a first message lists the current problems.
                        properties:
                          secretRef:
                            description: |-
                              SecretRef names a Secret in steading-system. Its key "urls" has one URL on each line: a webhook's http or https URL, or a Shoutrrr URL
                              such as smtp://. Its optional key "heartbeat" has a URL that gets a GET request every five minutes while the platform is working. A
                              changed Secret applies within a minute.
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
                        required:
                        - secretRef
                        type: object
                      operations:
                        description: |-
                          Operations marks the tenant of the platform's own operators. It only affects status.image of the tenant's environments. When the
                          platform's default image runs because the tenant has no image of its own, status.image also reports whether an image exists under the
                          name in spec.platformTenant of the ClusterProviderConfig. Default false. A change applies with an environment's next version.
                        type: boolean
                      owners:
                        description: |-
                          Owners are the RBAC subjects that may write claims and their Secrets in the tenant's namespace, and may read, exec into and
                          port-forward to the workloads in its environments. Default: none. A change applies to every environment within seconds.
                        items:
                          description: A Subject of RBAC that has a role in a tenant.
                          properties:
                            kind:
                              description: Kind is User, Group or ServiceAccount.
                              enum:
                              - User
                              - Group
                              - ServiceAccount
                              type: string
                            name:
                              description: Name of the user, group or service account.
                              maxLength: 253
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: system users and groups cannot own a tenant
                                rule: '!self.startsWith(''system:'') || self.startsWith(''system:serviceaccount:'')'
                            namespace:
                              description: Namespace of a ServiceAccount, which needs
                                one. Users and groups have none.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: 'write a ServiceAccount as {kind: ServiceAccount,
                              name: NAME, namespace: NAMESPACE}'
                            messageExpression: '''write this owner as {kind: ServiceAccount,
                              name: %s, namespace: %s}''.format([self.name.split('':'')[3],
                              self.name.split('':'')[2]])'
                            rule: '!self.name.startsWith(''system:serviceaccount:'')'
                          - message: a ServiceAccount needs its namespace; users and
                              groups must not have a namespace
                            rule: self.name.startsWith('system:') || (self.kind ==
                              'ServiceAccount') == (has(self.__namespace__) && size(self.__namespace__)
                              > 0)
                          - message: 'invalid ServiceAccount name: use lower-case
                              letters, digits, hyphens and dots'
                            rule: self.name.startsWith('system:') || self.kind !=
                              'ServiceAccount' || !format.dns1123Subdomain().validate(self.name).hasValue()
                        maxItems: 64
                        type: array
                      platformCluster:
                        default: Fallback
                        description: |-
                          PlatformCluster specifies whether environments may be placed on the platform's own cluster. Fallback: only while the tenant has no
                          Context, or if an environment names it while all the tenant's clusters are draining. Allowed: also whenever an environment names it.
                          Denied: never. Default Fallback. A change applies only to later placements.
                        enum:
                        - Fallback
                        - Allowed
                        - Denied
                        type: string
                      quota:
                        default: {}
                        description: |-
                          Quota limits the resources that the tenant may use. Lowering it below the current usage stops no environment, but new environments
                          and larger sizes are rejected. Running environments can still get new versions.
                        properties:
                          extendedResources:
                            additionalProperties:
                              format: int64
                              type: integer
                            description: |-
                              ExtendedResources is the total amount of each extended resource that the classes of all environments may have, such as
                              {nvidia.com/gpu: 4}. Default: zero of each. Lowering it does not affect existing environments.
                            maxProperties: 32
                            type: object
                            x-kubernetes-validations:
                            - message: the amount of an extended resource must be
                                zero or more
                              rule: self.all(k, self[k] >= 0)
                          maxEnvironments:
                            default: 10
                            description: |-
                              MaxEnvironments is the maximum number of environments, of all types together. Environments that are being deleted do not count. 0
                              blocks creation. Default 10. Lowering it deletes no environment.
                            format: int32
                            maximum: 100000
                            minimum: 0
                            type: integer
                          perEnvironment:
                            default:
                              cpu: "16"
                              memory: 36864Mi
                              storage: 72Gi
                            description: |-
                              PerEnvironment is the maximum size of one environment, and the size of an environment that sets none. Default 16 CPU, 36864Mi memory,
                              72Gi storage. After a change, an environment keeps its size until it requests another size or version.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: CPU is the sum of the containers' CPU
                                  limits, in cores ("16") or millicores ("500m").
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory is the sum of the containers'
                                  memory limits, in bytes with a unit ("36864Mi").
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
                            x-kubernetes-validations:
                            - message: each quantity must be zero or more and below
                                1E, written without a sign or an exponent, such as
                                8, 500m or 20Gi
                              rule: '[self.cpu, self.memory, self.storage].all(q,
                                string(q).matches(''^[0-9]{1,30}([.][0-9]{1,9})?([KMGTPE]i|[numkMGTPE])?$'')
                                && quantity(string(q)).compareTo(quantity(''1E''))
                                < 0)'
                          perPerson:
                            description: |-
                              PerPerson limits the environments that have the same spec.person, such as those of one member. Default: none. A change does not
                              affect existing environments.
                            properties:
                              maxEnvironments:
                                description: |-
                                  MaxEnvironments is the maximum number of environments per user. Environments that are being deleted do not count. Default: no limit.
                                  Lowering it deletes no environment.
                                format: int32
                                maximum: 100000
                                minimum: 0
                                type: integer
                              total:
                                description: |-
                                  Total is the maximum sum of the sizes of a user's environments, including those that are stopped or being deleted. Default: no limit.
                                  Lowering it does not affect existing environments.
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: CPU is the sum of the containers'
                                      CPU limits, in cores ("16") or millicores ("500m").
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Memory is the sum of the containers'
                                      memory limits, in bytes with a unit ("36864Mi").
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  storage:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Storage is the sum of the volume
                                      claims' requests, in bytes with a unit ("72Gi").
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                required:
                                - cpu
                                - memory
                                - storage
                                type: object
                                x-kubernetes-validations:
                                - message: each quantity must be zero or more and
                                    below 1E, written without a sign or an exponent,
                                    such as 8, 500m or 20Gi
                                  rule: '[self.cpu, self.memory, self.storage].all(q,
                                    string(q).matches(''^[0-9]{1,30}([.][0-9]{1,9})?([KMGTPE]i|[numkMGTPE])?$'')
                                    && quantity(string(q)).compareTo(quantity(''1E''))
                                    < 0)'
                            type: object
                          total:
                            default:
                              cpu: "160"
                              memory: 368640Mi
                              storage: 720Gi
                            description: |-
                              Total is the maximum sum of the sizes of all environments, including those that are being deleted. Default 160 CPU, 368640Mi memory,
                              720Gi storage. Lowering it does not shrink existing environments, but no environment can be added or enlarged until the sum fits.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: CPU is the sum of the containers' CPU
                                  limits, in cores ("16") or millicores ("500m").
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory is the sum of the containers'
                                  memory limits, in bytes with a unit ("36864Mi").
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
                            x-kubernetes-validations:
                            - message: each quantity must be zero or more and below
                                1E, written without a sign or an exponent, such as
                                8, 500m or 20Gi
                              rule: '[self.cpu, self.memory, self.storage].all(q,
                                string(q).matches(''^[0-9]{1,30}([.][0-9]{1,9})?([KMGTPE]i|[numkMGTPE])?$'')
                                && quantity(string(q)).compareTo(quantity(''1E''))
                                < 0)'
                        type: object
                      registry:
                        description: |-
                          Registry holds the tenant's own runtime images, <prefix>/<tenant>-devops:<version>. Default: none, and environments
                          run the platform's canonical image. A change redeploys the runtime of every environment.
                        properties:
                          prefix:
                            description: |-
                              Prefix is the registry's host and path, without scheme or tag: ghcr.io/acme. After a change, images are looked up
                              there.
                            maxLength: 255
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: prefix must be host[:port]/path, with a lower-case
                                path and without scheme, tag, digest or trailing slash,
                                e.g. ghcr.io/acme
                              rule: self.matches('^[a-zA-Z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?(:[0-9]+)?(/[a-z0-9]+(([.]|_|__|-+)[a-z0-9]+)*)*$')
                          public:
                            description: |-
                              Public allows built images, which contain source code, to be pushed to repositories below the prefix that can be read without a
                              credential. Default: false, and a push that uses a credential is refused for such a repository.
                            type: boolean
                          pullSecretRef:
                            description: |-
                              PullSecretRef names a Secret of type kubernetes.io/dockerconfigjson in steading-system with the credential to pull the
                              images. It is copied into environments that need it, and sent only to the registry's own host. Default: none, and
                              images are pulled without a credential. A changed Secret is copied again within about ten minutes.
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
                        required:
                        - prefix
                        type: object
                      viewers:
                        description: |-
                          Viewers may read the tenant's claims, and open URLs that have the access Team or are shared with them. Default: none. A change
                          applies within seconds.
                        items:
                          description: A Subject of RBAC that has a role in a tenant.
                          properties:
                            kind:
                              description: Kind is User, Group or ServiceAccount.
                              enum:
                              - User
                              - Group
                              - ServiceAccount
                              type: string
                            name:
                              description: Name of the user, group or service account.
                              maxLength: 253
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: system users and groups cannot own a tenant
                                rule: '!self.startsWith(''system:'') || self.startsWith(''system:serviceaccount:'')'
                            namespace:
                              description: Namespace of a ServiceAccount, which needs
                                one. Users and groups have none.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: 'write a ServiceAccount as {kind: ServiceAccount,
                              name: NAME, namespace: NAMESPACE}'
                            messageExpression: '''write this owner as {kind: ServiceAccount,
                              name: %s, namespace: %s}''.format([self.name.split('':'')[3],
                              self.name.split('':'')[2]])'
                            rule: '!self.name.startsWith(''system:serviceaccount:'')'
                          - message: a ServiceAccount needs its namespace; users and
                              groups must not have a namespace
                            rule: self.name.startsWith('system:') || (self.kind ==
                              'ServiceAccount') == (has(self.__namespace__) && size(self.__namespace__)
                              > 0)
                          - message: 'invalid ServiceAccount name: use lower-case
                              letters, digits, hyphens and dots'
                            rule: self.name.startsWith('system:') || self.kind !=
                              'ServiceAccount' || !format.dns1123Subdomain().validate(self.name).hasValue()
                        maxItems: 64
                        type: array
                    type: object
                    x-kubernetes-validations:
                    - message: builds need a registry for their images; set spec.registry
                      rule: '!has(self.builds) || has(self.registry)'
                    - message: builds can read the pull Secret, so it must not allow
                        pushing; use a separate Secret for builds.pushSecretRef, and
                        a pull-only Secret for registry.pullSecretRef
                      rule: '!has(self.builds) || !has(self.builds.pushSecretRef)
                        || !has(self.registry) || !has(self.registry.pullSecretRef)
                        || self.registry.pullSecretRef.name != self.builds.pushSecretRef.name'
                required:
                - claim
                - identity
                - namespace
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
            description: HomeStatus is the observed state of a Home.
            properties:
              atProvider:
                description: AtProvider is the observed state.
                properties:
                  architectures:
                    description: Architectures of the nodes on each context. Written
                      by admission.
                    items:
                      description: ContextArchitectures lists the CPU architectures
                        for which images can run on a context.
                      properties:
                        context:
                          description: Context is the name of a Context, or "platform".
                          type: string
                        names:
                          description: Names lists the CPU architectures of the context's
                            Linux nodes, such as amd64 and arm64.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - context
                      - names
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  backupStorage:
                    description: BackupStorage is true if the platform has backup
                      storage, so that the tenant gets the default backups. Written
                      by admission.
                    type: boolean
                  classes:
                    description: Classes that the tenant's environments may have.
                      Written by admission.
                    items:
                      description: An OfferedClass is a class that a tenant's environments
                        may have.
                      properties:
                        description:
                          description: Description that the operator gave the class.
                          type: string
                        extendedResources:
                          additionalProperties:
                            format: int64
                            type: integer
                          description: ExtendedResources that each environment of
                            the class has.
                          type: object
                        name:
                          description: Name to write in spec.class of an Environment.
                          type: string
                      required:
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  environments:
                    description: Environments counts the tenant's environments. Written
                      by admission.
                    properties:
                      refused:
                        description: Refused is the number of environments that have
                          no grant.
                        format: int32
                        type: integer
                      running:
                        description: |-
                          Running is the number of environments that have a grant and are not stopped, including those that are only records and are not
                          deployed.
                        format: int32
                        type: integer
                      stopped:
                        description: Stopped is the number of environments that have
                          a grant and are scaled to zero. They still count toward
                          the limit.
                        format: int32
                        type: integer
                      tearingDown:
                        description: |-
                          TearingDown is the number of environments that are being deleted. They do not count toward maxEnvironments, but their sizes count
                          toward quota.total.
                        format: int32
                        type: integer
                      total:
                        description: 'Total is the number that counts toward maxEnvironments:
                          the environments that have a grant and are not being deleted.'
                        format: int32
                        type: integer
                    required:
                    - refused
                    - running
                    - stopped
                    - tearingDown
                    - total
                    type: object
                  namespace:
                    description: Namespace that was created.
                    type: string
                  recentUsageEvents:
                    description: RecentUsageEvents are the tenant's last twenty usage
                      events, newest first. Written by admission.
                    items:
                      description: UsageRecord is a usage event as it appears in a
                        Tenant's status.
                      properties:
                        context:
                          description: Context on which the environment ran.
                          type: string
                        environment:
                          description: Environment whose transition was recorded.
                          type: string
                        time:
                          description: Time of the transition.
                          format: date-time
                          type: string
                        transition:
                          description: Transition is Provisioned, Started, Stopped
                            or Deleted.
                          type: string
                        version:
                          description: Version of the runtime that ran.
                          type: string
                      required:
                      - environment
                      - time
                      - transition
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  usage:
                    description: Usage is the resource usage that admission counts
                      against the quota. Written by admission.
                    properties:
                      cpu:
                        description: CPU in cores.
                        properties:
                          free:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Free is limit minus projected, but never
                              below zero.
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          limit:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Limit is the tenant's total quota for the
                              resource.
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          projected:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Projected is the sum of the granted sizes
                              of all environments, including those that are being
                              deleted.
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                        required:
                        - free
                        - limit
                        - projected
                        type: object
                      extendedResources:
                        description: ExtendedResources that the tenant has a quota
                          for or uses, by name.
                        items:
                          description: ExtendedUsage is a tenant's usage of one extended
                            resource.
                          properties:
                            free:
                              anyOf:
                              - type: integer
                              - type: string
                              description: Free is limit minus projected, but never
                                below zero.
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            limit:
                              anyOf:
                              - type: integer
                              - type: string
                              description: Limit is the tenant's total quota for the
                                resource.
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            name:
                              description: 'Name of the resource: nvidia.com/gpu.'
                              type: string
                            projected:
                              anyOf:
                              - type: integer
                              - type: string
                              description: Projected is the sum of the granted sizes
                                of all environments, including those that are being
                                deleted.
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                          required:
                          - free
                          - limit
                          - name
                          - projected
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      memory:
                        description: Memory in bytes.
                        properties:
                          free:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Free is limit minus projected, but never
                              below zero.
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          limit:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Limit is the tenant's total quota for the
                              resource.
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          projected:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Projected is the sum of the granted sizes
                              of all environments, including those that are being
                              deleted.
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                        required:
                        - free
                        - limit
                        - projected
                        type: object
                      storage:
                        description: Storage in bytes.
                        properties:
                          free:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Free is limit minus projected, but never
                              below zero.
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          limit:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Limit is the tenant's total quota for the
                              resource.
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          projected:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Projected is the sum of the granted sizes
                              of all environments, including those that are being
                              deleted.
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                        required:
                        - free
                        - limit
                        - projected
                        type: object
                    required:
                    - cpu
                    - memory
                    - storage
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
