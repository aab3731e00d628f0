---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: runnerinstances.forgejo.steading.dev
spec:
  group: forgejo.steading.dev
  names:
    categories:
    - crossplane
    - managed
    - steading
    - forgejo
    kind: RunnerInstance
    listKind: RunnerInstanceList
    plural: runnerinstances
    singular: runnerinstance
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.atProvider.phase
      name: PHASE
      type: string
    - jsonPath: .status.atProvider.reason
      name: REASON
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    - jsonPath: .status.atProvider.state
      name: FORGEJO
      priority: 1
      type: string
    - jsonPath: .status.atProvider.child.name
      name: CHILD
      priority: 1
      type: string
    - jsonPath: .spec.forProvider.config.jobNamespace
      name: NAMESPACE
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: READY
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=='Synced')].status
      name: SYNCED
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A RunnerInstance is the record of one runner, which takes one job: what it was made with, what it registered as, and how
          it ended. Its external resource is the registration with Forgejo. A Job or VirtualMachine runs it, with a credential of
          its own. Once the runner has ended, its registration and credential are deleted; the record and the Job or VirtualMachine
          are kept as history. Deleting the record kills the runner.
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
            description: RunnerInstanceSpec is the desired state of a RunnerInstance.
            properties:
              forProvider:
                description: ForProvider is what the runner was made with.
                properties:
                  claim:
                    description: Claim of the pool. The token's Secret is read from
                      the claim's namespace.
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
                    x-kubernetes-validations:
                    - message: the identity, claim and pool of a runner are immutable
                      rule: self == oldSelf
                  config:
                    description: Config that the runner was made with. It keeps it
                      to its end.
                    properties:
                      assignment:
                        description: Assignment says which job it takes.
                        enum:
                        - Any
                        - Targeted
                        type: string
                      class:
                        description: 'Class of that pod, which the job namespace''s
                          label steading.dev/class names. Absent: none.'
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
                            description: 'NodeSelector has the labels of the nodes
                              that pods run on. A chart may add further labels. Default:
                              any node.'
                            maxProperties: 16
                            type: object
                          overheadCPU:
                            anyOf:
                            - type: integer
                            - type: string
                            description: OverheadCPU counts in the quota for each
                              pod.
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
                      engine:
                        description: Engine it runs on. Its runnerImage is the one
                          that applies.
                        properties:
                          env:
                            description: 'Env is added to the image''s variables.
                              It is no place for secrets. Default: none.'
                            items:
                              description: A Variable of a runtime's or a runner's
                                processes.
                              properties:
                                from:
                                  description: From is the key that holds the value,
                                    for spec.runtime alone. Changed data restart the
                                    runtime once nobody uses it.
                                  properties:
                                    key:
                                      description: Key in the object.
                                      maxLength: 253
                                      pattern: ^[-._A-Za-z0-9]+$
                                      type: string
                                    kind:
                                      description: Kind is Secret or ConfigMap.
                                      enum:
                                      - Secret
                                      - ConfigMap
                                      type: string
                                    name:
                                      description: Name of the object in the tenant's
                                        namespace.
                                      maxLength: 253
                                      pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                                      type: string
                                  required:
                                  - key
                                  - kind
                                  - name
                                  type: object
                                name:
                                  description: Name of the variable. Names that begin
                                    with STEADING_ are the platform's.
                                  maxLength: 128
                                  pattern: ^[A-Za-z_][A-Za-z0-9_.-]*$
                                  type: string
                                  x-kubernetes-validations:
                                  - message: variables that begin with STEADING_ are
                                      set by the platform; choose another name
                                    rule: '!self.startsWith(''STEADING_'')'
                                value:
                                  description: 'Value of the variable, passed as written.
                                    Default: empty.'
                                  maxLength: 4096
                                  type: string
                              required:
                              - name
                              type: object
                              x-kubernetes-validations:
                              - message: set either value or from
                                rule: '!has(self.value) || !has(self.from)'
                            maxItems: 32
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                            x-kubernetes-validations:
                            - message: a runner's variables take no from, since every
                                job could read it; give jobs their secrets in the
                                forge
                              rule: self.all(v, !has(v.from))
                          group:
                            description: Group is the EngineGroup whose nodes run
                              the jobs. An operator has to open it to the pool's jobNamespace.
                            maxLength: 253
                            pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                            type: string
                          image:
                            description: Image that the job's steps run in, as the
                              image's own user.
                            maxLength: 512
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: write an image as host/path:tag or host/path@sha256:...,
                                without docker://, https:// or spaces
                              rule: '!self.matches(''://|[[:space:]]'')'
                          pullSecretRef:
                            description: 'PullSecretRef names a Secret of type kubernetes.io/dockerconfigjson
                              in the jobNamespace, for both images. Default: none.'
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
                          resources:
                            description: Resources that each runner is limited to,
                              and that are reserved for it on its node.
                            properties:
                              cpu:
                                anyOf:
                                - type: integer
                                - type: string
                                description: CPU in cores ("2") or millicores ("500m").
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - message: write cores or millicores, such as 2 or
                                    500m, and at least 10m
                                  rule: string(self).matches('^[0-9.]{1,12}m?$') &&
                                    isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('10m'))
                              memory:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Memory in bytes with a unit ("4Gi").
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - message: write memory in Mi or Gi, such as 512Mi
                                    or 4Gi, and at least 6Mi
                                  rule: string(self).matches('^[0-9.]{1,15}([kKMGT]i?)?$')
                                    && isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('6Mi'))
                            required:
                            - cpu
                            - memory
                            type: object
                          runnerImage:
                            description: |-
                              RunnerImage is the image from which the runner's program is copied into the container, as for pods. Give it by digest.
                              Default: the image in the operator's ClusterProviderConfig.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: write an image as host/path:tag or host/path@sha256:...,
                                without docker://, https:// or spaces
                              rule: '!self.matches(''://|[[:space:]]'')'
                        required:
                        - group
                        - image
                        - resources
                        type: object
                      forgejo:
                        description: Forgejo is the server that it registers with,
                          unless gitea is.
                        properties:
                          caBundle:
                            description: |-
                              CABundle is the CA that signed the server's certificate, as PEM, or as PEM in base64. The platform and the runners use it:
                              a container's runner trusts it besides the CAs of its image, and a guest finds it as the file ca.crt. Default: none, and the
                              CAs in the provider's image and in the runner's are trusted. A change replaces existing runners. A runner with a job
                              finishes it first.
                            maxLength: 65536
                            type: string
                          scope:
                            description: |-
                              Scope says whose jobs are served and whose runners are registered. The smaller it is, the fewer rights the token
                              needs. A change replaces existing runners. A runner with a job finishes it first.
                            properties:
                              instance:
                                description: Instance serves all jobs of the server.
                                  It needs an administrator's token, with scope write:admin.
                                type: object
                              organization:
                                description: |-
                                  Organization serves the jobs of all repositories of the organization with this name. It needs the token of one of its
                                  owners, with scope write:organization.
                                maxLength: 40
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: write the organization's name as its URL
                                    has it, such as acme, without slashes or spaces
                                  rule: self.matches('^[0-9a-zA-Z]([-._]?[0-9a-zA-Z])*$')
                              repository:
                                description: |-
                                  Repository serves the jobs of one repository, named as owner/name. It needs the token of its owner, or of an owner of
                                  its organization, with scope write:repository.
                                maxLength: 141
                                type: string
                                x-kubernetes-validations:
                                - message: write the repository as owner/name, such
                                    as acme/web, without the server and without .git
                                  rule: self.matches('^[0-9a-zA-Z]([-._]?[0-9a-zA-Z])*/[-._0-9a-zA-Z]+$')
                                    && !self.endsWith('.git')
                              user:
                                description: User serves the jobs of all repositories
                                  of the user whose token it is. It needs scope write:user.
                                type: object
                            type: object
                            x-kubernetes-validations:
                            - message: scope needs exactly one of instance, organization,
                                user and repository
                              rule: '[has(self.instance), has(self.organization),
                                has(self.user), has(self.repository)].exists_one(x,
                                x)'
                          tokenSecretRef:
                            description: |-
                              TokenSecretRef names the Secret of the tenant's namespace with the access token. It is read there and never copied. A
                              changed token is used at once, also for existing runners. So is the token of another Secret, but then existing runners
                              are replaced. A runner with a job finishes it first.
                            properties:
                              key:
                                default: token
                                description: Key in it. Default token.
                                maxLength: 253
                                minLength: 1
                                pattern: ^[-._a-zA-Z0-9]+$
                                type: string
                              name:
                                description: Name of the Secret.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'write only the Secret''s name, in lower
                                    case: it is read from the pool''s own namespace'
                                  rule: self.matches('^[-.a-z0-9]*$')
                            required:
                            - name
                            type: object
                          url:
                            description: |-
                              URL of the server, https://host[:port][/path]. Loopback and link-local addresses are refused unless the operator
                              allows them, and so is http. Redirects are not followed. A change replaces existing runners. A runner with a job
                              finishes it first.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: write the address of the server's start page,
                                such as https://git.example.com, without user, password,
                                query or spaces
                              rule: self.matches(r'^https?://(\[[0-9a-fA-F:.]+\]|[^/?#@\s:\[\]]+)(:[0-9]{1,5})?(/[^?#\s]*)?$')
                            - message: write the address of the server's start page,
                                without /api/v1
                              rule: '!self.matches(''/api/v1/*$'')'
                        required:
                        - scope
                        - tokenSecretRef
                        - url
                        type: object
                      gitea:
                        description: Gitea is the server that it registers with, unless
                          forgejo is.
                        properties:
                          caBundle:
                            description: |-
                              CABundle is the CA that signed the server's certificate, as PEM, or as PEM in base64. The platform and the runners use it:
                              a container's runner trusts it besides the CAs of its image, and a guest finds it as the file ca.crt. Default: none, and the
                              CAs in the provider's image and in the runner's are trusted. A change replaces existing runners. A runner with a job
                              finishes it first.
                            maxLength: 65536
                            type: string
                          scope:
                            description: |-
                              Scope says whose jobs are served and whose runners are registered. The smaller it is, the fewer rights the token
                              needs. A change replaces existing runners. A runner with a job finishes it first.
                            properties:
                              instance:
                                description: Instance serves all jobs of the server.
                                  It needs an administrator's token, with scope write:admin.
                                type: object
                              organization:
                                description: |-
                                  Organization serves the jobs of all repositories of the organization with this name. It needs the token of one of its
                                  owners, with scope write:organization.
                                maxLength: 40
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: write the organization's name as its URL
                                    has it, such as acme, without slashes or spaces
                                  rule: self.matches('^[0-9a-zA-Z]([-._]?[0-9a-zA-Z])*$')
                              repository:
                                description: |-
                                  Repository serves the jobs of one repository, named as owner/name. It needs the token of its owner, or of an owner of
                                  its organization, with scope write:repository.
                                maxLength: 141
                                type: string
                                x-kubernetes-validations:
                                - message: write the repository as owner/name, such
                                    as acme/web, without the server and without .git
                                  rule: self.matches('^[0-9a-zA-Z]([-._]?[0-9a-zA-Z])*/[-._0-9a-zA-Z]+$')
                                    && !self.endsWith('.git')
                              user:
                                description: User serves the jobs of all repositories
                                  of the user whose token it is. It needs scope write:user.
                                type: object
                            type: object
                            x-kubernetes-validations:
                            - message: scope needs exactly one of instance, organization,
                                user and repository
                              rule: '[has(self.instance), has(self.organization),
                                has(self.user), has(self.repository)].exists_one(x,
                                x)'
                          tokenSecretRef:
                            description: |-
                              TokenSecretRef names the Secret of the tenant's namespace with the access token. It is read there and never copied. A
                              changed token is used at once, also for existing runners. So is the token of another Secret, but then existing runners
                              are replaced. A runner with a job finishes it first.
                            properties:
                              key:
                                default: token
                                description: Key in it. Default token.
                                maxLength: 253
                                minLength: 1
                                pattern: ^[-._a-zA-Z0-9]+$
                                type: string
                              name:
                                description: Name of the Secret.
                                maxLength: 253
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: 'write only the Secret''s name, in lower
                                    case: it is read from the pool''s own namespace'
                                  rule: self.matches('^[-.a-z0-9]*$')
                            required:
                            - name
                            type: object
                          url:
                            description: |-
                              URL of the server, https://host[:port][/path]. Loopback and link-local addresses are refused unless the operator
                              allows them, and so is http. Redirects are not followed. A change replaces existing runners. A runner with a job
                              finishes it first.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: write the address of the server's start page,
                                such as https://git.example.com, without user, password,
                                query or spaces
                              rule: self.matches(r'^https?://(\[[0-9a-fA-F:.]+\]|[^/?#@\s:\[\]]+)(:[0-9]{1,5})?(/[^?#\s]*)?$')
                            - message: write the address of the server's start page,
                                without /api/v1
                              rule: '!self.matches(''/api/v1/*$'')'
                        required:
                        - scope
                        - tokenSecretRef
                        - url
                        type: object
                      images:
                        description: Images that the jobs of some labels run in.
                        items:
                          description: A LabelImage makes the jobs of a label run
                            in a container.
                          properties:
                            image:
                              description: Image that the steps run in, unless the
                                job names its own under container.
                              maxLength: 512
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                              - message: write an image as host/path:tag or host/path@sha256:...,
                                  without docker://, https:// or spaces
                                rule: '!self.matches(''://|[[:space:],?]'')'
                            label:
                              description: Label is one of the pool's labels.
                              maxLength: 128
                              minLength: 1
                              type: string
                          required:
                          - image
                          - label
                          type: object
                        maxItems: 32
                        type: array
                        x-kubernetes-list-map-keys:
                        - label
                        x-kubernetes-list-type: map
                      jobNamespace:
                        description: JobNamespace that it runs in.
                        type: string
                      jobTimeoutSeconds:
                        description: JobTimeoutSeconds is how long it may live without
                          a job, and how long it may work on one.
                        format: int32
                        type: integer
                      labels:
                        description: Labels that it declares.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: set
                      outbound:
                        description: Outbound is the operator's CA and proxy for that
                          pod.
                        properties:
                          caBundle:
                            description: 'CABundle has the certificates to trust beside
                              the public roots, as PEM. Default: none.'
                            maxLength: 65536
                            type: string
                            x-kubernetes-validations:
                            - message: caBundle holds certificates as PEM, without
                                base64 around it, and no private key
                              rule: self.contains('-----BEGIN CERTIFICATE-----') &&
                                !self.contains('PRIVATE KEY')
                          noProxy:
                            description: |-
                              NoProxy has further hosts, domains and networks that are reached directly, such as .corp.example.com and 10.0.0.0/8. The loopback
                              address, the cluster's names and an environment's own services always are.
                            items:
                              maxLength: 253
                              pattern: ^[-A-Za-z0-9.:/*_]+$
                              type: string
                            maxItems: 64
                            type: array
                            x-kubernetes-list-type: atomic
                          proxy:
                            description: 'Proxy for http and https, such as http://proxy.example.com:3128.
                              Every tenant can read it, so it has no password. Default:
                              none.'
                            maxLength: 300
                            pattern: ^https?://([-A-Za-z0-9.]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?/?$
                            type: string
                        type: object
                      pod:
                        description: Pod it runs in. Its runnerImage is the one that
                          applies, be it the claim's or the operator's.
                        properties:
                          cache:
                            description: |-
                              Cache gives the pool a server for actions/cache, in the job namespace. Every job of the pool can read and write the entries
                              of all its repositories, a pull request's job too. Default: none, and each cache ends with its job. A change replaces
                              existing runners. A runner with a job finishes it first.
                            properties:
                              size:
                                anyOf:
                                - type: integer
                                - type: string
                                description: |-
                                  Size of its volume, such as 20Gi. Once that is full, jobs save nothing until old entries expire. A change empties the
                                  cache.
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - message: write the size in Mi, Gi or Ti, such as
                                    20Gi
                                  rule: string(self).matches('^[1-9][0-9]{0,5}([.][0-9]{1,3})?[MGT]i?$')
                            required:
                            - size
                            type: object
                          docker:
                            description: |-
                              Docker gives each job a docker daemon of its own. The daemon is privileged, so a job can take over its node, and the
                              operator has to let the job namespace enforce Pod Security privileged. Default: none. A change replaces existing runners.
                              A runner with a job finishes it first.
                            properties:
                              args:
                                description: 'Args are further arguments of dockerd,
                                  such as --registry-mirror=https://mirror.example.com.
                                  Default: none.'
                                items:
                                  maxLength: 512
                                  type: string
                                maxItems: 32
                                type: array
                                x-kubernetes-list-type: atomic
                              image:
                                description: Image with dockerd, docker and a shell.
                                  Default docker.io/library/docker:28.1.1-dind.
                                maxLength: 512
                                type: string
                                x-kubernetes-validations:
                                - message: write an image as host/path:tag or host/path@sha256:...,
                                    without docker://, https:// or spaces
                                  rule: '!self.matches(''://|[[:space:]]'')'
                              resources:
                                description: 'Resources that the daemon''s container
                                  requests and is limited to. Default: those of the
                                  namespace''s LimitRange, if any.'
                                properties:
                                  cpu:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: CPU in cores ("2") or millicores
                                      ("500m").
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - message: write cores or millicores, such as
                                        2 or 500m, and at least 10m
                                      rule: string(self).matches('^[0-9.]{1,12}m?$')
                                        && isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('10m'))
                                  memory:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Memory in bytes with a unit ("4Gi").
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - message: write memory in Mi or Gi, such as 512Mi
                                        or 4Gi, and at least 6Mi
                                      rule: string(self).matches('^[0-9.]{1,15}([kKMGT]i?)?$')
                                        && isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('6Mi'))
                                required:
                                - cpu
                                - memory
                                type: object
                            type: object
                          jobContainer:
                            default: job
                            description: |-
                              JobContainer is the name of the template's container that the runner runs in. Default job. A change replaces existing
                              runners. A runner with a job finishes it first.
                            maxLength: 63
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            type: string
                          runnerImage:
                            description: |-
                              RunnerImage is the image with the runner's program: /bin/forgejo-runner 12.8 or newer, or /usr/local/bin/gitea-runner.
                              Give it by digest: the image behind a tag such as :12 may change from one job to the next. Default: the image in the
                              operator's ClusterProviderConfig. A change replaces existing runners. A runner with a job finishes it first.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: write an image as host/path:tag or host/path@sha256:...,
                                without docker://, https:// or spaces
                              rule: '!self.matches(''://|[[:space:]]'')'
                          template:
                            description: |-
                              Template of the pod, a PodTemplateSpec: image, resources, sidecars, volumes, scheduling. What it sets is kept. Added
                              are the init container, the program, the credential and restartPolicy Never. A grace period of 0 and no service
                              account token are the defaults. The pod has to meet the Pod Security Standard that the job namespace enforces, or
                              baseline if it enforces none. Refused are priority classes that begin with system-, Multus networks of other
                              namespaces, templates over 64 KiB and, unless that standard is privileged, volumes of storage servers such as nfs. A
                              change replaces existing runners. A runner with a job finishes it first.
                            minProperties: 1
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                        - template
                        type: object
                      startupTimeoutSeconds:
                        description: StartupTimeoutSeconds is how long it may take
                          until the server has seen it.
                        format: int32
                        type: integer
                      vm:
                        description: VM it runs in.
                        properties:
                          credentialsDisk:
                            default: forgejo-runner
                            description: |-
                              CredentialsDisk is the name of the CDROM with the runner's credential, which the guest reads. If it has at
                              most 32 characters, it is also the CDROM's volume label. Default forgejo-runner. A change replaces existing runners. A
                              runner with a job finishes it first.
                            maxLength: 63
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            type: string
                          template:
                            description: |-
                              Template of the virtual machine: metadata and spec of a kubevirt.io/v1 VirtualMachine. What it sets is kept. Added are
                              the CDROM with the credentials and runStrategy Once. A grace period of 0 is the default. Refused are priority classes
                              that begin with system-, Multus networks of other namespaces, and templates over 64 KiB. A change replaces existing runners.
                              A runner with a job finishes it first.
                            minProperties: 1
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                        - template
                        type: object
                    required:
                    - assignment
                    - jobNamespace
                    - jobTimeoutSeconds
                    - labels
                    - startupTimeoutSeconds
                    type: object
                    x-kubernetes-validations:
                    - message: a runner keeps the config that it was made with
                      rule: self == oldSelf
                  drain:
                    description: Drain retires the runner, unless it has a job. Its
                      pool sets it.
                    type: boolean
                  identity:
                    description: Identity of the tenant; the UID is the pool's composite's.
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
                    x-kubernetes-validations:
                    - message: the identity, claim and pool of a runner are immutable
                      rule: self == oldSelf
                  job:
                    description: |-
                      Job in the queue that the runner was made for. Absent for spares. Unless the config's assignment is Targeted, the
                      runner may take another one.
                    properties:
                      handle:
                        description: Handle of the attempt, unique on the server.
                          Empty for Gitea, and for servers older than Forgejo 15.
                        maxLength: 128
                        type: string
                      id:
                        description: ID of the job.
                        format: int64
                        type: integer
                      name:
                        description: Name of the job, cut at 255 bytes.
                        maxLength: 255
                        type: string
                      ownerID:
                        description: OwnerID of the repository's owner.
                        format: int64
                        type: integer
                      repositoryID:
                        description: RepositoryID that the job is of.
                        format: int64
                        type: integer
                    required:
                    - id
                    type: object
                  pool:
                    description: Pool that made it.
                    properties:
                      name:
                        description: Name of the Runner.
                        type: string
                      uid:
                        description: UID of the Runner.
                        type: string
                    required:
                    - name
                    - uid
                    type: object
                    x-kubernetes-validations:
                    - message: the identity, claim and pool of a runner are immutable
                      rule: self == oldSelf
                required:
                - claim
                - config
                - identity
                - pool
                type: object
                x-kubernetes-validations:
                - message: the job that a runner was made for is immutable
                  rule: has(self.job) == has(oldSelf.job) && (!has(self.job) || self.job
                    == oldSelf.job)
                - message: drain cannot be taken back
                  rule: '!has(oldSelf.drain) || !oldSelf.drain || (has(self.drain)
                    && self.drain)'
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
            description: RunnerInstanceStatus is the observed state of a RunnerInstance.
            properties:
              atProvider:
                description: AtProvider is what was seen.
                properties:
                  activeTime:
                    description: ActiveTime is when the runner was seen to have a
                      job. Absent until then. A short job may never be seen.
                    format: date-time
                    type: string
                  child:
                    description: Child that runs the runner. Absent until it was made.
                    properties:
                      instanceUID:
                        description: |-
                          InstanceUID is the UID of the VirtualMachineInstance that was seen to run. KubeVirt makes another if it is deleted, which
                          is not the runner's. Absent until then, and for a Job.
                        type: string
                      kind:
                        description: 'Kind of the child: Job, VirtualMachine or Workload.'
                        type: string
                      name:
                        description: Name of it, the instance's.
                        type: string
                      uid:
                        description: UID of it. An object of the same name with another
                          UID is not the runner's.
                        type: string
                    required:
                    - kind
                    - name
                    - uid
                    type: object
                  completionTime:
                    description: CompletionTime of the verdict.
                    format: date-time
                    type: string
                  message:
                    description: Message says more of the verdict, or what the runner
                      waits for.
                    type: string
                  onlineTime:
                    description: OnlineTime is when the server was seen to have heard
                      of the runner. Absent until then.
                    format: date-time
                    type: string
                  phase:
                    default: Pending
                    description: Phase sums up the runner in a word.
                    enum:
                    - Pending
                    - Completed
                    - Failed
                    type: string
                  reason:
                    description: Reason of the verdict. Empty while there is none.
                    enum:
                    - RunnerConsumed
                    - Drained
                    - JobGone
                    - JobTimeout
                    - StartupTimeout
                    - RunnerExited
                    - RunnerLost
                    - RegistrationLost
                    - CredentialsLost
                    - CreateFailed
                    - JobCancelled
                    - RunnerEvicted
                    type: string
                  registration:
                    description: |-
                      Registration with the server. Absent until there is one. It is kept for information after it was deleted on the
                      server.
                    properties:
                      id:
                        description: ID on the server.
                        format: int64
                        type: integer
                      ownerID:
                        description: |-
                          OwnerID is the ID on the server of the user whose jobs the runner serves, if the pool's scope is a user. Only that
                          user's tokens can see the runner. Absent in other scopes.
                        format: int64
                        type: integer
                      uuid:
                        description: UUID that the runner names itself by.
                        maxLength: 128
                        type: string
                    required:
                    - id
                    - uuid
                    type: object
                  released:
                    description: |-
                      Released is whether only history is left of a runner that has ended: it is not registered, has no credential, and its
                      child does not run. Until then it counts as live.
                    type: boolean
                  startTime:
                    description: StartTime is when the child's pod or machine was
                      seen to run. Absent until then.
                    format: date-time
                    type: string
                  state:
                    description: State of the runner on the server, when it was last
                      asked.
                    enum:
                    - Offline
                    - Idle
                    - Active
                    - Gone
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
