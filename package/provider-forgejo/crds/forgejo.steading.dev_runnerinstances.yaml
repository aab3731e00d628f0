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
          A RunnerInstance represents one runner, which runs one CI job. It contains the runner's configuration, registration and result. Its
          external resource is the registration with Forgejo. A Kubernetes Job or a VirtualMachine runs the runner, with its own credential. Once
          the runner has exited, its registration and credential are deleted. The RunnerInstance and the Job or VirtualMachine are kept as history.
          Deleting the RunnerInstance kills the runner.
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
                description: ForProvider contains the parameters that the runner was
                  created with.
                properties:
                  claim:
                    description: Claim references the RunnerPool. The Secret with
                      the server's token is read from the RunnerPool's namespace.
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
                    description: Config that the runner was created with. It never
                      changes.
                    properties:
                      assignment:
                        description: Assignment specifies which job the runner takes.
                        enum:
                        - Any
                        - Targeted
                        type: string
                      class:
                        description: Class of the runner's pod, as named by the label
                          steading.dev/class on the job namespace. Absent if the pod
                          has no class.
                        properties:
                          addedTolerations:
                            description: AddedTolerations are the tolerations that
                              the RuntimeClass adds to each pod, each as key=value:effect.
                              An asterisk is a wildcard.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                          extendedResources:
                            additionalProperties:
                              format: int64
                              type: integer
                            description: |-
                              ExtendedResources that each environment of the class gets, as whole numbers, such as {nvidia.com/gpu: 1}. The runtime gets the amount
                              that components do not use. The resources count toward spec.quota.extendedResources of the Tenant. Default: none.
                            maxProperties: 8
                            type: object
                          minVolumeSize:
                            description: |-
                              MinVolumeSize is the smallest volume that the storage can provision, such as 4Gi for Hyperdisk. A home or an entry of spec.volumes
                              that requests less is rounded up to this size, which counts toward spec.size.storage. An environment keeps the value that it was
                              created with. Default: none.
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
                            description: 'NodeSelector contains the labels of the
                              nodes that pods run on. A chart may add more labels.
                              Default: any node.'
                            maxProperties: 16
                            type: object
                          overheadCPU:
                            anyOf:
                            - type: integer
                            - type: string
                            description: OverheadCPU is the RuntimeClass's CPU overhead.
                              It counts toward the quota once for each pod.
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          overheadMemory:
                            anyOf:
                            - type: integer
                            - type: string
                            description: OverheadMemory is the RuntimeClass's memory
                              overhead. It counts toward the quota once for each pod.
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
                              RuntimeClassName names the RuntimeClass of every pod, such as gvisor. The RuntimeClass's overhead counts toward the environment's
                              spec.size. Default: the node's default container runtime.
                            maxLength: 253
                            pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                            type: string
                          runtimeResources:
                            additionalProperties:
                              format: int64
                              type: integer
                            description: RuntimeResources is the part of extendedResources
                              that is assigned to the runtime's container.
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
                      engine:
                        description: Engine contains the settings of a runner that
                          runs on a machine without Kubernetes. Its runnerImage is
                          the effective image.
                        properties:
                          env:
                            description: 'Env is added to the image''s variables.
                              Do not put secrets here. Default: none.'
                            items:
                              description: A Variable is an environment variable of
                                a runtime or a CI runner.
                              properties:
                                from:
                                  description: |-
                                    From selects the Secret or ConfigMap key that contains the value. It is allowed only in spec.runtime. A change of the data restarts
                                    the runtime once the runtime is no longer in use.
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
                                    with STEADING_ are reserved for the platform.
                                  maxLength: 128
                                  pattern: ^[A-Za-z_][A-Za-z0-9_.-]*$
                                  type: string
                                  x-kubernetes-validations:
                                  - message: variables that begin with STEADING_ are
                                      set by the platform; choose another name
                                    rule: '!self.startsWith(''STEADING_'')'
                                value:
                                  description: |-
                                    Value of the variable, passed as written. In spec.runtime, $(STEADING_SECRET_<NAME>) is replaced with a generated secret. Default:
                                    empty.
                                  maxLength: 4096
                                  type: string
                              required:
                              - name
                              type: object
                              x-kubernetes-validations:
                              - message: set either 'value' or 'from'
                                rule: '!has(self.value) || !has(self.from)'
                            maxItems: 32
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                            x-kubernetes-validations:
                            - message: a runner's variables cannot use the field 'from',
                                because every job could read the value; store secrets
                                for jobs in Forgejo or Gitea
                              rule: self.all(v, !has(v.from))
                          group:
                            description: |-
                              Group is the EngineGroup whose nodes run the jobs. An operator must list the pool's spec.jobNamespace in spec.forProvider.openTo of
                              the EngineGroup.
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
                            description: |-
                              PullSecretRef names a Secret of type kubernetes.io/dockerconfigjson in spec.jobNamespace. It is used to pull both image and
                              runnerImage. Default: none.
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
                                    500m; the value must be at least 10m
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
                                    or 4Gi; the value must be at least 6Mi
                                  rule: string(self).matches('^[0-9.]{1,15}([kKMGT]i?)?$')
                                    && isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('6Mi'))
                            required:
                            - cpu
                            - memory
                            type: object
                          runnerImage:
                            description: |-
                              RunnerImage is the image from which the runner's binary is copied into the container, as for pods. Specify it by digest. Default: the
                              image in the operator's ClusterProviderConfig.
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
                        description: Forgejo is the Forgejo server that the runner
                          registers with. Absent if gitea is set.
                        properties:
                          caBundle:
                            description: |-
                              CABundle is the CA that signed the server's certificate, as PEM, or as PEM in base64. Both the platform and the runners use it. A
                              runner in a container trusts it in addition to the CAs of its image, and a VM guest receives it as the file ca.crt. Default: none,
                              and the CAs in the provider's and the runner's images are trusted. A change replaces existing runners. A runner with a job finishes
                              it first.
                            maxLength: 65536
                            type: string
                          scope:
                            description: |-
                              Scope specifies whose jobs are served, and for whom runners are registered. A smaller scope requires fewer token permissions. A
                              change replaces existing runners. A runner with a job finishes it first.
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
                                - message: write the organization's name as it appears
                                    in its URL, such as acme, without slashes or spaces
                                  rule: self.matches('^[0-9a-zA-Z]([-._]?[0-9a-zA-Z])*$')
                              repository:
                                description: |-
                                  Repository serves the jobs of one repository, named as owner/name. The token must belong to the repository's owner, or to an owner of
                                  its organization, and needs the scope write:repository.
                                maxLength: 141
                                type: string
                                x-kubernetes-validations:
                                - message: write the repository as owner/name, such
                                    as acme/web, without the server and without .git
                                  rule: self.matches('^[0-9a-zA-Z]([-._]?[0-9a-zA-Z])*/[-._0-9a-zA-Z]+$')
                                    && !self.endsWith('.git')
                              user:
                                description: User serves the jobs of all repositories
                                  of the user who owns the token. The token needs
                                  the scope write:user.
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
                              TokenSecretRef names the Secret in the tenant's namespace that contains the access token. The token is read there and never copied. A
                              changed token is used immediately, also for existing runners. Naming another Secret also takes effect immediately, but replaces
                              existing runners. A runner with a job finishes it first.
                            properties:
                              key:
                                default: token
                                description: Key in the Secret. Default token.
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
                              URL of the server, https://host[:port][/path]. Loopback and link-local IP addresses, and plain http, are rejected unless the operator
                              allows them. Redirects are not followed. A change replaces existing runners. A runner with a job finishes it first.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: write the server's base URL, such as https://git.example.com,
                                without user, password, query or spaces
                              rule: self.matches(r'^https?://(\[[0-9a-fA-F:.]+\]|[^/?#@\s:\[\]]+)(:[0-9]{1,5})?(/[^?#\s]*)?$')
                            - message: write the server's base URL, without /api/v1
                              rule: '!self.matches(''/api/v1/*$'')'
                        required:
                        - scope
                        - tokenSecretRef
                        - url
                        type: object
                      gitea:
                        description: Gitea is the Gitea server that the runner registers
                          with. Absent if forgejo is set.
                        properties:
                          caBundle:
                            description: |-
                              CABundle is the CA that signed the server's certificate, as PEM, or as PEM in base64. Both the platform and the runners use it. A
                              runner in a container trusts it in addition to the CAs of its image, and a VM guest receives it as the file ca.crt. Default: none,
                              and the CAs in the provider's and the runner's images are trusted. A change replaces existing runners. A runner with a job finishes
                              it first.
                            maxLength: 65536
                            type: string
                          scope:
                            description: |-
                              Scope specifies whose jobs are served, and for whom runners are registered. A smaller scope requires fewer token permissions. A
                              change replaces existing runners. A runner with a job finishes it first.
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
                                - message: write the organization's name as it appears
                                    in its URL, such as acme, without slashes or spaces
                                  rule: self.matches('^[0-9a-zA-Z]([-._]?[0-9a-zA-Z])*$')
                              repository:
                                description: |-
                                  Repository serves the jobs of one repository, named as owner/name. The token must belong to the repository's owner, or to an owner of
                                  its organization, and needs the scope write:repository.
                                maxLength: 141
                                type: string
                                x-kubernetes-validations:
                                - message: write the repository as owner/name, such
                                    as acme/web, without the server and without .git
                                  rule: self.matches('^[0-9a-zA-Z]([-._]?[0-9a-zA-Z])*/[-._0-9a-zA-Z]+$')
                                    && !self.endsWith('.git')
                              user:
                                description: User serves the jobs of all repositories
                                  of the user who owns the token. The token needs
                                  the scope write:user.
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
                              TokenSecretRef names the Secret in the tenant's namespace that contains the access token. The token is read there and never copied. A
                              changed token is used immediately, also for existing runners. Naming another Secret also takes effect immediately, but replaces
                              existing runners. A runner with a job finishes it first.
                            properties:
                              key:
                                default: token
                                description: Key in the Secret. Default token.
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
                              URL of the server, https://host[:port][/path]. Loopback and link-local IP addresses, and plain http, are rejected unless the operator
                              allows them. Redirects are not followed. A change replaces existing runners. A runner with a job finishes it first.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: write the server's base URL, such as https://git.example.com,
                                without user, password, query or spaces
                              rule: self.matches(r'^https?://(\[[0-9a-fA-F:.]+\]|[^/?#@\s:\[\]]+)(:[0-9]{1,5})?(/[^?#\s]*)?$')
                            - message: write the server's base URL, without /api/v1
                              rule: '!self.matches(''/api/v1/*$'')'
                        required:
                        - scope
                        - tokenSecretRef
                        - url
                        type: object
                      images:
                        description: Images specifies, by label, the images that CI
                          jobs run in.
                        items:
                          description: A LabelImage runs the jobs of a label in a
                            container.
                          properties:
                            image:
                              description: Image that the job's steps run in, unless
                                the workflow specifies an image in the job's container
                                key.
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
                        description: JobNamespace is the namespace in which the runner
                          runs.
                        type: string
                      jobTimeoutSeconds:
                        description: JobTimeoutSeconds is how long the runner may
                          wait for a job, and how long it may work on one.
                        format: int32
                        type: integer
                      labels:
                        description: Labels that the runner declares.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: set
                      outbound:
                        description: Outbound contains the operator's CA and proxy
                          settings for the runner's pod.
                        properties:
                          caBundle:
                            description: 'CABundle contains the certificates to trust
                              in addition to the public roots, as PEM. Default: none.'
                            maxLength: 65536
                            type: string
                            x-kubernetes-validations:
                            - message: caBundle must contain PEM certificates without
                                extra base64 encoding, and must not contain a private
                                key
                              rule: self.contains('-----BEGIN CERTIFICATE-----') &&
                                !self.contains('PRIVATE KEY')
                          noProxy:
                            description: |-
                              NoProxy lists additional hosts, domains and networks that bypass the proxy, such as .corp.example.com and 10.0.0.0/8. The loopback
                              address, the cluster's hostnames and an environment's own services always bypass it.
                            items:
                              maxLength: 253
                              pattern: ^[-A-Za-z0-9.:/*_]+$
                              type: string
                            maxItems: 64
                            type: array
                            x-kubernetes-list-type: atomic
                          proxy:
                            description: |-
                              Proxy for http and https, such as http://proxy.example.com:3128. Every tenant can read it, so it cannot contain a password. Default:
                              none.
                            maxLength: 300
                            pattern: ^https?://([-A-Za-z0-9.]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?/?$
                            type: string
                        type: object
                      pod:
                        description: |-
                          Pod contains the settings of the pod in which the runner runs. Its runnerImage is the effective image, from either the RunnerPool or
                          the operator's settings.
                        properties:
                          cache:
                            description: |-
                              Cache gives the pool a server for actions/cache, in the job namespace. Every job of the pool, including a pull request's job, can
                              read and write the cache entries of all the pool's repositories. Default: none, and each job's cache is deleted with the job. A
                              change replaces existing runners. A runner with a job finishes it first.
                            properties:
                              size:
                                anyOf:
                                - type: integer
                                - type: string
                                description: |-
                                  Size of the cache's volume, such as 20Gi. Once the volume is full, jobs cannot save entries until old ones expire. A change empties
                                  the cache.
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
                              Docker gives each job its own docker daemon. The daemon is privileged, so a job can take over its node, and the operator must set the
                              job namespace's Pod Security level to privileged. Default: none. A change replaces existing runners. A runner with a job finishes it
                              first.
                            properties:
                              args:
                                description: 'Args are additional arguments of dockerd,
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
                                        2 or 500m; the value must be at least 10m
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
                                        or 4Gi; the value must be at least 6Mi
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
                              RunnerImage is the image with the runner's binary: /bin/forgejo-runner 12.8 or newer, or /usr/local/bin/gitea-runner. Specify it by
                              digest, because the image behind a tag such as :12 may change between jobs. Default: the image in the operator's
                              ClusterProviderConfig. A change replaces existing runners. A runner with a job finishes it first.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: write an image as host/path:tag or host/path@sha256:...,
                                without docker://, https:// or spaces
                              rule: '!self.matches(''://|[[:space:]]'')'
                          template:
                            description: |-
                              Template of the pod, a PodTemplateSpec: image, resources, sidecars, volumes, scheduling. Its settings are preserved. The platform
                              adds the init container, the runner's binary, the credential and restartPolicy Never. By default, the grace period is 0 and no
                              service account token is mounted. The pod must meet the Pod Security Standard that the job namespace enforces, or baseline if it
                              enforces none. The following are rejected: priority classes that begin with system-, Multus networks of other namespaces, templates
                              over 64 KiB and, unless that standard is privileged, volumes of storage servers such as nfs. A change replaces existing runners. A
                              runner with a job finishes it first.
                            minProperties: 1
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                        - template
                        type: object
                      restriction:
                        description: Restriction of the runner's network. Absent if
                          the network is not restricted.
                        properties:
                          checkImage:
                            description: CheckImage is the image that verifies that
                              the network policy is enforced. Absent if the pool has
                              no allowlist of hosts.
                            type: string
                          nameserver:
                            description: Nameserver is the IP address of the pool's
                              egress proxy. Absent if the pool has no allowlist of
                              hosts.
                            type: string
                        type: object
                      startupTimeoutSeconds:
                        description: StartupTimeoutSeconds is how long the runner
                          may take to connect to the server.
                        format: int32
                        type: integer
                      vm:
                        description: VM in which the runner runs.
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
                              Template of the virtual machine: metadata and spec of a kubevirt.io/v1 VirtualMachine. Its settings are preserved. The platform adds
                              the CDROM with the credentials, and runStrategy Once. By default, the grace period is 0. Priority classes that begin with system-,
                              Multus networks of other namespaces, and templates over 64 KiB are rejected. A change replaces existing runners. A runner with a job
                              finishes it first.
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
                    - message: a runner's config is immutable
                      rule: self == oldSelf
                  drain:
                    description: Drain retires the runner, unless it is running a
                      job. The pool's Runner sets this field.
                    type: boolean
                  identity:
                    description: Identity of the tenant, with the UID of the pool's
                      composite.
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
                    x-kubernetes-validations:
                    - message: the identity, claim and pool of a runner are immutable
                      rule: self == oldSelf
                  job:
                    description: |-
                      Job is the queued CI job that the runner was created for. Absent for spare runners. Unless config.assignment is Targeted, the runner
                      may take a different job.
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
                        description: Name of the job, truncated to 255 bytes.
                        maxLength: 255
                        type: string
                      ownerID:
                        description: OwnerID is the ID of the owner of the job's repository.
                        format: int64
                        type: integer
                      repositoryID:
                        description: RepositoryID is the ID of the job's repository.
                        format: int64
                        type: integer
                    required:
                    - id
                    type: object
                  pool:
                    description: Pool that created the runner.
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
                - message: a runner's job is immutable
                  rule: has(self.job) == has(oldSelf.job) && (!has(self.job) || self.job
                    == oldSelf.job)
                - message: the field 'drain' cannot be turned off once it is true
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
                description: AtProvider is the observed state.
                properties:
                  activeTime:
                    description: ActiveTime is when the runner was first observed
                      to have a job. Absent until then. A short job may never be observed.
                    format: date-time
                    type: string
                  child:
                    description: Child is the Job, VirtualMachine or Workload that
                      runs the runner. Absent until it is created.
                    properties:
                      instanceUID:
                        description: |-
                          InstanceUID is the UID of the VirtualMachineInstance that was observed running. If that instance is deleted, KubeVirt creates
                          another, which does not belong to the runner. Absent until one was observed, and for a Job.
                        type: string
                      kind:
                        description: 'Kind of the child: Job, VirtualMachine or Workload.'
                        type: string
                      name:
                        description: Name of the child, which is the same as the RunnerInstance's.
                        type: string
                      uid:
                        description: UID of the child. An object with the same name
                          but another UID does not belong to the runner.
                        type: string
                    required:
                    - kind
                    - name
                    - uid
                    type: object
                  completionTime:
                    description: CompletionTime is when the runner completed or failed.
                    format: date-time
                    type: string
                  message:
                    description: Message gives details of the result, or describes
                      what the runner is waiting for.
                    type: string
                  onlineTime:
                    description: OnlineTime is when the runner was first observed
                      to have connected to the server. Absent until then.
                    format: date-time
                    type: string
                  phase:
                    default: Pending
                    description: Phase summarizes the state of the runner.
                    enum:
                    - Pending
                    - Completed
                    - Failed
                    type: string
                  reason:
                    description: Reason why the runner completed or failed. Empty
                      while it is pending.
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
                    - ServerUnavailable
                    type: string
                  registration:
                    description: |-
                      Registration is the runner's registration with the Forgejo or Gitea server. Absent until the runner is registered. The field is kept
                      for information after the registration is deleted on the server.
                    properties:
                      id:
                        description: ID on the server.
                        format: int64
                        type: integer
                      ownerID:
                        description: |-
                          OwnerID is set if the pool's scope is a user. It is the server's ID of the user whose jobs the runner serves. Only that user's tokens
                          can see the runner.
                        format: int64
                        type: integer
                      uuid:
                        description: UUID with which the runner identifies itself.
                        maxLength: 128
                        type: string
                    required:
                    - id
                    - uuid
                    type: object
                  released:
                    description: |-
                      Released is true once a finished runner is cleaned up: it is not registered, has no credential, and its Job, VirtualMachine or
                      Workload is not running. Until then, the runner counts as live.
                    type: boolean
                  startTime:
                    description: StartTime is when the child's pod or machine was
                      first observed running. Absent until then.
                    format: date-time
                    type: string
                  state:
                    description: State of the runner on the server, as of the last
                      query.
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
