---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: workloads.engine.steading.dev
spec:
  group: engine.steading.dev
  names:
    categories:
    - crossplane
    - managed
    - steading
    - engine
    kind: Workload
    listKind: WorkloadList
    plural: workloads
    singular: workload
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: READY
      type: string
    - jsonPath: .status.conditions[?(@.type=='Synced')].status
      name: SYNCED
      type: string
    - jsonPath: .status.conditions[?(@.type=='Ready')].reason
      name: REASON
      type: string
    - jsonPath: .status.atProvider.node
      name: NODE
      type: string
    - jsonPath: .status.atProvider.state
      name: STATE
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A Workload is a container on an EngineNode, in its own network.
          It is ready when it is in its desired state.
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
            description: WorkloadSpec is the desired state.
            properties:
              forProvider:
                description: ForProvider is the desired state.
                properties:
                  acceptLoss:
                    description: |-
                      AcceptLoss lets the workload continue with empty volumes after its node has lost the data. The message of the condition Ready shows
                      the value to set, which differs for each loss.
                    maxLength: 64
                    type: string
                  allowPrivilegeEscalation:
                    description: AllowPrivilegeEscalation lets setuid binaries such
                      as sudo work.
                    type: boolean
                  args:
                    description: Args replace the image's arguments.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  capabilities:
                    description: Capabilities modify the default set of Linux capabilities,
                      which is docker's default set without NET_RAW.
                    properties:
                      add:
                        description: Add lists the capabilities to add after drop
                          is applied. Only operators may add capabilities outside
                          the default set.
                        items:
                          maxLength: 32
                          pattern: ^[A-Z_]+$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      drop:
                        description: Drop lists the capabilities to remove, or ALL.
                        items:
                          maxLength: 32
                          pattern: ^[A-Z_]+$
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  command:
                    description: Command replaces the image's entrypoint and arguments.
                      It is not run in a shell.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  dns:
                    description: |-
                      DNS lists the IP addresses of the container's DNS servers. Only operators may set it. Default: the node's servers, or the node
                      itself if the provider config sets spec.docker.localDNS.
                    items:
                      maxLength: 45
                      type: string
                      x-kubernetes-validations:
                      - message: a DNS server must be an IP address without a port,
                          such as 10.0.0.53
                        rule: isIP(self)
                    maxItems: 3
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  env:
                    description: Env is added to the variables of the image and of
                      envFrom.
                    items:
                      description: An EnvVar is an environment variable.
                      properties:
                        name:
                          description: Name of the variable.
                          pattern: ^[A-Za-z_][A-Za-z0-9_.-]*$
                          type: string
                        secretKeyRef:
                          description: SecretKeyRef selects the Secret key that contains
                            the value.
                          properties:
                            key:
                              description: Key in the Secret.
                              minLength: 1
                              type: string
                            name:
                              description: Name of the Secret.
                              minLength: 1
                              type: string
                          required:
                          - key
                          - name
                          type: object
                        value:
                          description: Value is the literal value of the variable.
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: set either 'value' or 'secretKeyRef'
                        rule: '!(has(self.value) && has(self.secretKeyRef))'
                    maxItems: 256
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  envFrom:
                    description: EnvFrom sets a variable for each key of each source.
                      Later sources take precedence.
                    items:
                      description: An EnvSource is a Secret or a ConfigMap that provides
                        environment variables.
                      properties:
                        kind:
                          description: Kind is Secret or ConfigMap.
                          enum:
                          - Secret
                          - ConfigMap
                          type: string
                        name:
                          description: Name of the object.
                          minLength: 1
                          type: string
                      required:
                      - kind
                      - name
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  environment:
                    description: Environment identifies the Environment that the workload
                      runs. It is set only on Workloads that were created for an Environment.
                    properties:
                      caps:
                        description: Caps are the resource limits that the environment
                          was granted.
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
                      claim:
                        description: Claim references the Environment.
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
                        description: Identity of the environment.
                        properties:
                          environment:
                            description: Environment is the name of the environment.
                              Empty for objects that belong to the tenant as a whole.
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
                      ports:
                        description: Ports that the environment declares, whether
                          or not they are published.
                        items:
                          description: A Port of the runtime.
                          properties:
                            name:
                              description: Name of the port, and the first label of
                                its host name if it is exposed.
                              maxLength: 30
                              pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                              type: string
                            port:
                              description: Port is the TCP port number. The port's
                                Kubernetes Service exposes it under this number, and
                                also as port 80.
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
                        x-kubernetes-list-type: atomic
                      ready:
                        description: Ready is the check that has to pass for the workload
                          to be ready.
                        properties:
                          command:
                            description: 'Command that has to exit with 0 within timeoutSeconds,
                              in the runtime''s container and without a shell. Default:
                              none.'
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 32
                            minItems: 1
                            type: array
                            x-kubernetes-list-type: atomic
                          path:
                            description: 'Path for which the port has to answer an
                              HTTP GET with a status from 200 to 399. Default: a connection
                              is enough.'
                            maxLength: 512
                            type: string
                            x-kubernetes-validations:
                            - message: write a path such as /healthz, without host
                                and spaces
                              rule: self.matches('^/[!-~]*$')
                          port:
                            description: 'Port that has to accept a TCP connection
                              from outside the container. Default: the first of the
                              runtime''s ports.'
                            format: int32
                            maximum: 65535
                            minimum: 1
                            type: integer
                          timeoutSeconds:
                            description: 'TimeoutSeconds is how long one run of the
                              check may take. It has no effect on a machine. Default:
                              10.'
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
                        - message: a readiness check cannot combine 'command' with
                            'port' or 'path'
                          rule: '!has(self.command) || !has(self.port) && !has(self.path)'
                      setup:
                        description: Setup lists the commands that run before the
                          container's own command.
                        items:
                          description: A SetupStep is a command that prepares the
                            runtime or a service.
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
                              description: Name of the step, in the log and in messages.
                              maxLength: 63
                              pattern: ^[A-Za-z0-9][A-Za-z0-9_.-]*$
                              type: string
                            timeoutSeconds:
                              description: 'TimeoutSeconds is how long the step may
                                run before it is killed and counts as failed. Default:
                                900.'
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
                        x-kubernetes-list-type: atomic
                      version:
                        description: Version that the environment runs.
                        type: string
                    required:
                    - caps
                    - claim
                    - identity
                    type: object
                  files:
                    description: Files are written before the container first starts,
                      and belong to its user.
                    items:
                      description: A File describes a file to create in a container.
                        The file is empty unless content, secretKeyRef or fromImage
                        is set.
                      properties:
                        content:
                          description: Content is the text of the file.
                          type: string
                        fromImage:
                          description: FromImage copies the content from a file in
                            another image.
                          properties:
                            image:
                              description: Image that contains the file.
                              maxLength: 512
                              minLength: 1
                              type: string
                            path:
                              description: Path of the file in the image.
                              maxLength: 1024
                              pattern: ^/.
                              type: string
                          required:
                          - image
                          - path
                          type: object
                        mode:
                          description: 'Mode is the file''s permission bits. Default:
                            0644 for content, 0600 from a Secret, 0755 from an image.'
                          format: int32
                          maximum: 511
                          minimum: 1
                          type: integer
                        path:
                          description: Path in the container. Missing folders are
                            created.
                          maxLength: 1024
                          pattern: ^/.
                          type: string
                        secretKeyRef:
                          description: SecretKeyRef selects the Secret key that contains
                            the content.
                          properties:
                            key:
                              description: Key in the Secret.
                              minLength: 1
                              type: string
                            name:
                              description: Name of the Secret.
                              minLength: 1
                              type: string
                          required:
                          - key
                          - name
                          type: object
                      required:
                      - path
                      type: object
                      x-kubernetes-validations:
                      - message: set at most one of content, secretKeyRef and fromImage
                        rule: '[has(self.content), has(self.secretKeyRef), has(self.fromImage)].filter(x,
                          x).size() <= 1'
                    maxItems: 32
                    type: array
                    x-kubernetes-list-map-keys:
                    - path
                    x-kubernetes-list-type: map
                  group:
                    description: Group names an EngineGroup, which chooses the node.
                      Immutable.
                    maxLength: 253
                    minLength: 1
                    type: string
                  healthCheck:
                    description: HealthCheck must pass for the workload to be ready.
                      A failing check does not restart the workload.
                    properties:
                      command:
                        description: Command to run. It is not run in a shell.
                        items:
                          type: string
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                      periodSeconds:
                        description: PeriodSeconds is the interval between two runs
                          of the command. Default 5.
                        format: int32
                        minimum: 1
                        type: integer
                      timeoutSeconds:
                        description: TimeoutSeconds is how long one run of the command
                          may take. Default 10.
                        format: int32
                        minimum: 1
                        type: integer
                    required:
                    - command
                    type: object
                  host:
                    description: Host gives the workload access to the host machine.
                      Only operators may set it.
                    properties:
                      cpuSet:
                        description: CPUSet pins the workload to CPUs, such as 0-2,5.
                          A change applies without a restart.
                        pattern: ^[0-9]+(-[0-9]+)?(,[0-9]+(-[0-9]+)?)*$
                        type: string
                      cpuWeight:
                        description: |-
                          CPUWeight is the workload's share of CPU time under contention, relative to the other workloads. Default 100. A change applies
                          without a restart.
                        format: int64
                        maximum: 10000
                        minimum: 1
                        type: integer
                      io:
                        description: IO limits the workload's disk read and write
                          rates. A change applies without a restart, unless docker
                          is too old to support that.
                        items:
                          description: An IOLimit throttles a workload on one disk.
                            A rate that is absent is not limited.
                          properties:
                            device:
                              description: Device is the path of a whole disk on the
                                machine, such as /dev/nvme0n1.
                              maxLength: 255
                              pattern: ^/dev/[^\s]+$
                              type: string
                            readBandwidth:
                              anyOf:
                              - type: integer
                              - type: string
                              description: ReadBandwidth is the read limit in bytes
                                per second, such as 50Mi.
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                              - message: readBandwidth must be at least 4Ki
                                rule: '!quantity(string(self)).isLessThan(quantity(''4Ki''))'
                            readIOPS:
                              description: ReadIOPS is the limit of read operations
                                per second.
                              format: int32
                              minimum: 2
                              type: integer
                            writeBandwidth:
                              anyOf:
                              - type: integer
                              - type: string
                              description: WriteBandwidth is the write limit in bytes
                                per second.
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                              x-kubernetes-validations:
                              - message: writeBandwidth must be at least 4Ki
                                rule: '!quantity(string(self)).isLessThan(quantity(''4Ki''))'
                            writeIOPS:
                              description: WriteIOPS is the limit of write operations
                                per second.
                              format: int32
                              minimum: 2
                              type: integer
                          required:
                          - device
                          type: object
                          x-kubernetes-validations:
                          - message: 'set at least one rate: readIOPS, writeIOPS,
                              readBandwidth or writeBandwidth'
                            rule: has(self.readIOPS) || has(self.writeIOPS) || has(self.readBandwidth)
                              || has(self.writeBandwidth)
                        maxItems: 8
                        type: array
                        x-kubernetes-list-map-keys:
                        - device
                        x-kubernetes-list-type: map
                      memoryNodes:
                        description: MemoryNodes pins the workload to NUMA nodes,
                          in the same format as cpuSet.
                        pattern: ^[0-9]+(-[0-9]+)?(,[0-9]+(-[0-9]+)?)*$
                        type: string
                      memoryReservation:
                        anyOf:
                        - type: integer
                        - type: string
                        description: 'MemoryReservation is the part of resources.memory
                          that the kernel reclaims last. Default: none. A change applies
                          without a restart.'
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: memoryReservation must be at least 8Mi
                          rule: '!quantity(string(self)).isLessThan(quantity(''8Mi''))'
                      mounts:
                        description: Mounts lists the host's paths to mount into the
                          container.
                        items:
                          description: A Mount is a bind mount.
                          properties:
                            hostPath:
                              description: HostPath to mount.
                              pattern: ^/
                              type: string
                            path:
                              description: Path in the container.
                              maxLength: 1024
                              pattern: ^/.
                              type: string
                            readOnly:
                              description: ReadOnly forbids writing.
                              type: boolean
                          required:
                          - hostPath
                          - path
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      network:
                        description: Network runs the container in the host's network.
                        type: boolean
                      networks:
                        description: Networks names docker networks to join in addition
                          to the workload's own network. A change applies without
                          a restart.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: set
                      privileged:
                        description: Privileged gives the container all Linux capabilities
                          and access to all devices.
                        type: boolean
                      raw:
                        description: |-
                          Raw runs the workload directly on the host's filesystem, in the folder of the unpacked image. It applies to nodes with a process://
                          endpoint.
                        type: boolean
                    type: object
                  image:
                    description: Image to run. It is pulled unless it is already present
                      on the node. An environment's tag is pulled once in any case.
                    maxLength: 512
                    minLength: 1
                    type: string
                  init:
                    description: |-
                      Init runs the command under an init process, as docker run --init does. Default: false. For an environment, the default is true if
                      the environment sets a command, or if its image starts only a shell, an interpreter or sleep.
                    type: boolean
                  log:
                    description: |-
                      Log selects the container's log driver on a docker node. Only operators may set it. Default: spec.docker.logDriver and
                      spec.docker.logOptions of the provider config.
                    properties:
                      driver:
                        description: Driver is the name of the log driver, such as
                          journald or fluentd.
                        maxLength: 253
                        minLength: 1
                        type: string
                      options:
                        additionalProperties:
                          type: string
                        description: Options of the driver. If the provider config
                          has the same driver, they are added to its options.
                        maxProperties: 32
                        type: object
                    required:
                    - driver
                    type: object
                  maxTasks:
                    description: MaxTasks limits processes and threads. Default 4096.
                    format: int64
                    maximum: 4194304
                    minimum: 16
                    type: integer
                  node:
                    description: Node names an EngineNode. Immutable.
                    maxLength: 253
                    minLength: 1
                    type: string
                  publish:
                    description: |-
                      Publish lists the TCP ports of the container to publish. Each is assigned a port on the node's IP address, which does not change
                      afterwards. See status.atProvider.ports.
                    items:
                      format: int32
                      maximum: 65535
                      minimum: 1
                      type: integer
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: set
                  pullSecrets:
                    description: PullSecrets name Secrets of type kubernetes.io/dockerconfigjson.
                    items:
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  resources:
                    description: Resources limit the container. A change applies without
                      a restart.
                    properties:
                      cpu:
                        anyOf:
                        - type: integer
                        - type: string
                        description: CPU time, in cores.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      memory:
                        anyOf:
                        - type: integer
                        - type: string
                        description: Memory with swap included.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                    required:
                    - cpu
                    - memory
                    type: object
                    x-kubernetes-validations:
                    - message: cpu must be from 10m to 4096
                      rule: '!quantity(string(self.cpu)).isLessThan(quantity(''10m''))
                        && !quantity(string(self.cpu)).isGreaterThan(quantity(''4096''))'
                    - message: memory must be from 6Mi to 1Pi
                      rule: '!quantity(string(self.memory)).isLessThan(quantity(''6Mi''))
                        && !quantity(string(self.memory)).isGreaterThan(quantity(''1Pi''))'
                  restartPolicy:
                    description: |-
                      RestartPolicy specifies when the container is restarted after it exits: Always, OnFailure (unless its exit code is 0) or Never. To
                      run an exited container again, set state to Stopped and then to Running. Default: Always.
                    enum:
                    - Always
                    - OnFailure
                    - Never
                    type: string
                  runOnce:
                    description: 'RunOnce runs the container at most once: it is neither
                      restarted nor replaced, and ends in the state Exited. Immutable.'
                    type: boolean
                  shmSize:
                    anyOf:
                    - type: integer
                    - type: string
                    description: ShmSize is the size of /dev/shm. Default 64Mi.
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: shmSize must be from 1M to 1Ei
                      rule: '!quantity(string(self)).isLessThan(quantity(''1M''))
                        && !quantity(string(self)).isGreaterThan(quantity(''1Ei''))'
                  state:
                    default: Running
                    description: State is the desired state of the container. A stopped
                      container keeps its files, and a suspended container also keeps
                      its memory.
                    enum:
                    - Running
                    - Stopped
                    - Suspended
                    type: string
                  stopTimeoutSeconds:
                    description: |-
                      StopTimeoutSeconds is how long the workload's processes may take to exit before they are killed. Default: spec.stopTimeoutSeconds of
                      the provider config.
                    format: int32
                    maximum: 600
                    minimum: 1
                    type: integer
                  tty:
                    description: TTY gives the process a terminal with open input,
                      which keeps a shell running.
                    type: boolean
                  user:
                    description: 'User to run as, in the form user or user:group.
                      Each part is a number, or a name that the image defines. Default:
                      the image''s user.'
                    pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*(:[A-Za-z0-9_][A-Za-z0-9_.-]*)?$
                    type: string
                  volumes:
                    description: |-
                      Volumes persist when the container is replaced, and are owned by its user. If any volume is listed, each VOLUME of the image also
                      persists. Volumes are deleted with the Workload.
                    items:
                      description: |-
                        A Volume is a folder on the node that is mounted into the container. It is initialized with the files that the image contains at the
                        mount path. Its size is not limited.
                      properties:
                        name:
                          description: Name identifies the volume within the Workload.
                          pattern: ^[a-z0-9][a-z0-9-]{0,62}$
                          type: string
                        path:
                          description: Path in the container.
                          maxLength: 1024
                          pattern: ^/.
                          type: string
                      required:
                      - name
                      - path
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  workingDir:
                    description: 'WorkingDir is the working directory of the container''s
                      command. Default: the image''s working directory.'
                    pattern: ^/
                    type: string
                required:
                - image
                - resources
                type: object
                x-kubernetes-validations:
                - message: set either node or group
                  rule: has(self.node) != has(self.group)
                - message: 'node and group are immutable: create another Workload'
                  rule: 'has(self.node) ? has(oldSelf.node) && self.node == oldSelf.node
                    : has(oldSelf.group) && self.group == oldSelf.group'
                - message: 'runOnce is immutable: create another Workload'
                  rule: self.?runOnce.orValue(false) == oldSelf.?runOnce.orValue(false)
                - message: 'a workload that uses the host network listens directly
                    on the host''s ports: remove the field ''publish'''
                  rule: '!has(self.publish) || !self.?host.?network.orValue(false)'
                - message: host.memoryReservation must not exceed resources.memory
                  rule: '!has(self.host) || !has(self.host.memoryReservation) || !quantity(string(self.host.memoryReservation)).isGreaterThan(quantity(string(self.resources.memory)))'
                - message: 'a workload that uses the host network uses the host''s
                    DNS servers: remove the field ''dns'''
                  rule: '!has(self.dns) || !self.?host.?network.orValue(false)'
                - message: 'a workload with runOnce is never restarted: remove the
                    field ''restartPolicy'''
                  rule: '!has(self.restartPolicy) || !self.?runOnce.orValue(false)'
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
            description: WorkloadStatus is the observed state.
            properties:
              atProvider:
                description: AtProvider is the state that was observed when the node
                  last responded.
                properties:
                  adoptedUID:
                    description: AdoptedUID is the UID of an earlier Workload whose
                      container and volumes this environment's Workload has adopted.
                    type: string
                  exitCode:
                    description: ExitCode of a workload that has Exited, or that its
                      restart policy does not restart. It is -1 if the container was
                      lost.
                    format: int32
                    type: integer
                  granted:
                    description: Granted are the resources that are counted for the
                      workload in its node's usage.
                    properties:
                      cpu:
                        anyOf:
                        - type: integer
                        - type: string
                        description: CPU time, in cores.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      memory:
                        anyOf:
                        - type: integer
                        - type: string
                        description: Memory with swap included.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                    required:
                    - cpu
                    - memory
                    type: object
                  id:
                    description: ID of the container on its node.
                    type: string
                  image:
                    description: Image that the container was created from.
                    type: string
                  listening:
                    description: |-
                      Listening reports whether an environment listens on the ports that it declares. Absent if it declares none, or if the state is
                      unknown.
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
                  lost:
                    description: Lost describes which of the volumes in status.atProvider.volumes
                      are missing from the node, and how to proceed.
                    type: string
                  node:
                    description: Node on which the workload is placed.
                    type: string
                  notKept:
                    description: NotKept describes which of an environment's files
                      would be lost with its container, and how to persist them.
                    type: string
                  outOfMemory:
                    description: OutOfMemory is true if a workload in the state Exited
                      was killed by the kernel for exceeding its memory.
                    type: boolean
                  pinnedImage:
                    description: |-
                      PinnedImage is an environment's image, with the digest that the node first resolved for it. Later containers use the same digest
                      until spec.forProvider.image changes.
                    type: string
                  ports:
                    description: Ports are the container's published ports while it
                      runs.
                    items:
                      description: A PublishedPort maps a container's port to a port
                        on the node.
                      properties:
                        address:
                          description: Address on the node, as host:port.
                          type: string
                        port:
                          description: Port of the container.
                          format: int32
                          type: integer
                      required:
                      - address
                      - port
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  resources:
                    description: Resources are the container's current limits.
                    properties:
                      cpu:
                        anyOf:
                        - type: integer
                        - type: string
                        description: CPU time, in cores.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      memory:
                        anyOf:
                        - type: integer
                        - type: string
                        description: Memory with swap included.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                    required:
                    - cpu
                    - memory
                    type: object
                  staleSince:
                    description: StaleSince is when the node stopped responding. The
                      other fields show the state that was observed before then.
                    format: date-time
                    type: string
                  startedAt:
                    description: StartedAt is when the container last started, according
                      to the node's clock.
                    format: date-time
                    type: string
                  state:
                    description: State is Running, Stopped, Suspended, Restarting
                      or Exited.
                    type: string
                  stoppedRun:
                    description: StoppedRun identifies the last run that the provider
                      stopped. The restart policy does not apply to that run.
                    type: string
                  volumes:
                    description: Volumes lists the volumes that the container mounted
                      when it last ran.
                    properties:
                      paths:
                        additionalProperties:
                          type: string
                        description: Paths maps each volume's name to its path in
                          the container.
                        type: object
                      run:
                        description: Run identifies the last run of the container
                          that had these volumes.
                        type: string
                    required:
                    - paths
                    - run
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
