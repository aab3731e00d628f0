---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: boundaries.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    categories:
    - crossplane
    - managed
    - steading
    - runtime
    kind: Boundary
    listKind: BoundaryList
    plural: boundaries
    singular: boundary
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: READY
      type: string
    - jsonPath: .status.conditions[?(@.type=='Synced')].status
      name: SYNCED
      type: string
    - jsonPath: .spec.forProvider.context
      name: CONTEXT
      type: string
    - jsonPath: .spec.forProvider.namespace
      name: NAMESPACE
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A Boundary is an environment's namespace on its cluster, with the objects that confine it: quota, limits, network policies, the owners'
          permissions and the deployer's ServiceAccount. Deleting the Boundary deletes the namespace and waits until it is gone.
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
            description: BoundarySpec is the desired state of a Boundary.
            properties:
              forProvider:
                description: ForProvider is the desired state, taken from the grant.
                properties:
                  allowedImages:
                    description: 'AllowedImages are the registries, paths and repositories
                      of the images that pods may run. Absent: any image.'
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  behindLogin:
                    description: |-
                      BehindLogin is true if only the gate (the auth proxy) may connect to the namespace's pods. Admission then rejects other ways of
                      exposing the pods.
                    type: boolean
                  builder:
                    description: |-
                      Builder is true if a builder's pod may run. That pod runs without seccomp and AppArmor, so the namespace's Pod Security level depends
                      on this field.
                    type: boolean
                  caps:
                    description: Caps are the resource limits of the namespace.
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
                  claim:
                    description: Claim references the Environment that the Boundary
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
                    description: Class that every pod and volume in the namespace
                      must conform to. Absent if the environment has no class.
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
                  context:
                    description: Context whose cluster contains the namespace, or
                      "platform".
                    type: string
                  docker:
                    description: Docker is true if the privileged docker sidecar may
                      run. The namespace's Pod Security level depends on it.
                    type: boolean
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
                    description: Namespace to create, <tenant>-<environment>.
                    type: string
                  network:
                    description: 'Network restricts the destinations that pods can
                      connect to. Absent: all destinations except the metadata services
                      of clouds.'
                    properties:
                      allow:
                        description: |-
                          Allow lists additional destinations for isolated pods, such as a git server with a private IP address. The metadata services of
                          clouds stay blocked. Default: none.
                        items:
                          description: A Destination is a network or a namespace that
                            isolated pods may connect to.
                          properties:
                            cidr:
                              description: 'CIDR is a network outside the cluster:
                                10.0.8.0/24, or 10.0.8.7/32 for one address.'
                              maxLength: 43
                              type: string
                              x-kubernetes-validations:
                              - message: write a network such as 10.0.8.0/24, or 10.0.8.7/32
                                  for one address
                                rule: isCIDR(self)
                            namespace:
                              description: Namespace selects all pods of that namespace
                                on the environment's cluster. Their own network policies
                                still apply.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                            port:
                              description: 'Port is a TCP port. In a namespace it
                                is the pod''s port, not the Service''s. Default: all
                                ports and protocols.'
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
                                        that contains only the value, such as x-api-key.
                                        Default: none.'
                                      maxLength: 64
                                      pattern: ^[A-Za-z][-A-Za-z0-9_]*$
                                      type: string
                                    secretKeyRef:
                                      description: SecretKeyRef names the key of a
                                        Secret in the tenant's namespace. A changed
                                        Secret takes effect without a restart.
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
                                      description: 'Username selects HTTP basic authentication
                                        with the value as the password, as git uses
                                        it. Default: none.'
                                      maxLength: 128
                                      pattern: ^[^:\s]+$
                                      type: string
                                  required:
                                  - secretKeyRef
                                  type: object
                                  x-kubernetes-validations:
                                  - message: HTTP itself uses this header; name the
                                      header in which the host expects its key, such
                                      as x-api-key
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
                                      scheme or port; an IP address belongs in network.allow
                                    rule: self.matches('^([*][.])?([a-z0-9_][-a-z0-9_]*[.])+[a-z][-a-z0-9]*$')
                                ports:
                                  description: 'Ports are the host''s TCP ports. Port
                                    80 must carry HTTP, and port 443 TLS. Other ports
                                    may carry any protocol. Default: 80 and 443.'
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
                                rule: '!has(self.credential) || !has(self.ports) ||
                                  size(self.ports) == 0 || self.ports.exists(p, p
                                  != 22 && p != 80)'
                              - message: a wildcard supports only ports 80 and 443,
                                  because other protocols do not send a hostname;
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
                          mode:
                            description: |-
                              Mode is Enforce or Audit. Enforce refuses unlisted hosts. Audit also allows unlisted public hosts on ports 80 and 443, and records
                              them in status.egress.refusals. Default Enforce. A change restarts nothing.
                            enum:
                            - Enforce
                            - Audit
                            type: string
                          presets:
                            description: 'Presets allow the hosts of common package
                              registries and forges, on ports 80 and 443. Default:
                              none. A change restarts nothing.'
                            items:
                              description: An EgressPreset names the hosts of a package
                                registry or a forge.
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
                    - message: 'the field ''allow'' applies only to an isolated environment;
                        set ''isolated: true'', or remove ''allow'''
                      rule: '!has(self.allow) || has(self.isolated) && self.isolated'
                    - message: 'the field ''egress'' applies only to an isolated network;
                        set ''isolated: true'', or remove ''egress'''
                      rule: '!has(self.egress) || has(self.isolated) && self.isolated'
                  owners:
                    description: Owners are the subjects that may read objects and
                      logs, exec and port-forward in the namespace.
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
                      - message: a ServiceAccount needs its namespace; users and groups
                          must not have a namespace
                        rule: self.name.startsWith('system:') || (self.kind == 'ServiceAccount')
                          == (has(self.__namespace__) && size(self.__namespace__)
                          > 0)
                      - message: 'invalid ServiceAccount name: use lower-case letters,
                          digits, hyphens and dots'
                        rule: self.name.startsWith('system:') || self.kind != 'ServiceAccount'
                          || !format.dns1123Subdomain().validate(self.name).hasValue()
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  pods:
                    description: |-
                      Pods is the maximum number of pods in the namespace. It is set only if the services need more pods than caps allows. Default: 10 per
                      CPU, and at least 20.
                    format: int64
                    type: integer
                  proxy:
                    description: Proxy contains further settings of the egress proxy.
                      It applies only if network.egress is set.
                    properties:
                      hosts:
                        description: 'Hosts are added to the allowlist: a builder''s
                          registry, and the inspected entry for the host of the environment''s
                          repository.'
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
                                - message: write a network such as 10.0.8.0/24, or
                                    10.0.8.7/32 for one address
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
                                  description: 'Header is the name of a header that
                                    contains only the value, such as x-api-key. Default:
                                    none.'
                                  maxLength: 64
                                  pattern: ^[A-Za-z][-A-Za-z0-9_]*$
                                  type: string
                                secretKeyRef:
                                  description: SecretKeyRef names the key of a Secret
                                    in the tenant's namespace. A changed Secret takes
                                    effect without a restart.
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
                                  description: 'Username selects HTTP basic authentication
                                    with the value as the password, as git uses it.
                                    Default: none.'
                                  maxLength: 128
                                  pattern: ^[^:\s]+$
                                  type: string
                              required:
                              - secretKeyRef
                              type: object
                              x-kubernetes-validations:
                              - message: HTTP itself uses this header; name the header
                                  in which the host expects its key, such as x-api-key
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
                              - message: write a hostname in lower case, such as api.example.com
                                  or *.example.com, without scheme or port; an IP
                                  address belongs in network.allow
                                rule: self.matches('^([*][.])?([a-z0-9_][-a-z0-9_]*[.])+[a-z][-a-z0-9]*$')
                            ports:
                              description: 'Ports are the host''s TCP ports. Port
                                80 must carry HTTP, and port 443 TLS. Other ports
                                may carry any protocol. Default: 80 and 443.'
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
                            rule: '!has(self.credential) || !has(self.ports) || size(self.ports)
                              == 0 || self.ports.exists(p, p != 22 && p != 80)'
                          - message: a wildcard supports only ports 80 and 443, because
                              other protocols do not send a hostname; list each host
                              by its full name
                            rule: '!self.name.startsWith(''*'') || !has(self.ports)
                              || self.ports.all(p, p == 80 || p == 443)'
                          - message: a credential cannot be sent to a wildcard; list
                              each host by its full name
                            rule: '!self.name.startsWith(''*'') || !has(self.credential)'
                        maxItems: 4
                        type: array
                        x-kubernetes-list-type: atomic
                      repository:
                        description: Repository is the credential of the environment's
                          repository, if the proxy holds it instead of the runtime.
                        properties:
                          host:
                            description: Host of the repository.
                            type: string
                          secret:
                            description: Secret is the name of the Secret in the tenant's
                              namespace.
                            type: string
                          username:
                            description: Username in the repository's URL. It applies
                              if the Secret has no key "username".
                            type: string
                        required:
                        - host
                        - secret
                        type: object
                      stopped:
                        description: Stopped is true if all of the environment's Releases
                          have stopped. The proxy then runs only during a backup or
                          a restore.
                        type: boolean
                    type: object
                    x-kubernetes-map-type: atomic
                  pullSecretRef:
                    description: PullSecretRef names the Secret in steading-system
                      to copy for image pulls.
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
                  purge:
                    description: Purge lists the UIDs of retained volumes to delete.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  reserved:
                    description: |-
                      Reserved lists the taints, RuntimeClasses and resources that the namespace's workloads may not use. Absent if nothing is reserved, or
                      if the namespace has a class.
                    properties:
                      extendedResources:
                        description: ExtendedResources lists the extended resources
                          that any class provides.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      runtimeClasses:
                        description: RuntimeClasses lists the RuntimeClasses that
                          any class uses.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      taints:
                        description: Taints lists the taints that any class tolerates,
                          each as key=value:effect. An asterisk is a wildcard.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                required:
                - caps
                - claim
                - context
                - identity
                - namespace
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
            description: BoundaryStatus is the observed state of a Boundary.
            properties:
              atProvider:
                description: AtProvider is the observed state.
                properties:
                  blockers:
                    description: 'Blockers lists what blocks the deletion: the namespace''s
                      conditions verbatim, and at most three objects with their finalizers.'
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  firstReadyAt:
                    description: FirstReadyAt is when the namespace was first ready.
                    format: date-time
                    type: string
                  keptVolumes:
                    description: KeptVolumes are the volumes that are retained after
                      a change or the removal of a chart.
                    items:
                      description: A KeptVolume is a volume claim that is retained
                        after a change has removed it from a component, from spec.volumes
                        or from the runtime.
                      properties:
                        component:
                          description: Component that the volume belonged to. Empty
                            if it was an entry of spec.volumes, or the docker sidecar's
                            volume.
                          type: string
                        inUse:
                          description: |-
                            InUse is true in an Environment's status while an earlier version mounts the volume, or would mount it again if the current change
                            is rolled back. A volume that is in use is not purged.
                          type: boolean
                        name:
                          description: Name of the volume claim.
                          type: string
                        size:
                          anyOf:
                          - type: integer
                          - type: string
                          description: Size that the volume claim requests.
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                        uid:
                          description: UID of the volume claim. The Environment's
                            annotation steading.dev/purge-volumes deletes the volumes
                            whose UIDs it lists.
                          type: string
                      required:
                      - component
                      - name
                      - size
                      - uid
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  namespace:
                    description: Namespace that was created.
                    type: string
                  proxy:
                    description: Proxy is the state of the egress proxy. Absent if
                      the environment has no allowlist of hosts.
                    properties:
                      address:
                        description: Address is the IP address of the proxy's Service,
                          which is the name server of the restricted pods.
                        type: string
                      ca:
                        description: CA is the certificate with which the proxy signs
                          the certificates of inspected hosts, as PEM.
                        type: string
                      generation:
                        description: Generation of the resource that reason and message
                          describe.
                        format: int64
                        type: integer
                      message:
                        description: Message explains the reason.
                        type: string
                      reason:
                        description: Reason is one of the reasons of the condition
                          EgressReady. Absent if the proxy has loaded its configuration,
                          or is stopped.
                        type: string
                      refusals:
                        description: Refusals are the most recently refused hosts,
                          newest first.
                        items:
                          description: A RefusedHost counts the refused lookups and
                            connections for one host.
                          properties:
                            count:
                              description: Count of refusals since the proxy started.
                              format: int64
                              type: integer
                            host:
                              description: Host is the name that a program requested.
                                Characters that hostnames cannot contain are replaced
                                with a question mark.
                              maxLength: 253
                              type: string
                            lastAt:
                              description: LastAt is the time of the last refusal.
                              format: date-time
                              type: string
                            port:
                              description: Port is absent if the lookup of the name
                                was refused.
                              format: int32
                              type: integer
                            reason:
                              description: |-
                                Reason is NotListed, PrivateAddress (the name resolves to a network that the host's field "at" does not cover), OtherHost (a request
                                on a connection to another host), NoHostname (TLS without a server name) or TooManyConnections.
                              maxLength: 32
                              type: string
                          required:
                          - count
                          - lastAt
                          - reason
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      refusalsChangedAt:
                        description: RefusalsChangedAt is when refusals were last
                          added.
                        format: date-time
                        type: string
                      stores:
                        description: Stores are the routes to the S3 servers of the
                          current backup or restore.
                        items:
                          description: A StoreRoute leads through an egress proxy
                            to an S3 server. Only the pods of a Task's steps may use
                            it.
                          properties:
                            address:
                              description: Address is the IP address of the Service
                                that the steps connect to.
                              type: string
                            host:
                              description: Host of the S3 server.
                              type: string
                            port:
                              description: Port of the S3 server.
                              format: int32
                              type: integer
                            proxyPort:
                              description: ProxyPort is the port of the proxy's pod
                                that the Service targets.
                              format: int32
                              type: integer
                          required:
                          - address
                          - host
                          - port
                          - proxyPort
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  quota:
                    description: Quota is the status of the namespace's ResourceQuota
                      once the cluster enforces the caps. Absent until then.
                    properties:
                      generation:
                        description: Generation of the Boundary whose caps are enforced.
                        format: int64
                        type: integer
                      inUse:
                        description: |-
                          InUse is the usage of each resource that exceeds its cap, which can happen after a cap is lowered. Resources within their caps are
                          shown as zero. Absent if no resource exceeds its cap.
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
                    required:
                    - generation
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
              revocation:
                description: Revocation is the revocation in progress after a user
                  has lost access. Absent if there is none.
                properties:
                  due:
                    description: Due is when the next step is due.
                    format: date-time
                    type: string
                  next:
                    description: 'Next is the next step: Tokens or Connections.'
                    enum:
                    - Tokens
                    - Connections
                    type: string
                required:
                - due
                - next
                type: object
              roster:
                description: Roster lists who had access to the environment at the
                  last reconcile.
                properties:
                  accounts:
                    description: |-
                      Accounts identifies the Accounts of the users who have access, each with its epoch. If one of these Accounts is deleted or replaced,
                      all connections to the environment are closed.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  members:
                    description: Members of the tenant. Empty if there are no workers.
                    properties:
                      groups:
                        description: Groups by name.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      users:
                        description: Users as kubectl auth whoami prints them.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  owners:
                    description: Owners of the tenant.
                    properties:
                      groups:
                        description: Groups by name.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      users:
                        description: Users as kubectl auth whoami prints them.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  workers:
                    description: Workers are the user in the Environment's spec.person,
                      and the users and groups in its spec.sharedWith that have the
                      permission Work.
                    properties:
                      groups:
                        description: Groups by name.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      users:
                        description: Users as kubectl auth whoami prints them.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                type: object
              sidecars:
                description: |-
                  Sidecars describes the containers that the cluster adds to each pod of the namespace. The quota allows for them in addition to the
                  caps. Absent if none were observed.
                properties:
                  containers:
                    description: Containers lists the names of the injected containers.
                      Absent until the quota has had room for a pod that includes
                      them.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  cpu:
                    anyOf:
                    - type: integer
                    - type: string
                    description: CPU is the amount that the injected containers add
                      to a pod's CPU limit.
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                    x-kubernetes-int-or-string: true
                  memory:
                    anyOf:
                    - type: integer
                    - type: string
                    description: Memory is the amount that the injected containers
                      add to a pod's memory limit.
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                    x-kubernetes-int-or-string: true
                required:
                - cpu
                - memory
                type: object
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
