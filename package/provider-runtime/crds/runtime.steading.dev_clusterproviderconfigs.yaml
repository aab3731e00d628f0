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
            description: ProviderConfigSpec is what the operator sets for the whole
              platform.
            properties:
              agentImage:
                description: |-
                  AgentImage is the image that the runtime chart copies into pods, without tag: registry.internal/copies/agent. Set it for a
                  mirror. Default: the one in the registry that the chart was built for. An environment takes a change up with its next deployment.
                type: string
              allowedImages:
                description: |-
                  AllowedImages are the registries, paths or repositories that spec.runtime.image of environments may come from:
                  docker.io/library, ghcr.io/acme/tools. A tenant's own registry is always allowed to it. Default: no others. Removing
                  one stops nothing that runs.
                items:
                  minLength: 1
                  type: string
                type: array
                x-kubernetes-list-type: set
              allowedImagesFor:
                description: |-
                  AllowedImagesFor is Runtime or AllPods. With Runtime, charts may run any image, and status.unlistedImages of an Environment names
                  those that allowedImages does not cover. With AllPods, new pods with such an image are refused. Default Runtime.
                enum:
                - Runtime
                - AllPods
                type: string
              allowedTargets:
                description: |-
                  AllowedTargets are CIDRs of loopback, link-local or control plane addresses that contexts may use. Others of these
                  kinds are refused. Meant for a cluster on the same machine.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              builderImage:
                description: |-
                  BuilderImage is the rootless BuildKit that builders run, with its tag. Set it for a mirror. A change restarts the builders that
                  run. Default docker.io/moby/buildkit:v0.35.1-rootless.
                type: string
              canonicalImage:
                description: |-
                  CanonicalImage is the platform's own runtime image, without tag: ghcr.io/steading-dev/devops. It runs where a tenant
                  has none of its own.
                minLength: 1
                type: string
              certificates:
                description: 'Certificates says who issues the certificates of exposed
                  services. Default: none, and they have no certificates.'
                properties:
                  challenge:
                    description: |-
                      Challenge is how the issuer checks a name. With DNS01 each environment gets a wildcard certificate. With HTTP01 its certificate
                      lists its hosts, and is issued again for a new host. Only hosts on the platform's own cluster can answer HTTP01. Default DNS01.
                    enum:
                    - DNS01
                    - HTTP01
                    type: string
                  issuerRef:
                    description: IssuerRef names cert-manager's issuer. Certificates
                      are made in namespace steading-edge of the control plane.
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
                  Classes that Tenants may allow. An environment takes a change of its class up when it next stops. Removing a class stops nothing.
                  Default: none.
                items:
                  description: A Class says on which nodes and volumes an environment
                    runs, and in which sandbox. It holds for every pod of the environment.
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
                      description: Name that Tenants allow and Environments choose.
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    nodeSelector:
                      additionalProperties:
                        description: A LabelValue is the value of a node's label.
                        maxLength: 63
                        pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                        type: string
                      description: 'NodeSelector has the labels of the nodes that
                        pods run on. A chart may add further labels. Default: any
                        node.'
                      maxProperties: 16
                      type: object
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
                    scalesFromZero:
                      description: |-
                        ScalesFromZero says that an autoscaler adds the class's nodes when a pod needs one. Default false, and a cluster without such a
                        node gets no environment of the class.
                      type: boolean
                    storageClassName:
                      description: |-
                        StorageClassName names the StorageClass of every volume. An environment keeps the one that it was created with. Default: what
                        charts name, or else the cluster's default.
                      maxLength: 253
                      pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                      type: string
                    tolerations:
                      description: 'Tolerations that every pod has. A pod that asks
                        for others is refused. Default: none.'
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
                        UserNamespace runs every pod with hostUsers: false, so that root in a container is not root on the node. Kubernetes has that from
                        1.33 on. Default false.
                      type: boolean
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: a key of nodeSelector is the name of a label, such as
                      example.com/pool
                    rule: '!has(self.nodeSelector) || self.nodeSelector.all(k, k.matches(''^([a-z0-9][-a-z0-9.]*/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$''))'
                  - message: an extended resource has a domain, as in nvidia.com/gpu;
                      CPU, memory and storage are set in spec.size of an Environment
                    rule: '!has(self.extendedResources) || self.extendedResources.all(k,
                      k.matches(''^[a-z0-9][-a-z0-9.]*/[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$''))'
                  - message: the amount of an extended resource is a whole number
                      from 1 to 1000000000000
                    rule: '!has(self.extendedResources) || self.extendedResources.all(k,
                      self.extendedResources[k] > 0 && self.extendedResources[k] <=
                      1000000000000)'
                  - message: a toleration with operator Exists has no value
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
                  Components are the repositories with charts of components, in the order in which they are searched. Default: none, and
                  environments can have no components. Removing a repository stops nothing that was deployed from it.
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
                  DNSPolicy is the --policy that external-dns runs with: sync, or upsert-only, by which it deletes no record. Names that
                  are given up are then made to lead nowhere. Default sync.
                enum:
                - sync
                - upsert-only
                type: string
              gate:
                description: |-
                  Gate turns on the proxy that expose.access and expose.wake need; {} is enough. It is installed on a cluster when the first
                  environment there needs it. Default: none, and addresses that ask for a login stay closed.
                properties:
                  image:
                    description: 'Image of the gate, with its tag. Default: the image
                      gate of the runtime chart''s registry and version.'
                    type: string
                  loginURL:
                    description: |-
                      LoginURL is where browsers reach the login of the Helm chart: https://login.services.example.com. Default: none, and people
                      sign in by kubectl steading open.
                    maxLength: 300
                    type: string
                    x-kubernetes-validations:
                    - message: write https://host or https://host:port, without a
                        path
                      rule: self.matches('^(https://[-a-z0-9.]+|http://[-a-z0-9.]*localhost)(:[0-9]+)?$')
                type: object
              hookTimeout:
                description: HookTimeout is how long each hook of a chart may run,
                  not counting the wait for a node. Default 10m.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: write one number up to 9999 and one of s, m, h, d, such
                    as 90m or 14d; for no limit, leave the field out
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
                  KeepUsageEvents is how long a usage event stays, such as 90d. What it counts for stays in the UsageDays, and a living
                  environment keeps its last Provisioned. Default: for ever.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: write one number up to 9999 and one of s, m, h, d, such
                    as 90m or 14d; for no limit, leave the field out
                  rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
              machineFloor:
                description: |-
                  MachineFloor is the least size of an environment that runs the default image on a machine: what that image needs.
                  Default: 50m CPU, 64Mi memory, no storage. Raising it stops nothing that runs.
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
                  Outbound gives a company's CA and proxy to the runtime, the services, the clone and backups. On a tenant's own cluster they get only
                  the CA. An environment takes a change up with its next start or change. Default: neither.
                properties:
                  caBundle:
                    description: 'CABundle has the certificates to trust beside the
                      public roots, as PEM. Default: none.'
                    maxLength: 65536
                    type: string
                    x-kubernetes-validations:
                    - message: caBundle holds certificates as PEM, without base64
                        around it, and no private key
                      rule: self.contains('-----BEGIN CERTIFICATE-----') && !self.contains('PRIVATE
                        KEY')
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
                      Every tenant can read it, so it has no password. Default: none.'
                    maxLength: 300
                    pattern: ^https?://([-A-Za-z0-9.]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?/?$
                    type: string
                type: object
              platformCluster:
                description: PlatformCluster says how the platform's own cluster is
                  used by environments.
                properties:
                  exposure:
                    description: 'Exposure says how environments on the platform''s
                      own cluster are exposed. Default: they are not.'
                    properties:
                      ingress:
                        description: Ingress they are reached through.
                        properties:
                          addresses:
                            description: |-
                              Addresses that the names of exposed services resolve to: the IP addresses, v4 or v6, of the ingress controller or
                              Gateway, or the one host name of its load balancer. After a change, clients that looked up a name before may take a
                              minute to follow.
                            items:
                              maxLength: 254
                              type: string
                              x-kubernetes-validations:
                              - message: 'addresses are IP addresses or a host name,
                                  without scheme, brackets, port or mask: 203.0.113.7,
                                  2001:db8::7 or lb.example.com'
                                rule: isIP(self) || self.matches('^(?i)([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?[.])+[a-z][-a-z0-9]{0,61}[a-z0-9][.]?$')
                            maxItems: 16
                            minItems: 1
                            type: array
                            x-kubernetes-list-type: set
                            x-kubernetes-validations:
                            - message: 'give IP addresses, or one host name alone:
                                a CNAME record has one target'
                              rule: size(self) == 1 || self.all(a, isIP(a))
                          annotations:
                            additionalProperties:
                              type: string
                            description: |-
                              Annotations that each Ingress or HTTPRoute gets, such as nginx.ingress.kubernetes.io/proxy-body-size: "0". Those that give out
                              hosts or certificates, or hold a controller's configuration, are refused with the route. Default: none. A change also applies to
                              what is exposed already.
                            maxProperties: 32
                            type: object
                          className:
                            description: |-
                              ClassName is the IngressClass of the Ingresses, of which each environment gets one, such as nginx or traefik. The
                              cluster needs a controller for it. Default: none; set either this or gatewayRef. A change also applies to what is
                              exposed already.
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            type: string
                          gatewayRef:
                            description: |-
                              GatewayRef names a Gateway on the cluster. Each service then gets an HTTPRoute instead of an Ingress. The Gateway's
                              listeners have to accept routes from the environments' namespaces, and need certificates of their own. Default: none;
                              set either this or className. A change also applies to what is exposed already.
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
                            description: |-
                              Port at which browsers reach the ingress controller or Gateway. It only goes into links. Default: 443, or 80 without a
                              certificate.
                            format: int32
                            maximum: 65535
                            minimum: 1
                            type: integer
                          requestTimeout:
                            description: |-
                              RequestTimeout of each HTTPRoute, such as 5m, or 0s for none. Not every Gateway supports it. Default: the Gateway's own, which is
                              15 seconds at Envoy Gateway. A change also applies to what is exposed already.
                            maxLength: 28
                            pattern: ^([0-9]{1,5}(h|m|s|ms)){1,4}$
                            type: string
                          wildcardCertificate:
                            description: |-
                              WildcardCertificate says that the ingress controller or Gateway has a certificate for *.<zone>. Hosts then have one label,
                              <service>--<tenant>-<environment>.<zone>, and Steading orders no certificates. Default false. What is exposed already keeps its
                              hosts and its certificate after a change, as long as the zone stays.
                            type: boolean
                          wildcardRecord:
                            description: |-
                              WildcardRecord says that *.<zone> leads to the addresses already. Steading then makes no DNS records, and needs no
                              external-dns. Default false. A change to true removes the records that Steading has made.
                            type: boolean
                        required:
                        - addresses
                        type: object
                        x-kubernetes-validations:
                        - message: ingress needs exactly one of className and gatewayRef
                          rule: has(self.className) != has(self.gatewayRef)
                      zone:
                        description: Zone of their names.
                        type: string
                    required:
                    - ingress
                    - zone
                    type: object
                  maxEnvironments:
                    description: |-
                      MaxEnvironments is how many environments each tenant may have on the platform's own cluster. Default: only the
                      tenant's own limit.
                    format: int32
                    minimum: 0
                    type: integer
                type: object
              platformTenant:
                description: |-
                  PlatformTenant is the name under which the platform's operators publish the image of their own tenant, the one with
                  operations: true, if that is not the tenant's name: <registry prefix>/<platformTenant>-devops. When the canonical
                  image runs because the tenant's own does not exist, and an image exists under this name, status.image of its
                  environments says so. Nothing else depends on it. Default: none. An environment takes a change up with its next
                  version.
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
                  Report turns on one signed report a day. kubectl steading report shows it beforehand. Only the ClusterProviderConfig
                  default is read for it. Default: none, and nothing is sent.
                properties:
                  caBundle:
                    description: 'CABundle has the PEM certificates that the receiver''s
                      is checked with. Default: the public authorities.'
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
                  Requests make the runtime and the services request a part of their limits, so that the scheduler and autoscalers count what they
                  may use. An environment takes a change up with its next start or change. Default: the runtime requests a quarter, and at most 250m
                  CPU and 1Gi, and a service at most 25m and 128Mi.
                properties:
                  cpuPercent:
                    description: CPUPercent of the limit, such as 10.
                    format: int32
                    maximum: 100
                    minimum: 0
                    type: integer
                  memoryPercent:
                    description: MemoryPercent of the limit, such as 50. With 100,
                      no container that stays within its limit is evicted before others.
                    format: int32
                    maximum: 100
                    minimum: 0
                    type: integer
                type: object
              runtimeChart:
                description: |-
                  RuntimeChart is the chart that environments are deployed from. An environment takes a change up with its next version,
                  size, runtime or repository. One that has spec.runtime, spec.repository or stopAfterIdle also takes a newer chart with its next
                  start.
                properties:
                  repository:
                    description: 'Repository without scheme and tag: ghcr.io/steading-dev/charts/runtime.'
                    minLength: 1
                    type: string
                  version:
                    description: Version of the chart, exactly. It is resolved to
                      a digest for each version of an environment that is admitted.
                    minLength: 1
                    type: string
                required:
                - repository
                - version
                type: object
              schedulingPatience:
                description: |-
                  SchedulingPatience is how long a pod may wait for a node, which an autoscaler may be adding, before its deployment
                  fails. Default 20m.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: write one number up to 9999 and one of s, m, h, d, such
                    as 90m or 14d; for no limit, leave the field out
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
                description: Report is the last daily report, and what became of it.
                properties:
                  attempt:
                    description: Attempt is the last attempt to send a report.
                    properties:
                      at:
                        description: At is when it began.
                        format: date-time
                        type: string
                      error:
                        description: Error says why it was not accepted.
                        type: string
                      failures:
                        description: Failures counts the attempts in a row that were
                          not accepted.
                        type: integer
                      httpStatus:
                        description: HTTPStatus of the answer, if there was one.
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
                        description: URL that it was for.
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
