---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: releases.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    categories:
    - crossplane
    - managed
    - steading
    - runtime
    kind: Release
    listKind: ReleaseList
    plural: releases
    singular: release
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: READY
      type: string
    - jsonPath: .status.conditions[?(@.type=='Synced')].status
      name: SYNCED
      type: string
    - jsonPath: .status.atProvider.deployed.version
      name: VERSION
      type: string
    - jsonPath: .status.atProvider.revision
      name: REVISION
      type: integer
    - jsonPath: .status.atProvider.state
      name: STATE
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A Release is a Helm release of an environment's runtime or of one of its components. It is deployed into the environment's namespace with
          that namespace's deployer ServiceAccount.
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
            description: ReleaseSpec is the desired state of a Release.
            properties:
              forProvider:
                description: ForProvider specifies what to deploy.
                properties:
                  acceptLoss:
                    description: |-
                      AcceptLoss confirms that the data of lost volumes may be given up. It takes effect only if it equals status.atProvider.volumes.loss.
                      Changing this field redeploys nothing.
                    maxLength: 64
                    type: string
                  acceptRestore:
                    description: |-
                      AcceptRestore accepts the data that an unfinished restore has left. It takes effect only if it equals
                      status.atProvider.unfinishedRestore.id. Changing this field redeploys nothing.
                    maxLength: 64
                    type: string
                  addresses:
                    additionalProperties:
                      type: string
                    description: Addresses are the variables with the environment's
                      URLs and hostnames, for the runtime and the services. Absent
                      if it has none.
                    type: object
                  behindLogin:
                    description: BehindLogin is true if only the gate may reach the
                      namespace's pods. The chart's network policies then open no
                      port.
                    type: boolean
                  caps:
                    description: |-
                      Caps are the resource limits of the namespace. The runtime's chart sizes its containers from them. A component is not redeployed when
                      they change.
                    properties:
                      cpu:
                        anyOf:
                        - type: integer
                        - type: string
                        description: CPU is the sum of the containers' CPU limits,
                          in cores ("16") or millicores ("500m").
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      memory:
                        anyOf:
                        - type: integer
                        - type: string
                        description: Memory is the sum of the containers' memory limits,
                          in bytes with a unit ("36864Mi").
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      storage:
                        anyOf:
                        - type: integer
                        - type: string
                        description: Storage is the sum of the volume claims' requests,
                          in bytes with a unit ("72Gi").
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                    required:
                    - cpu
                    - memory
                    - storage
                    type: object
                  chart:
                    description: Chart to deploy, by digest.
                    properties:
                      digest:
                        description: 'Digest of the chart''s manifest: sha256:...'
                        type: string
                      repository:
                        description: 'Repository without scheme and tag: ghcr.io/steading-dev/charts/runtime.'
                        type: string
                      version:
                        description: Version of the chart.
                        type: string
                    required:
                    - digest
                    - repository
                    - version
                    type: object
                  claim:
                    description: Claim references the Environment that the Release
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
                  class:
                    description: Class that applies to the Release's pods and volumes.
                      Absent if the environment has no class.
                    properties:
                      addedTolerations:
                        description: AddedTolerations are the tolerations that the
                          RuntimeClass adds to each pod, each as key=value:effect.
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
                        description: 'NodeSelector contains the labels of the nodes
                          that pods run on. A chart may add more labels. Default:
                          any node.'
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
                        description: OverheadMemory is the RuntimeClass's memory overhead.
                          It counts toward the quota once for each pod.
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
                          description: A Toleration lets pods run on nodes that have
                            a taint.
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
                              description: Operator is Equal, or Exists for any value.
                                Default Equal.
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
                  component:
                    description: Component to deploy. Absent for the runtime.
                    properties:
                      defaultMemory:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          DefaultMemory is the memory limit for containers of the component's Deployments and StatefulSets that set none. Absent: the
                          namespace's default.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      keepVolumes:
                        description: KeepVolumes retains the component's Secrets when
                          it is uninstalled, even if it has no volume. A change redeploys
                          nothing.
                        type: boolean
                      name:
                        description: Name of the component.
                        type: string
                      valuesFrom:
                        description: ValuesFrom are Secrets and ConfigMaps of the
                          claim's namespace that hold values, merged in order.
                        items:
                          description: ValuesFrom names a key that holds chart values
                            as YAML.
                          properties:
                            key:
                              default: values.yaml
                              description: Key in the object, which holds a YAML mapping.
                                Default values.yaml.
                              maxLength: 253
                              type: string
                            kind:
                              description: Kind is Secret or ConfigMap.
                              enum:
                              - Secret
                              - ConfigMap
                              type: string
                            name:
                              description: Name of the object in the tenant's namespace.
                              maxLength: 253
                              minLength: 1
                              pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                              type: string
                          required:
                          - kind
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - name
                    type: object
                  context:
                    description: Context whose cluster the environment is on, or "platform".
                    type: string
                  docker:
                    description: Docker is true if the privileged docker sidecar may
                      run in the namespace. The runtime's chart then includes the
                      sidecar.
                    type: boolean
                  egress:
                    description: Egress connects the Release's pods to the environment's
                      egress proxy. Absent if the environment has no allowlist of
                      hosts.
                    properties:
                      ca:
                        description: CA is the proxy's CA certificate, as PEM. Absent
                          if no host is inspected.
                        type: string
                      nameserver:
                        description: Nameserver is the IP address of the proxy's Service.
                        type: string
                      placeholders:
                        description: Placeholders are the names of the environment
                          variables that get a placeholder instead of a credential.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - nameserver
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
                  namespace:
                    description: Namespace to deploy into.
                    type: string
                  operations:
                    description: Operations is true for the platform's own tenant.
                    type: boolean
                  power:
                    description: Power is Running, or Stopped for zero replicas.
                    enum:
                    - Running
                    - Stopped
                    type: string
                  registry:
                    description: Registry of the tenant's own image.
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
                  releaseName:
                    description: 'ReleaseName is the Helm release''s name: <tenant>-devops,
                      or <tenant>-<component>.'
                    type: string
                  restarts:
                    description: |-
                      Restarts contains the requests, taken from the Environment's annotations, to restart, hold or stop individual containers. These
                      requests are never rolled back.
                    properties:
                      asked:
                        additionalProperties:
                          type: string
                        description: Asked maps each container's name to a value that
                          changes with each requested restart.
                        type: object
                      held:
                        additionalProperties:
                          type: string
                        description: |-
                          Held maps a container's name to the time at which a user requested a hold. A held container does not start its own command, and waits
                          for a one-off command instead.
                        type: object
                      stopped:
                        description: Stopped lists the services that have no pod while
                          the other services run. They keep their shares of the environment's
                          spec.size.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  rollbackNotBefore:
                    description: RollbackNotBefore is the earliest time at which a
                      failing change is rolled back. Changing this field redeploys
                      nothing.
                    format: date-time
                    type: string
                  startsEarly:
                    description: StartsEarly lets the first install of a stopped environment
                      create the services' pods, which wait until the environment
                      is started.
                    type: boolean
                  stopAfterIdle:
                    description: StopAfterIdle is how long the workspace must be unused
                      before it is reported as idle. A change redeploys nothing.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: write one number up to 9999 followed by the unit s,
                        m, h or d, such as 90m or 14d; for no limit, leave the field
                        out
                      rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
                  stopTimeout:
                    description: StopTimeout replaces the stop timeouts of the containers
                      that the next deployment stops. Changing this field redeploys
                      nothing.
                    properties:
                      request:
                        description: Request identifies the stop. The timeout does
                          not apply again until this value changes.
                        maxLength: 64
                        type: string
                      seconds:
                        description: Seconds is the time after which a container's
                          processes are killed.
                        format: int32
                        maximum: 600
                        minimum: 0
                        type: integer
                    required:
                    - request
                    - seconds
                    type: object
                  values:
                    description: |-
                      Values are Helm values. For the runtime, they override the values that are derived from the other fields. For a component, they
                      override the values from component.valuesFrom.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  version:
                    description: Version of the runtime image. Absent for a component.
                    minLength: 1
                    type: string
                  workspace:
                    description: Workspace customizes the runtime. If it is absent,
                      the runtime uses its chart's defaults.
                    properties:
                      builder:
                        description: Builder runs the runtime as a builder, with its
                          home as the cache. Absent if it is not a builder.
                        properties:
                          image:
                            description: Image of BuildKit.
                            type: string
                          insecureRegistries:
                            description: InsecureRegistries are the registry hosts
                              from which base images are pulled over plain HTTP.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - image
                        type: object
                      exposed:
                        description: Exposed are the names of the ports that may be
                          reached from outside the namespace.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      repository:
                        description: Repository as specified in the claim.
                        properties:
                          inspect:
                            description: |-
                              Inspect applies to an HTTPS repository with secretRef in an environment with an allowlist of hosts. If true, the egress proxy
                              terminates TLS on the URL's port and adds the token, so that the pods never have it. If false, the runtime gets the Secret. Default
                              true. A change restarts the pods.
                            type: boolean
                          ref:
                            description: |-
                              Ref is a branch, a tag, a commit, or a full ref name such as refs/pull/7/head. After a change, the new ref is checked out if the
                              working tree is clean. Default: the repository's default branch.
                            maxLength: 255
                            pattern: ^[A-Za-z0-9_][A-Za-z0-9_./+@#=-]*$
                            type: string
                          secretRef:
                            description: |-
                              SecretRef names a Secret in the tenant's namespace with the credentials for the git server. For HTTPS, its keys are password (which
                              may be a token), username and ca.crt. For SSH, they are ssh-privatekey, known_hosts and passphrase. Set the keys that the server
                              needs. Every process in the runtime can read them, unless inspect applies. Default: none.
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
                          url:
                            description: |-
                              URL of the repository as git clone accepts it, with https, http or SSH, and without a password. The clone's folder is named after the
                              last part of the URL, without .git. Changing to another URL of the same repository keeps the clone.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: write a URL such as https://git.example.com/acme/shop
                                or git@git.example.com:acme/shop.git, with %20 for
                                a space; a password belongs in the Secret named by
                                secretRef
                              rule: self.matches('^(https?://([A-Za-z0-9_.%+-]+@)?[A-Za-z0-9.-]+(:[0-9]+)?/|ssh://([A-Za-z0-9_][A-Za-z0-9_.+-]*@)?[A-Za-z0-9][A-Za-z0-9.-]*(:[0-9]+)?/|[A-Za-z0-9_][A-Za-z0-9_.+-]*@[A-Za-z0-9][A-Za-z0-9.-]*:/?)([A-Za-z0-9_.~%+-]+/)*[A-Za-z0-9_%][A-Za-z0-9_.~%+-]*/?$')
                                && !self.contains(':-')
                            - message: the name before @ looks like a token; remove
                                it, and put a token into the Secret named by secretRef
                              rule: '!self.matches(''^https?://(glpat-[^/@]*|[^/@]{40,})@'')'
                        required:
                        - url
                        type: object
                        x-kubernetes-validations:
                        - message: credentials can be sent only over HTTPS or SSH;
                            change the url
                          rule: '!has(self.secretRef) || !self.url.startsWith(''http://'')'
                        - message: SSH needs a private key and the server's host keys;
                            set secretRef to a Secret with ssh-privatekey and known_hosts
                          rule: has(self.secretRef) || !self.url.matches('^(ssh://|[^:/]+@)')
                      runtime:
                        description: Runtime as specified in the claim.
                        properties:
                          aliases:
                            description: 'Aliases are additional hostnames at which
                              the services and the runtime reach this container, such
                              as root_db. Default: none.'
                            items:
                              maxLength: 128
                              pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                              type: string
                            maxItems: 8
                            type: array
                            x-kubernetes-list-type: set
                          args:
                            description: 'Args are the command''s arguments. Default:
                              the image''s arguments, or none if command is set.'
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 32
                            type: array
                            x-kubernetes-list-type: atomic
                          command:
                            description: |-
                              Command replaces the image's entrypoint. In command, args and ready.command, $(NAME) is replaced with the variable NAME if its entry
                              in env takes the value from a Secret or ConfigMap (with the field from). Everything else is passed as written. Default: the image's
                              entrypoint.
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 32
                            type: array
                            x-kubernetes-list-type: atomic
                          dependsOn:
                            description: 'DependsOn lists the services that this container
                              waits for at each start. Default: none.'
                            items:
                              description: A Dependency is a service that a container
                                waits for.
                              properties:
                                restart:
                                  description: |-
                                    Restart replaces this container's pod whenever the dependency's pod is replaced. Use it for servers such as nginx that resolve a
                                    hostname only once, because the dependency's new pod has a new IP address. Default false.
                                  type: boolean
                                service:
                                  description: Service is the name of the service
                                    to wait for. Use devops for the runtime.
                                  maxLength: 30
                                  type: string
                                until:
                                  description: |-
                                    Until is Started, Healthy (the service passes its ready check) or Completed (the service has once set, and has exited with 0).
                                    Default: Started, or Completed for a service with once.
                                  enum:
                                  - Started
                                  - Healthy
                                  - Completed
                                  type: string
                              required:
                              - service
                              type: object
                            maxItems: 64
                            type: array
                            x-kubernetes-list-map-keys:
                            - service
                            x-kubernetes-list-type: map
                          dockerResolver:
                            description: |-
                              DockerResolver runs a DNS server at this container's 127.0.0.11, the IP address of docker's resolver. It resolves the exact names and
                              aliases of the services, and forwards other queries to the pod's nameserver. Use it for servers such as nginx that do not read
                              /etc/resolv.conf. Default false.
                            type: boolean
                          env:
                            description: 'Env are the runtime''s environment variables.
                              They override those of envFrom. Default: none.'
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
                            maxItems: 64
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                          envFrom:
                            description: |-
                              EnvFrom are Secrets or ConfigMaps in the tenant's namespace whose keys become variables, 256 KiB at most. Later ones override earlier
                              ones. A change of their data restarts the runtime once it is no longer in use. Default: none.
                            items:
                              description: VariablesFrom names an object whose keys
                                become variables.
                              properties:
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
                              - kind
                              - name
                              type: object
                            maxItems: 8
                            type: array
                            x-kubernetes-list-type: atomic
                          extraHosts:
                            description: 'ExtraHosts are additional entries in the
                              container''s /etc/hosts. Default: none.'
                            items:
                              description: An ExtraHost maps a hostname to a fixed
                                IP address.
                              properties:
                                ip:
                                  description: IP is the host's IPv4 or IPv6 address.
                                  maxLength: 45
                                  type: string
                                name:
                                  description: Name of the host, in lower case.
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  type: string
                              required:
                              - ip
                              - name
                              type: object
                            maxItems: 32
                            type: array
                            x-kubernetes-list-type: atomic
                          files:
                            description: |-
                              Files are read-only configuration files. A change of the data in a Secret or ConfigMap restarts the runtime once it is no longer in
                              use. Default: none.
                            items:
                              description: A File is a configuration file in a container.
                              properties:
                                content:
                                  description: 'Content of the file. Do not put secrets
                                    here. Default: empty.'
                                  maxLength: 65536
                                  type: string
                                executable:
                                  description: Executable lets everybody run the file.
                                    Default false.
                                  type: boolean
                                from:
                                  description: From selects the Secret or ConfigMap
                                    key that contains the content, which may be binary.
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
                                path:
                                  description: Path in the container.
                                  maxLength: 255
                                  pattern: ^(/[^/:\x00-\x1f]+)+$
                                  type: string
                              required:
                              - path
                              type: object
                              x-kubernetes-validations:
                              - message: set either 'content' or 'from'
                                rule: '!has(self.content) || !has(self.from)'
                            maxItems: 128
                            type: array
                            x-kubernetes-list-map-keys:
                            - path
                            x-kubernetes-list-type: map
                          home:
                            description: 'Home is the volume that persists across
                              stops and restarts. Default: 2Gi at /home/steading.'
                            properties:
                              keepUserHome:
                                description: |-
                                  KeepUserHome also stores the home directory of the runtime's user, such as /root, on the volume when the volume is mounted at a
                                  different path. Unmodified files in that directory are updated when the image changes. Default false.
                                type: boolean
                              path:
                                description: |-
                                  Path at which the volume is mounted, such as the home of the image's user. The volume is initialized with the image's files at that
                                  path, and unmodified files are updated with a new image. Default: /home/steading, which is then also HOME.
                                maxLength: 255
                                type: string
                                x-kubernetes-validations:
                                - message: write an absolute path such as /var/lib/data,
                                    without ~, .. or a trailing slash; its first directory
                                    may not begin with a dot
                                  rule: self.matches('^/[A-Za-z0-9_][A-Za-z0-9_.-]*(/[.]?[A-Za-z0-9_][A-Za-z0-9_.-]*)*$')
                              size:
                                anyOf:
                                - type: integer
                                - type: string
                                description: |-
                                  Size of the volume, which counts toward spec.size.storage. It can grow if the storage class allows that, and never shrinks. Default:
                                  2Gi, or the volume's current size.
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                - message: the home volume's size must be a number
                                    of at least 1 with a unit, such as 500Mi or 10Gi
                                  rule: string(self).matches('^[1-9][0-9]{0,5}([.][0-9]{1,3})?[MGT]i?$')
                            type: object
                          hooks:
                            description: 'Hooks are commands that run in the runtime''s
                              container before and after backups, and after restores.
                              Default: none.'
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
                                description: 'BeforeBackup runs before a backup pauses
                                  the environment, such as a command that turns a
                                  maintenance mode on. Default: none.'
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 32
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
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
                                description: TimeoutSeconds is how long each command
                                  may take. After a timeout, it is killed, and the
                                  hook fails. Default 300.
                                format: int32
                                maximum: 21600
                                minimum: 1
                                type: integer
                            type: object
                            x-kubernetes-validations:
                            - message: beforeBackup needs an afterBackup that undoes
                                it; write ["true"] if there is nothing to undo
                              rule: '!has(self.beforeBackup) || has(self.afterBackup)'
                          hostname:
                            description: |-
                              Hostname is the container's own hostname. For other containers to reach it by that name, also list the name in aliases. Default: the
                              service's name for a service, or devops for a runtime that sets spec.runtime.image. A runtime with the default image uses its pod's
                              name.
                            maxLength: 63
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            type: string
                          image:
                            description: |-
                              Image to run, such as node:22, from a registry that the operator allows. It runs as the image's own user, without a Kubernetes API
                              token. Each VOLUME that the image declares is persistent. Default: the tenant's or the platform's image at spec.version.
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: write an image as node:22 or ghcr.io/acme/shop:1.2,
                                with its name in lower case and without https://
                              rule: self.matches('^([a-z0-9]+([.-]+[a-z0-9]+)*:[0-9]+/)?[a-z0-9]+(([._]|__|-+|/)[a-z0-9]+)*(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(@sha256:[0-9a-f]{64})?$')
                          init:
                            description: |-
                              Init runs an init process as the container's first process, as docker run --init does. The init process reaps orphaned processes. It
                              also lets a backup freeze the command, and lets a stop terminate commands that ignore signals when they run as the first process. Set
                              init to false for a command that must be the first process. Default on a cluster: true if the command is known, and is not an init
                              process itself. Default on a machine: true if command is set, or if the image starts only a shell, an interpreter or sleep.
                            type: boolean
                          localhost:
                            description: 'Localhost names services whose ports are
                              also reachable at this container''s 127.0.0.1, as if
                              they shared a network. Default: none.'
                            items:
                              maxLength: 30
                              type: string
                            maxItems: 8
                            type: array
                            x-kubernetes-list-type: set
                          mounts:
                            description: 'Mounts lists the volumes, and the folders
                              of the cloned spec.repository, that this container mounts.
                              Default: none.'
                            items:
                              description: A Mount mounts a volume, a part of the
                                cloned repository, or an in-memory folder at a path
                                in a container.
                              properties:
                                followsImage:
                                  description: |-
                                    FollowsImage copies the files that the image contains at the mount path into the mounted folder, which must be a subPath of a synced
                                    volume or of the volume steading-mounts. Copied files that have not been modified are replaced or removed when the image changes them.
                                    Default false.
                                  type: boolean
                                path:
                                  description: Path in the container.
                                  maxLength: 255
                                  pattern: ^(/[^/:\x00-\x1f]+)+$
                                  type: string
                                readOnly:
                                  description: ReadOnly forbids writing there. Default
                                    false.
                                  type: boolean
                                revision:
                                  description: |-
                                    Revision identifies the version of the mounted files. Changing it restarts the container, and runs a service with once: true again.
                                    kubectl steading up sets it for a synced volume. Default: none.
                                  maxLength: 32
                                  type: string
                                source:
                                  description: Source is a folder or file in the clone
                                    of spec.repository, such as backend, or "." for
                                    the whole clone.
                                  maxLength: 255
                                  minLength: 1
                                  type: string
                                subPath:
                                  description: 'SubPath is a folder or file within
                                    the volume. Default: all of it.'
                                  maxLength: 255
                                  type: string
                                temporary:
                                  description: Temporary mounts an empty folder in
                                    memory, like docker's tmpfs.
                                  type: boolean
                                volume:
                                  description: |-
                                    Volume names an entry of spec.volumes. Several services may mount the same volume. An empty volume is filled with the files that the
                                    image contains at the mount path.
                                  maxLength: 40
                                  type: string
                              required:
                              - path
                              type: object
                              x-kubernetes-validations:
                              - message: set one of 'volume', 'source' and 'temporary'
                                rule: '(has(self.volume) ? 1 : 0) + (has(self.source)
                                  ? 1 : 0) + (self.?temporary.orValue(false) ? 1 :
                                  0) == 1'
                              - message: '''subPath'' requires ''volume''; to mount
                                  a directory of the cloned repository, put its path
                                  in ''source'''
                                rule: '!has(self.subPath) || has(self.volume)'
                            maxItems: 32
                            type: array
                            x-kubernetes-list-map-keys:
                            - path
                            x-kubernetes-list-type: map
                          ports:
                            description: 'Ports that the runtime listens on. Each
                              gets the Service <tenant>-<port name>, which expose.services
                              can name. Default: none.'
                            items:
                              description: A Port of the runtime.
                              properties:
                                name:
                                  description: Name of the port, and the first label
                                    of its host name if it is exposed.
                                  maxLength: 30
                                  pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                                  type: string
                                port:
                                  description: Port is the TCP port number. The port's
                                    Kubernetes Service exposes it under this number,
                                    and also as port 80.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                              required:
                              - name
                              - port
                              type: object
                            maxItems: 16
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                          postStart:
                            description: |-
                              PostStart are commands that run in order in the container, each time the container's own command has started. The container is ready
                              only after they have succeeded. If one fails, or they take more than ten minutes, the container is restarted. Default: none.
                            items:
                              description: A LifecycleHook is a command that runs
                                in a container in addition to the container's own
                                command.
                              properties:
                                command:
                                  description: |-
                                    Command with its arguments. In command and env, $(NAME) is replaced with the container's variable NAME if that variable takes its
                                    value from a Secret or ConfigMap (with the field from).
                                  items:
                                    maxLength: 4096
                                    type: string
                                  maxItems: 32
                                  minItems: 1
                                  type: array
                                  x-kubernetes-list-type: atomic
                                env:
                                  description: 'Env are variables in addition to the
                                    container''s, each written as NAME=VALUE. Default:
                                    none.'
                                  items:
                                    maxLength: 4096
                                    type: string
                                  maxItems: 32
                                  type: array
                                  x-kubernetes-list-type: atomic
                                user:
                                  description: |-
                                    User that runs the command, such as root or 1000:1000. Switching users requires a container that sets user, or an image that
                                    runs as root. Default: the container's user.
                                  maxLength: 65
                                  pattern: ^([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]*)(:([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]*))?$
                                  type: string
                                workingDir:
                                  description: 'WorkingDir is the absolute path in
                                    which the command starts. Default: the container''s
                                    working directory.'
                                  maxLength: 255
                                  pattern: ^/
                                  type: string
                              required:
                              - command
                              type: object
                            maxItems: 8
                            type: array
                            x-kubernetes-list-type: atomic
                          preStop:
                            description: |-
                              PreStop are commands that run in order in the container before it is stopped or replaced. Together they may take up to
                              stopTimeoutSeconds, and the pod's grace period is doubled to allow for that. A failing command does not prevent the stop. Default:
                              none.
                            items:
                              description: A LifecycleHook is a command that runs
                                in a container in addition to the container's own
                                command.
                              properties:
                                command:
                                  description: |-
                                    Command with its arguments. In command and env, $(NAME) is replaced with the container's variable NAME if that variable takes its
                                    value from a Secret or ConfigMap (with the field from).
                                  items:
                                    maxLength: 4096
                                    type: string
                                  maxItems: 32
                                  minItems: 1
                                  type: array
                                  x-kubernetes-list-type: atomic
                                env:
                                  description: 'Env are variables in addition to the
                                    container''s, each written as NAME=VALUE. Default:
                                    none.'
                                  items:
                                    maxLength: 4096
                                    type: string
                                  maxItems: 32
                                  type: array
                                  x-kubernetes-list-type: atomic
                                user:
                                  description: |-
                                    User that runs the command, such as root or 1000:1000. Switching users requires a container that sets user, or an image that
                                    runs as root. Default: the container's user.
                                  maxLength: 65
                                  pattern: ^([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]*)(:([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]*))?$
                                  type: string
                                workingDir:
                                  description: 'WorkingDir is the absolute path in
                                    which the command starts. Default: the container''s
                                    working directory.'
                                  maxLength: 255
                                  pattern: ^/
                                  type: string
                              required:
                              - command
                              type: object
                            maxItems: 8
                            type: array
                            x-kubernetes-list-type: atomic
                          ready:
                            description: |-
                              Ready is the check that decides whether the runtime is ready, and whether a change is rolled back. It never restarts the
                              runtime. Default: the runtime is ready when it has run for five seconds.
                            properties:
                              command:
                                description: 'Command that has to exit with 0 within
                                  timeoutSeconds, in the runtime''s container and
                                  without a shell. Default: none.'
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 32
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
                              path:
                                description: 'Path for which the port has to answer
                                  an HTTP GET with a status from 200 to 399. Default:
                                  a connection is enough.'
                                maxLength: 512
                                type: string
                                x-kubernetes-validations:
                                - message: write a path such as /healthz, without
                                    host and spaces
                                  rule: self.matches('^/[!-~]*$')
                              port:
                                description: 'Port that has to accept a TCP connection
                                  from outside the container. Default: the first of
                                  the runtime''s ports.'
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              timeoutSeconds:
                                description: 'TimeoutSeconds is how long one run of
                                  the check may take. It has no effect on a machine.
                                  Default: 10.'
                                format: int32
                                maximum: 600
                                minimum: 1
                                type: integer
                              withinSeconds:
                                description: |-
                                  WithinSeconds is how long after its start the runtime may take to pass the check. After that, the environment counts as failed until
                                  the check passes, and a change is rolled back. Default: 120.
                                format: int32
                                maximum: 1500
                                minimum: 1
                                type: integer
                            type: object
                            x-kubernetes-validations:
                            - message: a readiness check cannot combine 'command'
                                with 'port' or 'path'
                              rule: '!has(self.command) || !has(self.port) && !has(self.path)'
                          setup:
                            description: |-
                              Setup lists commands that run in order before the runtime's own command, in its container and as its user. They start in the folder
                              of the cloned repository, or else in the working directory. Their output goes to the container's log. If one fails, the container
                              exits and is restarted. The runtime is ready only after all of them have succeeded. Default: none.
                            items:
                              description: A SetupStep is a command that prepares
                                the runtime or a service.
                              properties:
                                command:
                                  description: Command that must exit with 0. It runs
                                    without a shell, and is passed as written.
                                  items:
                                    maxLength: 4096
                                    type: string
                                  maxItems: 32
                                  minItems: 1
                                  type: array
                                  x-kubernetes-list-type: atomic
                                name:
                                  description: Name of the step, in the log and in
                                    messages.
                                  maxLength: 63
                                  pattern: ^[A-Za-z0-9][A-Za-z0-9_.-]*$
                                  type: string
                                timeoutSeconds:
                                  description: 'TimeoutSeconds is how long the step
                                    may run before it is killed and counts as failed.
                                    Default: 900.'
                                  format: int32
                                  maximum: 7200
                                  minimum: 1
                                  type: integer
                                when:
                                  description: |-
                                    When is EachStart, Once or UnlessKept. Use Once for a step whose results are stored in the home or a volume: the step runs until it
                                    has succeeded, and again when its command changes. With UnlessKept, the step runs once for each combination of command, image and
                                    user. However, an UnlessKept step that writes outside the home and the volumes runs at each start. Default: EachStart.
                                  enum:
                                  - EachStart
                                  - Once
                                  - UnlessKept
                                  type: string
                              required:
                              - command
                              - name
                              type: object
                            maxItems: 16
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                          shmSize:
                            anyOf:
                            - type: integer
                            - type: string
                            description: 'ShmSize is the size of /dev/shm. Data that
                              is written there counts toward the runtime''s memory.
                              Default: 64Mi.'
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                            x-kubernetes-validations:
                            - message: shmSize must be a number of at least 1 with
                                a unit, such as 256Mi or 2Gi
                              rule: string(self).matches('^[1-9][0-9]{0,5}([.][0-9]{1,3})?[MGT]i?$')
                          stopTimeoutSeconds:
                            description: |-
                              StopTimeoutSeconds is how long processes may take to exit at a stop or a change, before they are killed. A stop finishes as soon as
                              all of them have exited. Default: 30 on a cluster, and the operator's setting or 10 on a machine.
                            format: int32
                            maximum: 600
                            minimum: 1
                            type: integer
                          stores:
                            description: |-
                              Stores specify how to back up a database that runs in the runtime, in the same way as the stores of an entry of spec.services. The
                              database's data must be on a volume that is listed in mounts. Default: the volumes are copied as they are.
                            items:
                              description: 'A Store specifies how to back up a component''s
                                data: with a recipe, or with a pair of commands in
                                the component''s image.'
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
                            maxItems: 4
                            type: array
                            x-kubernetes-list-type: atomic
                          ulimits:
                            description: |-
                              Ulimits are resource limits for the container's command, and for the commands of kubectl steading exec, run and ssh. A limit above
                              the node's hard limit is lowered to that limit, and the container's log reports it. The container's command keeps the node's limits
                              if the field command is not set and the platform cannot read the image. Default: the node's limits.
                            items:
                              description: A Ulimit is a resource limit of a process,
                                in the units of setrlimit(2).
                              properties:
                                hard:
                                  description: Hard is the highest value to which
                                    a process may raise the soft limit, or -1 for
                                    no limit.
                                  format: int64
                                  minimum: -1
                                  type: integer
                                name:
                                  description: Name of the limit, as in docker.
                                  enum:
                                  - core
                                  - cpu
                                  - data
                                  - fsize
                                  - locks
                                  - memlock
                                  - msgqueue
                                  - nice
                                  - nofile
                                  - nproc
                                  - rss
                                  - rtprio
                                  - rttime
                                  - sigpending
                                  - stack
                                  type: string
                                soft:
                                  description: Soft is the limit that the kernel enforces,
                                    or -1 for no limit. It must not exceed the hard
                                    limit.
                                  format: int64
                                  minimum: -1
                                  type: integer
                              required:
                              - hard
                              - name
                              - soft
                              type: object
                            maxItems: 15
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                          user:
                            description: 'User that runs the command, in docker''s
                              format: 1000, 1000:1000 or node. Default: the image''s
                              user.'
                            maxLength: 65
                            pattern: ^([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]*)(:([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]*))?$
                            type: string
                          workingDir:
                            description: 'WorkingDir is the absolute path in which
                              the command and shells start. Default: the image''s
                              working directory.'
                            maxLength: 255
                            pattern: ^/
                            type: string
                        type: object
                        x-kubernetes-validations:
                        - message: the default image has a port called mcp already;
                            choose another name
                          rule: has(self.image) || !has(self.ports) || self.ports.all(p,
                            p.name != 'mcp')
                        - message: the default image has health checks of its own;
                            set 'image', or remove 'ready'
                          rule: '!has(self.ready) || has(self.image)'
                        - message: the readiness check has no port to check; set ready.port,
                            or add an entry to 'ports'
                          rule: '!has(self.ready) || has(self.ready.port) || has(self.ready.command)
                            || has(self.ports) && size(self.ports) > 0'
                        - message: the default image does not support set-up steps;
                            set 'image', or remove 'setup'
                          rule: '!has(self.setup) || has(self.image)'
                        - message: the default image runs as its own user; set 'image',
                            or remove 'user'
                          rule: '!has(self.user) || has(self.image)'
                      share:
                        description: 'Share is the runtime''s part of the environment''s
                          spec.size: its container''s limits, and the size of its
                          home.'
                        properties:
                          cpu:
                            anyOf:
                            - type: integer
                            - type: string
                            description: CPU is the sum of the containers' CPU limits,
                              in cores ("16") or millicores ("500m").
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          memory:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Memory is the sum of the containers' memory
                              limits, in bytes with a unit ("36864Mi").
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
                      stack:
                        description: Stack contains the claim's services and volumes,
                          which are validated on the claim. Absent if the claim has
                          neither.
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                    required:
                    - share
                    type: object
                required:
                - caps
                - chart
                - claim
                - context
                - identity
                - namespace
                - power
                - releaseName
                type: object
                x-kubernetes-validations:
                - message: set exactly one of 'version' (for the runtime) and 'component'
                  rule: has(self.component) != has(self.version)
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
            description: ReleaseStatus is the observed state of a Release.
            properties:
              atProvider:
                description: AtProvider is the observed state.
                properties:
                  deployed:
                    description: Deployed is the last successful deployment, which
                      is the one that currently serves.
                    properties:
                      caps:
                        description: Caps are the resource limits of the deployment.
                        properties:
                          cpu:
                            anyOf:
                            - type: integer
                            - type: string
                            description: CPU is the sum of the containers' CPU limits,
                              in cores ("16") or millicores ("500m").
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          memory:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Memory is the sum of the containers' memory
                              limits, in bytes with a unit ("36864Mi").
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
                      class:
                        description: Class of the deployment.
                        type: string
                      extendedResources:
                        additionalProperties:
                          format: int64
                          type: integer
                        description: ExtendedResources that the environment's class
                          provided in this deployment.
                        type: object
                      image:
                        description: Image of the deployment's runtime. Absent if
                          there is no runtime, or if the deployment was recorded before
                          v0.8.0.
                        properties:
                          choice:
                            description: Choice is Tenant (the tenant's own image),
                              Canonical (the platform's) or Claim (spec.runtime.image).
                            enum:
                            - Tenant
                            - Canonical
                            - Claim
                            type: string
                          digest:
                            description: Digest that the tag resolved to on the environment's
                              machine. Absent on a cluster, and for an image that
                              was built on the machine.
                            type: string
                          message:
                            description: Message gives the reason in a sentence.
                            type: string
                          reason:
                            description: 'Reason for the choice: Requested, Confirmed,
                              NoRegistry, NotPublished, Inconclusive or SubstitutedForPlatformTenant.'
                            type: string
                          ref:
                            description: Ref is the image with its tag.
                            type: string
                        required:
                        - choice
                        - reason
                        - ref
                        type: object
                      made:
                        description: |-
                          Made is when the Helm revision was created. It distinguishes revisions with the same number, because revision numbers restart at 1 if
                          the namespace is deleted and the release is reinstalled.
                        format: date-time
                        type: string
                      power:
                        description: Power state of the deployment.
                        enum:
                        - Running
                        - Stopped
                        type: string
                      revision:
                        description: Revision of the Helm release that was deployed.
                        format: int64
                        type: integer
                      serviceImages:
                        additionalProperties:
                          type: string
                        description: |-
                          ServiceImages maps the names of the deployment's services to their images. Absent if there are no services, or if the deployment was
                          recorded before v0.8.0.
                        type: object
                      version:
                        description: Version of the runtime, or of the component's
                          chart.
                        type: string
                      volumes:
                        description: |-
                          Volumes names the PersistentVolumeClaims of the deployment's stack or component that contain data. Absent if there are none, or if
                          the deployment was recorded before v0.7.0.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - caps
                    - power
                    - revision
                    - version
                    type: object
                  digests:
                    additionalProperties:
                      type: string
                    description: Digests maps each image to the digest that its tag
                      resolved to when the image was first observed.
                    type: object
                  failedRequest:
                    description: FailedRequest is a digest of the request that failed
                      and was rolled back; the same request is not tried again.
                    type: string
                  firstDeployedAt:
                    description: FirstDeployedAt is when the release first became
                      ready.
                    format: date-time
                    type: string
                  image:
                    description: Image that was chosen for the requested version.
                    properties:
                      choice:
                        description: Choice is Tenant (the tenant's own image), Canonical
                          (the platform's) or Claim (spec.runtime.image).
                        enum:
                        - Tenant
                        - Canonical
                        - Claim
                        type: string
                      digest:
                        description: Digest that the tag resolved to on the environment's
                          machine. Absent on a cluster, and for an image that was
                          built on the machine.
                        type: string
                      message:
                        description: Message gives the reason in a sentence.
                        type: string
                      reason:
                        description: 'Reason for the choice: Requested, Confirmed,
                          NoRegistry, NotPublished, Inconclusive or SubstitutedForPlatformTenant.'
                        type: string
                      ref:
                        description: Ref is the image with its tag.
                        type: string
                    required:
                    - choice
                    - reason
                    - ref
                    type: object
                  lastWorking:
                    description: |-
                      LastWorking contains the last parameters with which the workloads ran and became ready, as JSON. A backup saves them if the current
                      parameters were rolled back, or have not run yet.
                    type: string
                  lostKeys:
                    description: LostKeys is set after a stop at which a Redis server
                      could not save its keys. It is removed once the release has
                      run for a day.
                    properties:
                      at:
                        description: At is when the stop began.
                        format: date-time
                        type: string
                      message:
                        description: Message names the services, and why they could
                          not save.
                        type: string
                    required:
                    - at
                    - message
                    type: object
                  message:
                    description: Message for the state, from Helm, the pod or its
                      controller.
                    type: string
                  paused:
                    description: Paused describes why and until when a Task pauses
                      the environment. The rest of the status is not updated during
                      the pause.
                    type: string
                  pausedBy:
                    description: PausedBy is the backup or restore whose Task pauses
                      the environment.
                    properties:
                      kind:
                        description: Kind is TenantExport, TenantRestore or Origin.
                        type: string
                      name:
                        description: Name of the TenantExport, TenantRestore or Origin.
                        type: string
                    required:
                    - kind
                    - name
                    type: object
                  ran:
                    description: |-
                      Ran is set while the release is stopped, and is the last deployment that was running. A failed start is rolled back to that
                      deployment.
                    properties:
                      caps:
                        description: Caps are the resource limits of the deployment.
                        properties:
                          cpu:
                            anyOf:
                            - type: integer
                            - type: string
                            description: CPU is the sum of the containers' CPU limits,
                              in cores ("16") or millicores ("500m").
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          memory:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Memory is the sum of the containers' memory
                              limits, in bytes with a unit ("36864Mi").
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
                      class:
                        description: Class of the deployment.
                        type: string
                      extendedResources:
                        additionalProperties:
                          format: int64
                          type: integer
                        description: ExtendedResources that the environment's class
                          provided in this deployment.
                        type: object
                      image:
                        description: Image of the deployment's runtime. Absent if
                          there is no runtime, or if the deployment was recorded before
                          v0.8.0.
                        properties:
                          choice:
                            description: Choice is Tenant (the tenant's own image),
                              Canonical (the platform's) or Claim (spec.runtime.image).
                            enum:
                            - Tenant
                            - Canonical
                            - Claim
                            type: string
                          digest:
                            description: Digest that the tag resolved to on the environment's
                              machine. Absent on a cluster, and for an image that
                              was built on the machine.
                            type: string
                          message:
                            description: Message gives the reason in a sentence.
                            type: string
                          reason:
                            description: 'Reason for the choice: Requested, Confirmed,
                              NoRegistry, NotPublished, Inconclusive or SubstitutedForPlatformTenant.'
                            type: string
                          ref:
                            description: Ref is the image with its tag.
                            type: string
                        required:
                        - choice
                        - reason
                        - ref
                        type: object
                      made:
                        description: |-
                          Made is when the Helm revision was created. It distinguishes revisions with the same number, because revision numbers restart at 1 if
                          the namespace is deleted and the release is reinstalled.
                        format: date-time
                        type: string
                      power:
                        description: Power state of the deployment.
                        enum:
                        - Running
                        - Stopped
                        type: string
                      revision:
                        description: Revision of the Helm release that was deployed.
                        format: int64
                        type: integer
                      serviceImages:
                        additionalProperties:
                          type: string
                        description: |-
                          ServiceImages maps the names of the deployment's services to their images. Absent if there are no services, or if the deployment was
                          recorded before v0.8.0.
                        type: object
                      version:
                        description: Version of the runtime, or of the component's
                          chart.
                        type: string
                      volumes:
                        description: |-
                          Volumes names the PersistentVolumeClaims of the deployment's stack or component that contain data. Absent if there are none, or if
                          the deployment was recorded before v0.7.0.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - caps
                    - power
                    - revision
                    - version
                    type: object
                  reason:
                    description: 'Reason for a state other than Deployed: one of the
                      reasons of the Deployed condition.'
                    type: string
                  recordKey:
                    description: |-
                      RecordKey identifies the key with which Helm's records of the release are signed. If it is absent or names another key, the existing
                      records are checked and signed once.
                    type: string
                  repositories:
                    description: |-
                      Repositories lists the repositories of the images in the last deployment, such as docker.io/library/postgres, whether or not that
                      deployment became ready.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  revision:
                    description: Revision of the Helm release.
                    format: int64
                    type: integer
                  rollback:
                    description: Rollback explains why the failed request was rolled
                      back. Absent if the cause is unknown.
                    properties:
                      message:
                        description: Message of the failure.
                        type: string
                      reason:
                        description: Reason of the failure, one of the reasons of
                          the condition Deployed, such as CheckFailing.
                        type: string
                    required:
                    - reason
                    type: object
                  state:
                    description: State of the Release.
                    enum:
                    - Deploying
                    - RollingOut
                    - Deployed
                    - Failed
                    - RolledBack
                    - Deleting
                    type: string
                  unfinishedRestore:
                    description: UnfinishedRestore is set while the environment's
                      data is partially restored. Only the runtime's Release reports
                      it.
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
                  upgradeBackup:
                    description: UpgradeBackup is the backup that precedes a change
                      of a database's image. It is removed once the release runs again.
                    properties:
                      export:
                        description: Export is the name of the TenantExport. It is
                          recorded before the TenantExport is created.
                        type: string
                      request:
                        description: Request is the digest of the request that needed
                          the backup. A failed backup is retried immediately for another
                          request.
                        type: string
                    required:
                    - export
                    - request
                    type: object
                  volumes:
                    description: |-
                      Volumes records the volumes that contain the Release's data. While any of them is lost or being deleted, the only change that the
                      Release deploys is a stop.
                    properties:
                      claims:
                        description: Claims lists the PersistentVolumeClaims, sorted
                          by name.
                        items:
                          description: A RecordedVolume is one volume claim.
                          properties:
                            fate:
                              description: Fate describes what happened to the PersistentVolumeClaim
                                with this uid. Absent if it is intact.
                              enum:
                              - Deleting
                              - Gone
                              - Replaced
                              type: string
                            fault:
                              description: Fault is the last measured problem of the
                                volume's file system. It changes only when a threshold
                                is crossed.
                              properties:
                                capacity:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: Capacity of the volume when the fault
                                    was measured. It can exceed the requested size.
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                  x-kubernetes-int-or-string: true
                                reason:
                                  description: Reason is one of the reasons of the
                                    condition VolumesHealthy.
                                  type: string
                              required:
                              - capacity
                              - reason
                              type: object
                            name:
                              description: Name of the volume claim.
                              type: string
                            notGrown:
                              description: NotGrown explains why the volume is smaller
                                than its PersistentVolumeClaim requests. Absent if
                                it has the requested size.
                              properties:
                                message:
                                  description: Message is a human-readable explanation.
                                  type: string
                                ok:
                                  description: OK is true if the check passed.
                                  type: boolean
                                reason:
                                  description: Reason is a machine-readable, one-word
                                    cause.
                                  type: string
                              type: object
                            uid:
                              description: UID of the PersistentVolumeClaim that contains
                                the data. It does not change if another PersistentVolumeClaim
                                takes the same name.
                              type: string
                          required:
                          - name
                          - uid
                          type: object
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      loss:
                        description: |-
                          Loss identifies the volumes that are not intact. Set spec.forProvider.acceptLoss to this value to accept the loss of their data.
                          Absent if all volumes are intact.
                        type: string
                    required:
                    - claims
                    type: object
                  workspace:
                    description: Workspace is the observed state of the workspace,
                      if there is one.
                    properties:
                      fullStarts:
                        description: FullStarts lists the containers that have to
                          run their init containers at every start, and therefore
                          cannot start quickly.
                        items:
                          description: A FullStart names a container that runs its
                            init containers at every start, which takes a few seconds.
                          properties:
                            container:
                              description: Container is the name of a service, or
                                devops for the runtime.
                              type: string
                            message:
                              description: Message explains what prevents a quick
                                start.
                              type: string
                          required:
                          - container
                          - message
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      home:
                        anyOf:
                        - type: integer
                        - type: string
                        description: Home is the size that the home's volume claim
                          requests.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      idle:
                        description: Idle is true if the runtime has not been used
                          for stopAfterIdle.
                        type: boolean
                      keptAwakeBy:
                        description: KeptAwakeBy lists the kinds of activity that
                          were observed within the last stopAfterIdle.
                        items:
                          description: A SignOfUse is a kind of activity that prevents
                            an environment from being stopped as idle.
                          enum:
                          - Sessions
                          - Connections
                          - CPU
                          - Requests
                          - Jobs
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      notCheckedOut:
                        description: NotCheckedOut explains why the repository's ref
                          was not checked out at the last start.
                        type: string
                      notKept:
                        description: NotKept describes which files are lost at a stop,
                          and how to persist them.
                        type: string
                      ports:
                        description: Ports reports whether the runtime listens on
                          its ports. Absent if it has none, or if the state is unknown.
                        properties:
                          message:
                            description: Message is a human-readable explanation.
                            type: string
                          ok:
                            description: OK is true if the check passed.
                            type: boolean
                          reason:
                            description: Reason is a machine-readable, one-word cause.
                            type: string
                        type: object
                      saveFailure:
                        description: 'SaveFailure explains why an unused environment
                          is not reported as idle: a Redis server cannot save its
                          keys.'
                        type: string
                      services:
                        description: Services is the observed state of the services.
                          It omits their granted CPU and memory.
                        items:
                          description: ServiceStatus is the observed state of a service.
                          properties:
                            cpu:
                              anyOf:
                              - type: integer
                              - type: string
                              description: CPU is the CPU limit that the service was
                                granted from spec.size. Absent until the service is
                                admitted.
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            image:
                              description: Image that a rollback has restored. Absent
                                if the service runs the image of the spec.
                              type: string
                            memory:
                              anyOf:
                              - type: integer
                              - type: string
                              description: Memory is the memory limit that the service
                                was granted from spec.size. Absent until the service
                                is admitted.
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            message:
                              description: Message describes what the service is waiting
                                for, or why it failed. Absent if there is no problem.
                              type: string
                            name:
                              description: Name of the service.
                              type: string
                            state:
                              description: State of the service.
                              enum:
                              - Pending
                              - Waiting
                              - Starting
                              - Running
                              - Completed
                              - Stopped
                              - Failed
                              type: string
                          required:
                          - name
                          - state
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      unmeasured:
                        description: Unmeasured explains why activity cannot be measured.
                          The runtime then counts as in use.
                        type: string
                      variablesWait:
                        description: VariablesWait is true if changed variables will
                          be applied only when the runtime is no longer in use.
                        type: boolean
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
