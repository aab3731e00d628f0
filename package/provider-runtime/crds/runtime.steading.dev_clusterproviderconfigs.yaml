---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: clusterproviderconfigs.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    categories:
    - crossplane
    - provider
    - steading
    - runtime
    kind: ClusterProviderConfig
    listKind: ClusterProviderConfigList
    plural: clusterproviderconfigs
    singular: clusterproviderconfig
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.runtimeChart.version
      name: CHART
      type: string
    - jsonPath: .status.users
      name: USERS
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A ClusterProviderConfig configures provider-runtime for the whole platform. Steading's managed resources use the one
          called default.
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
            description: ProviderConfigSpec contains the operator's settings for the
              whole platform.
            properties:
              agentImage:
                description: |-
                  AgentImage is the image of Steading's agent, which the runtime chart copies into pods. Write it without a tag, such as
                  registry.internal/copies/agent. Set it to use a registry mirror. Default: the image in the registry that the chart was built for. A
                  change applies at an environment's next deployment.
                type: string
              allowedImages:
                description: |-
                  AllowedImages are the registries, paths or repositories that spec.runtime.image of environments may come from, such as
                  docker.io/library or ghcr.io/acme/tools. A tenant may always use its own registry. Default: no others. Removing an entry does not
                  stop running environments.
                items:
                  minLength: 1
                  type: string
                type: array
                x-kubernetes-list-type: set
              allowedImagesFor:
                description: |-
                  AllowedImagesFor specifies the pods to which allowedImages applies: Runtime or AllPods. With Runtime, the charts of components may
                  run any image, and status.unlistedImages of an Environment lists the images that allowedImages does not cover. With AllPods, new pods
                  are rejected if allowedImages does not cover their images. Default Runtime.
                enum:
                - Runtime
                - AllPods
                type: string
              allowedTargets:
                description: |-
                  AllowedTargets are CIDRs of loopback, link-local or control plane IP addresses that contexts may use. All other such addresses are
                  rejected. It is intended for a cluster on the same machine.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              builderImage:
                description: |-
                  BuilderImage is the rootless BuildKit image that builders run, with its tag. Set it to use a registry mirror. A change restarts
                  running builders. Default docker.io/moby/buildkit:v0.35.1-rootless.
                type: string
              canonicalImage:
                description: |-
                  CanonicalImage is the platform's default runtime image, without a tag, such as ghcr.io/steading-dev/devops. It is used for tenants
                  that have no runtime image of their own.
                minLength: 1
                type: string
              certificates:
                description: 'Certificates specifies the issuer of the certificates
                  of exposed services. Default: none, and exposed services have no
                  certificates.'
                properties:
                  challenge:
                    description: |-
                      Challenge is the ACME challenge with which the issuer validates a hostname: DNS01 or HTTP01. With DNS01, each environment gets a
                      wildcard certificate. With HTTP01, the certificate lists the environment's hostnames, and is reissued when one is added. HTTP01 works
                      only for environments on the platform's own cluster. Default DNS01.
                    enum:
                    - DNS01
                    - HTTP01
                    type: string
                  issuerRef:
                    description: IssuerRef names the cert-manager issuer. Certificates
                      are created in the namespace steading-edge of the control plane.
                    properties:
                      kind:
                        default: ClusterIssuer
                        description: Kind is ClusterIssuer or Issuer. Default ClusterIssuer.
                        enum:
                        - ClusterIssuer
                        - Issuer
                        type: string
                      name:
                        description: Name of the issuer.
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                required:
                - issuerRef
                type: object
              classes:
                description: |-
                  Classes defines the classes that Tenants may allow. A class selects an environment's nodes, storage and sandbox. A change to a class
                  applies to an environment when the environment next stops. Removing a class stops no environment. Default: none.
                items:
                  description: A Class specifies the nodes, the storage and the sandbox
                    that an environment uses. It applies to every pod of the environment.
                  properties:
                    description:
                      description: Description is shown to the owners of tenants that
                        may use the class.
                      maxLength: 253
                      type: string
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
                      description: Name of the class. Tenants allow a class, and Environments
                        choose one, by this name.
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    nodeSelector:
                      additionalProperties:
                        description: A LabelValue is the value of a node's label.
                        maxLength: 63
                        pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                        type: string
                      description: 'NodeSelector contains the labels of the nodes
                        that pods run on. A chart may add more labels. Default: any
                        node.'
                      maxProperties: 16
                      type: object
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
                    scalesFromZero:
                      description: |-
                        ScalesFromZero declares that an autoscaler adds the class's nodes when a pod needs one. Default false: no environment of the class is
                        placed on a cluster that has no such node.
                      type: boolean
                    storageClassName:
                      description: |-
                        StorageClassName names the StorageClass of every volume. An environment keeps the StorageClass that it was created with. Default: the
                        one that a chart names, or else the cluster's default.
                      maxLength: 253
                      pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                      type: string
                    tolerations:
                      description: 'Tolerations that every pod gets. A pod with other
                        tolerations is rejected. Default: none.'
                      items:
                        description: A Toleration lets pods run on nodes that have
                          a taint.
                        properties:
                          effect:
                            description: 'Effect is NoSchedule, PreferNoSchedule or
                              NoExecute. Default: all three.'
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
                  x-kubernetes-validations:
                  - message: each key of nodeSelector must be a label name, such as
                      example.com/pool
                    rule: '!has(self.nodeSelector) || self.nodeSelector.all(k, k.matches(''^([a-z0-9][-a-z0-9.]*/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$''))'
                  - message: the name of an extended resource must include a domain,
                      as in nvidia.com/gpu; CPU, memory and storage are set in spec.size
                      of an Environment
                    rule: '!has(self.extendedResources) || self.extendedResources.all(k,
                      k.matches(''^[a-z0-9][-a-z0-9.]*/[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$''))'
                  - message: the amount of an extended resource must be a whole number
                      from 1 to 1000000000000
                    rule: '!has(self.extendedResources) || self.extendedResources.all(k,
                      self.extendedResources[k] > 0 && self.extendedResources[k] <=
                      1000000000000)'
                  - message: a toleration with operator Exists must not have a value
                    rule: '!has(self.tolerations) || self.tolerations.all(t, !has(t.operator)
                      || t.operator != ''Exists'' || !has(t.value) || size(t.value)
                      == 0)'
                maxItems: 64
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              components:
                description: |-
                  Components lists the repositories that contain the Helm charts of components, in the order in which they are searched. Default: none,
                  and environments cannot have components. Removing a repository does not stop components that were deployed from it.
                items:
                  description: A ComponentRepository is a path in an OCI registry
                    whose charts all tenants may use.
                  properties:
                    prefix:
                      description: 'Prefix of the repository, without scheme: ghcr.io/steading-dev/components.'
                      minLength: 1
                      type: string
                  required:
                  - prefix
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - prefix
                x-kubernetes-list-type: map
              dnsPolicy:
                description: |-
                  DNSPolicy is the --policy that external-dns runs with: sync, or upsert-only, with which it never deletes records. With upsert-only,
                  hostnames that are no longer used are pointed at an unreachable target instead. Default sync.
                enum:
                - sync
                - upsert-only
                type: string
              gate:
                description: |-
                  Gate enables the auth proxy that spec.expose.access and spec.expose.wake of an Environment require. Set it to {} to use the default
                  settings. The proxy is installed on a cluster when the first environment there needs it. Default: none, and URLs that require sign-in
                  stay unavailable.
                properties:
                  image:
                    description: 'Image of the gate, with its tag. Default: the image
                      named "gate" in the runtime chart''s registry, at the chart''s
                      version.'
                    type: string
                  loginURL:
                    description: |-
                      LoginURL is the URL at which browsers reach the Helm chart's login service, such as https://login.services.example.com. Default:
                      none, and users sign in with kubectl steading open.
                    maxLength: 300
                    type: string
                    x-kubernetes-validations:
                    - message: write https://host or https://host:port, without a
                        path
                      rule: self.matches('^(https://[-a-z0-9.]+|http://[-a-z0-9.]*localhost)(:[0-9]+)?$')
                  mcp:
                    description: |-
                      MCP specifies that the login service serves the tools for coding agents, which the Helm chart's value login.mcp enables. Each
                      Environment then shows its URL in status.mcpURL.
                    type: boolean
                type: object
              hookTimeout:
                description: HookTimeout is how long each hook of a chart may run,
                  not counting the wait for a node. Default 10m.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: write one number up to 9999 followed by the unit s, m,
                    h or d, such as 90m or 14d; for no limit, leave the field out
                  rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
              insecureRegistries:
                description: |-
                  InsecureRegistries are registry hosts, with port, that are reached by plain HTTP. Meant for a registry on the loopback
                  address.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              keepUsageEvents:
                description: |-
                  KeepUsageEvents is how long a usage event is retained, such as 90d. Its usage remains in the UsageDays, and an existing environment
                  keeps its last Provisioned event. Default: forever.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: write one number up to 9999 followed by the unit s, m,
                    h or d, such as 90m or 14d; for no limit, leave the field out
                  rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
              machineFloor:
                description: |-
                  MachineFloor is the minimum size of an environment that runs the default image on a machine, which is the size that this image needs.
                  Default: 50m CPU, 64Mi memory, no storage. Raising it does not stop running environments.
                properties:
                  cpu:
                    anyOf:
                    - type: integer
                    - type: string
                    description: CPU is the sum of the containers' CPU limits, in
                      cores ("16") or millicores ("500m").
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
              outbound:
                description: |-
                  Outbound configures a company's CA and proxy for the runtime, the services, the repository clone and backups. On a tenant's own
                  cluster, only the CA applies. A change applies at an environment's next start or change. Default: no additional CA and no proxy.
                properties:
                  caBundle:
                    description: 'CABundle contains the certificates to trust in addition
                      to the public roots, as PEM. Default: none.'
                    maxLength: 65536
                    type: string
                    x-kubernetes-validations:
                    - message: caBundle must contain PEM certificates without extra
                        base64 encoding, and must not contain a private key
                      rule: self.contains('-----BEGIN CERTIFICATE-----') && !self.contains('PRIVATE
                        KEY')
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
              platformCluster:
                description: PlatformCluster specifies how environments use the platform's
                  own cluster.
                properties:
                  exposure:
                    description: 'Exposure specifies how environments on the platform''s
                      own cluster are exposed. Default: they are not exposed.'
                    properties:
                      ingress:
                        description: Ingress through which the services are reached.
                        properties:
                          addresses:
                            description: |-
                              Addresses that the hostnames of exposed services resolve to: the IPv4 or IPv6 addresses of the ingress controller or Gateway, or the
                              single hostname of its load balancer. After a change, clients that have already resolved a hostname may take a minute to switch.
                            items:
                              maxLength: 254
                              type: string
                              x-kubernetes-validations:
                              - message: addresses must be IP addresses or a hostname,
                                  without scheme, brackets, port or mask, such as
                                  203.0.113.7, 2001:db8::7 or lb.example.com
                                rule: isIP(self) || self.matches('^(?i)([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?[.])+[a-z][-a-z0-9]{0,61}[a-z0-9][.]?$')
                            maxItems: 16
                            minItems: 1
                            type: array
                            x-kubernetes-list-type: set
                            x-kubernetes-validations:
                            - message: list either IP addresses or a single hostname,
                                because a CNAME record has only one target
                              rule: size(self) == 1 || self.all(a, isIP(a))
                          annotations:
                            additionalProperties:
                              type: string
                            description: |-
                              Annotations to add to each Ingress or HTTPRoute, such as nginx.ingress.kubernetes.io/proxy-body-size: "0". Annotations that assign
                              hostnames or certificates, or that contain a controller's configuration, cause the route to be rejected. Default: none. A change also
                              applies to services that are already exposed.
                            maxProperties: 32
                            type: object
                          className:
                            description: |-
                              ClassName is the IngressClass of each environment's Ingress, such as nginx or traefik. The cluster needs a controller for that class.
                              Default: none; set either className or gatewayRef. A change also applies to services that are already exposed.
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            type: string
                          gatewayRef:
                            description: |-
                              GatewayRef names a Gateway on the cluster. Each service then gets an HTTPRoute instead of an Ingress. The Gateway's listeners must
                              accept routes from the environments' namespaces, and need their own certificates. Default: none; set either this or className. A
                              change also applies to services that are already exposed.
                            properties:
                              name:
                                description: Name of the Gateway.
                                maxLength: 253
                                minLength: 1
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                type: string
                              namespace:
                                description: Namespace of the Gateway.
                                maxLength: 63
                                minLength: 1
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                type: string
                            required:
                            - name
                            - namespace
                            type: object
                          port:
                            description: 'Port at which browsers reach the ingress
                              controller or Gateway. It is used only in URLs. Default:
                              443, or 80 without a certificate.'
                            format: int32
                            maximum: 65535
                            minimum: 1
                            type: integer
                          requestTimeout:
                            description: |-
                              RequestTimeout of each HTTPRoute, such as 5m, or 0s for none. Not every Gateway supports it. Default: the Gateway's own, which is 15
                              seconds for Envoy Gateway. A change also applies to services that are already exposed.
                            maxLength: 28
                            pattern: ^([0-9]{1,5}(h|m|s|ms)){1,4}$
                            type: string
                          wildcardCertificate:
                            description: |-
                              WildcardCertificate declares that the ingress controller or Gateway has a certificate for *.<zone>. Hostnames then have a single
                              label below the zone, <service>--<tenant>-<environment>.<zone>, and Steading requests no certificates. Default false. After a change,
                              services that are already exposed keep their hostnames and certificates, as long as the zone is unchanged.
                            type: boolean
                          wildcardRecord:
                            description: |-
                              WildcardRecord declares that a DNS record for *.<zone> already points to the ingress addresses. Steading then creates no DNS records,
                              and does not need external-dns. Default false. A change to true removes the records that Steading has created.
                            type: boolean
                        required:
                        - addresses
                        type: object
                        x-kubernetes-validations:
                        - message: ingress needs exactly one of className and gatewayRef
                          rule: has(self.className) != has(self.gatewayRef)
                      zone:
                        description: Zone is the DNS zone of the services' hostnames.
                        type: string
                    required:
                    - ingress
                    - zone
                    type: object
                  maxEnvironments:
                    description: |-
                      MaxEnvironments is how many environments each tenant may have on the platform's own cluster. Default: only spec.quota.maxEnvironments
                      of the Tenant applies.
                    format: int32
                    minimum: 0
                    type: integer
                type: object
              platformTenant:
                description: |-
                  PlatformTenant is the name under which the operators publish the runtime image of their own tenant (the Tenant with spec.operations:
                  true), as <registry prefix>/<platformTenant>-devops. Set it if it differs from that Tenant's name.

                  It only affects status.image of that tenant's environments. When canonicalImage runs because the tenant has no image under its own
                  name, status.image reports if an image exists under this name. Default: none. A change applies with an environment's next version.
                pattern: ^[a-z0-9]{1,20}$
                type: string
              pullSecretRef:
                description: |-
                  PullSecretRef names a Secret of type kubernetes.io/dockerconfigjson in steading-system with a credential that can read
                  the charts and the canonical image.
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
              report:
                description: |-
                  Report enables one signed report per day. kubectl steading report previews it. It applies only in the ClusterProviderConfig named
                  default. Default: none, and nothing is sent.
                properties:
                  caBundle:
                    description: 'CABundle contains the PEM certificates that verify
                      the receiver''s certificate. Default: the public certificate
                      authorities.'
                    maxLength: 65536
                    type: string
                  url:
                    description: URL that the report is posted to. A redirect is not
                      followed.
                    maxLength: 500
                    type: string
                    x-kubernetes-validations:
                    - message: write https://host/path, without a user or a password
                      rule: isURL(self) && self.matches('^https://[^/@?#]+([/?].*)?$')
                required:
                - url
                type: object
              requests:
                description: |-
                  Requests sets the resource requests of the runtime and the services as a fraction of their limits, so that the scheduler and
                  autoscalers account for what they may use. A change applies at an environment's next start or change. Default: the runtime requests a
                  quarter of its limits, but at most 250m CPU and 1Gi of memory. A service requests at most 25m CPU and 128Mi of memory.
                properties:
                  cpuPercent:
                    description: CPUPercent is the CPU request as a percentage of
                      the limit, such as 10.
                    format: int32
                    maximum: 100
                    minimum: 0
                    type: integer
                  memoryPercent:
                    description: |-
                      MemoryPercent is the memory request as a percentage of the limit, such as 50. With 100, a container that stays within its limit never
                      exceeds its request, so it is not evicted before other containers.
                    format: int32
                    maximum: 100
                    minimum: 0
                    type: integer
                type: object
              runtimeChart:
                description: |-
                  RuntimeChart is the Helm chart that environments are deployed from. A change applies to an environment at the next change of its
                  spec.version, spec.size, spec.runtime or spec.repository. An environment with spec.runtime, spec.repository or spec.stopAfterIdle
                  also gets a newer chart at its next start.
                properties:
                  repository:
                    description: 'Repository without scheme and tag: ghcr.io/steading-dev/charts/runtime.'
                    minLength: 1
                    type: string
                  version:
                    description: Version is the exact version of the chart. It is
                      resolved to a digest each time a version of an environment is
                      admitted.
                    minLength: 1
                    type: string
                required:
                - repository
                - version
                type: object
              schedulingPatience:
                description: |-
                  SchedulingPatience is how long a pod may wait to be scheduled before its deployment fails. This gives an autoscaler time to add a
                  node. Default 20m.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: write one number up to 9999 followed by the unit s, m,
                    h or d, such as 90m or 14d; for no limit, leave the field out
                  rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
            required:
            - canonicalImage
            - runtimeChart
            type: object
          status:
            description: ProviderConfigStatus is the status of a ProviderConfig.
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
              report:
                description: Report is the last daily report and its outcome.
                properties:
                  attempt:
                    description: Attempt is the last attempt to send a report.
                    properties:
                      at:
                        description: At is when the attempt began.
                        format: date-time
                        type: string
                      error:
                        description: Error explains why the report was not accepted.
                        type: string
                      failures:
                        description: Failures counts the attempts in a row that were
                          not accepted.
                        type: integer
                      httpStatus:
                        description: HTTPStatus of the response, if there was one.
                        type: integer
                      nextAt:
                        description: NextAt is when the next attempt is due.
                        format: date-time
                        type: string
                      outcome:
                        description: Outcome is sending, accepted, failed (refused
                          or not delivered) or not-sent (there was no report to send).
                        type: string
                      url:
                        description: URL to which the report was sent.
                        type: string
                    required:
                    - at
                    - nextAt
                    - outcome
                    - url
                    type: object
                  sent:
                    description: Sent is the last report that was posted.
                    properties:
                      body:
                        description: Body of the request, byte for byte.
                        type: string
                      keyId:
                        description: KeyID is the header X-Steading-Key-Id.
                        type: string
                      sequence:
                        description: Sequence number of the report.
                        format: int64
                        type: integer
                      signature:
                        description: Signature is the header X-Steading-Signature.
                        type: string
                    required:
                    - body
                    - keyId
                    - sequence
                    - signature
                    type: object
                required:
                - attempt
                type: object
              users:
                description: Users of this provider configuration.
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
