---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: placements.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    categories:
    - crossplane
    - managed
    - steading
    - runtime
    kind: Placement
    listKind: PlacementList
    plural: placements
    singular: placement
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: READY
      type: string
    - jsonPath: .status.conditions[?(@.type=='Synced')].status
      name: SYNCED
      priority: 1
      type: string
    - jsonPath: .status.atProvider.grant.context
      name: CONTEXT
      type: string
    - jsonPath: .status.atProvider.grant.version
      name: VERSION
      type: string
    - jsonPath: .status.atProvider.refusal.reason
      name: REFUSED
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A Placement requests a cluster and a size from admission, and records the decision: the grant, and the reason if the current request was
          rejected. It is the first resource of an environment to be created, and the last to be deleted.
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
            description: PlacementSpec is the desired state of a Placement.
            properties:
              forProvider:
                description: ForProvider is the request that is derived from the Environment's
                  spec.
                properties:
                  claim:
                    description: Claim references the Environment that the Placement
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
                  fromBackup:
                    description: FromBackup is true if the Environment had spec.from
                      before it was placed.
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
                  request:
                    description: Request to decide on.
                    properties:
                      builder:
                        description: Builder requests a builder. Admission takes its
                          image, size, class and idle period from the operator's settings.
                        type: boolean
                      class:
                        description: 'Class is the name of the requested class. Default:
                          the tenant''s default class, if it has one.'
                        type: string
                      clusterOnly:
                        description: |-
                          ClusterOnly names additional settings of the Environment that a machine does not support. It is empty if the environment cannot be
                          placed on a machine anyway.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      components:
                        description: Components to deploy alongside the runtime. A
                          Ledger entry omits this field, because its grant already
                          lists the components.
                        items:
                          description: A ComponentRequest is the part of a component's
                            spec that admission decides on.
                          properties:
                            chart:
                              description: Chart is the name of the Helm chart.
                              type: string
                            moreValues:
                              description: |-
                                MoreValues is true if Secrets or ConfigMaps contain additional values. Admission does not read them, so resources that the chart
                                needs because of those values are not counted.
                              type: boolean
                            name:
                              description: Name of the component.
                              type: string
                            values:
                              description: Values are the Helm values set in the Environment.
                                The resources that the chart needs may depend on them.
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            version:
                              description: Version of the chart.
                              type: string
                          required:
                          - chart
                          - name
                          - version
                          type: object
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      context:
                        description: Context is the name of the requested context.
                          If it is empty, admission chooses one.
                        type: string
                      docker:
                        description: Docker requests the docker sidecar.
                        type: boolean
                      dryRun:
                        description: DryRun evaluates the request without granting
                          it. The result is in status.atProvider.plan.
                        type: boolean
                      person:
                        description: Person is the user whose personal limit the environment
                          counts toward. Absent if it counts toward no user's limit.
                        type: string
                      planFor:
                        description: 'PlanFor names the environment of the same tenant
                          for which a dry run is evaluated. Default: the Placement''s
                          own environment.'
                        type: string
                      planMove:
                        description: 'PlanMove evaluates a dry run as a move: the
                          environment in planFor is deleted, and is created again
                          on the requested context.'
                        type: boolean
                      retainedVolumes:
                        description: |-
                          RetainedVolumes lists the sizes in bytes of the volumes that use the environment's storage without being requested. Only a dry run
                          has this field.
                        items:
                          format: int64
                          type: integer
                        type: array
                        x-kubernetes-list-type: atomic
                      schedule:
                        description: |-
                          Schedule is the Environment's schedule. A Ledger entry omits this field. It is validated only on the Environment, because the
                          validation rules would be too costly to run for each entry of a Ledger.
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      size:
                        description: 'Size is the requested size. Default: the tenant''s
                          quota.perEnvironment.'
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
                      stopped:
                        description: |-
                          Stopped is true if the Environment requests a stop. A stopped environment counts in full against the quota, unless the Tenant's
                          spec.environments.whileStopped is GiveBack.
                        type: boolean
                      type:
                        description: Type of the environment.
                        enum:
                        - runtime
                        - remote-agent
                        - local-agent
                        type: string
                      version:
                        description: 'Version of the runtime. If it is empty, the
                          environment is only a record: it is counted, but not deployed.'
                        type: string
                      workspace:
                        description: |-
                          Workspace contains the requested runtime and repository. Absent if the Environment has neither spec.runtime nor spec.repository. A
                          Ledger entry omits this field.
                        properties:
                          digest:
                            description: Digest of the Environment's spec.runtime
                              and spec.repository, which admission grants or rejects
                              as a whole.
                            type: string
                          feature:
                            description: Feature is ignored. Releases up to v0.10.0
                              set it to the newest runtime chart feature that the
                              claim requires.
                            type: string
                          home:
                            anyOf:
                            - type: integer
                            - type: string
                            description: Home is the size that the claim requests
                              for its home.
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          image:
                            description: Image is the Environment's spec.runtime.image.
                              Empty for the default image.
                            type: string
                          services:
                            description: Services describes the Environment's services
                              and volumes. Absent if it has neither.
                            properties:
                              alone:
                                description: Alone is true if the environment has
                                  no runtime.
                                type: boolean
                              clones:
                                description: Clones is true if the claim has a repository.
                                  Without a runtime, a small pod maintains the clone.
                                type: boolean
                              problem:
                                description: Problem explains why the services cannot
                                  be deployed as specified.
                                type: string
                              runtimeLinked:
                                description: RuntimeLinked is true if the runtime's
                                  pod has the container that maintains host aliases
                                  and local ports.
                                type: boolean
                              services:
                                description: Services in the claim's order.
                                items:
                                  description: A ServiceRequest is the part of a service
                                    that admission evaluates.
                                  properties:
                                    cpu:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      description: CPU that the service requests.
                                        If it is absent, the field share determines
                                        the amount.
                                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                      x-kubernetes-int-or-string: true
                                    extendedResources:
                                      additionalProperties:
                                        format: int64
                                        type: integer
                                      description: ExtendedResources that the service
                                        requests.
                                      type: object
                                    forwards:
                                      description: Forwards is true if that container
                                        forwards local ports, so that the service's
                                        connections pass through it.
                                      type: boolean
                                    image:
                                      description: Image that the service runs. It
                                        is empty for the pod that receives the files
                                        of a synced volume, which runs Steading's
                                        agent.
                                      type: string
                                    linked:
                                      description: Linked is true if the service's
                                        pod has the container that maintains host
                                        aliases and local ports.
                                      type: boolean
                                    memory:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      description: Memory that the service requests.
                                        If it is absent, the field share determines
                                        the amount.
                                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                      x-kubernetes-int-or-string: true
                                    name:
                                      description: Name of the service.
                                      type: string
                                    share:
                                      description: Share is the service's weight when
                                        the environment's spec.size is divided among
                                        its containers.
                                      enum:
                                      - Small
                                      - Medium
                                      - Large
                                      type: string
                                  required:
                                  - image
                                  - name
                                  - share
                                  type: object
                                type: array
                                x-kubernetes-list-type: atomic
                              storage:
                                anyOf:
                                - type: integer
                                - type: string
                                description: Storage is the sum of the volumes' sizes.
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                              volumeSizes:
                                description: VolumeSizes are the sizes of the individual
                                  volumes, which add up to storage. The minVolumeSize
                                  of a class may raise each size.
                                items:
                                  description: |-
                                    Bytes is an amount with a unit, such as 256Mi or 2Gi. It is a string, because the validation rules that bound a quantity are too
                                    expensive in a list.
                                  maxLength: 12
                                  pattern: ^[1-9][0-9]{0,5}([.][0-9]{1,3})?[MGT]i?$
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                            - storage
                            type: object
                          sized:
                            description: |-
                              Sized is true if the runtime's limits are the part of the environment's spec.size that components and the docker sidecar do not use.
                              If it is false, the chart's limits apply.
                            type: boolean
                        required:
                        - digest
                        type: object
                    required:
                    - type
                    type: object
                  startEmpty:
                    description: StartEmpty is the value that the Environment's annotation
                      steading.dev/start-empty had before it was placed.
                    type: string
                required:
                - claim
                - identity
                - request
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
            description: PlacementStatus is the observed state of a Placement.
            properties:
              atProvider:
                description: AtProvider is admission's decision.
                properties:
                  certificates:
                    description: Certificates is true if the platform issues TLS certificates
                      for the hostnames on the granted context.
                    type: boolean
                  decidedGeneration:
                    description: DecidedGeneration is the metadata.generation of the
                      Placement that admission last evaluated.
                    format: int64
                    type: integer
                  deployed:
                    description: |-
                      Deployed is the last deployment that became ready on a machine and whose usage events are recorded. Its revision is the Workload's
                      generation.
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
                  exposure:
                    description: Exposure contains the DNS zone and the ingress settings
                      of the granted context. Absent if the context has no ingress
                      or no zone.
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
                  firstDeployedAt:
                    description: FirstDeployedAt is when the environment first became
                      ready on its machine.
                    format: date-time
                    type: string
                  grant:
                    description: Grant is the grant in effect. A refusal does not
                      change it.
                    properties:
                      builder:
                        description: Builder that was granted. Absent if the environment
                          is not a builder.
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
                      caps:
                        description: Caps are the granted resource limits. Absent
                          for an environment that is only a record, and is not deployed.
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
                      chart:
                        description: Chart to deploy.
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
                      class:
                        description: Class that was granted. Absent if the environment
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
                      components:
                        description: Components to deploy alongside the runtime.
                        items:
                          description: A GrantedComponent is a component that was
                            admitted.
                          properties:
                            chart:
                              description: Chart to deploy.
                              properties:
                                digest:
                                  description: 'Digest of the chart''s manifest: sha256:...'
                                  type: string
                                repository:
                                  description: 'Repository without scheme and tag:
                                    ghcr.io/steading-dev/charts/runtime.'
                                  type: string
                                version:
                                  description: Version of the chart.
                                  type: string
                              required:
                              - digest
                              - repository
                              - version
                              type: object
                            chartName:
                              description: ChartName is the chart's name in the claim.
                              type: string
                            defaultMemory:
                              anyOf:
                              - type: integer
                              - type: string
                              description: |-
                                DefaultMemory is the memory limit for containers of the component's Deployments and StatefulSets that set none. Absent: the
                                namespace's default.
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            name:
                              description: Name of the component.
                              type: string
                            values:
                              description: Values is a digest of the Helm values that
                                were admitted. If the values change, the component
                                has to be admitted again.
                              type: string
                          required:
                          - chart
                          - chartName
                          - name
                          - values
                          type: object
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      context:
                        description: Context to run on, or "platform". Empty for an
                          environment that is only a record, and is not deployed.
                        type: string
                      docker:
                        description: Docker is true if the docker sidecar was granted.
                        type: boolean
                      givenBack:
                        description: |-
                          GivenBack is true if the environment's CPU, memory and extended resources are released for others to use. The environment stays
                          stopped while they are released.
                        type: boolean
                      image:
                        description: Image to run on a machine, in place of a chart.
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
                      reason:
                        description: Reason why the context was chosen.
                        enum:
                        - Requested
                        - FirstWithRoom
                        - PlatformFallback
                        type: string
                      version:
                        description: Version of the runtime.
                        type: string
                      workspace:
                        description: Workspace that was granted. If it is absent,
                          the runtime uses its chart's defaults.
                        properties:
                          digest:
                            description: 'Digest of the request. Empty: the claim
                              has neither runtime nor repository.'
                            type: string
                          nextShare:
                            description: NextShare is a larger share that takes effect
                              when the environment next stops. Applying it immediately
                              would restart the runtime.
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
                          services:
                            description: Services are the CPU and memory that each
                              service was granted from the environment's spec.size.
                            items:
                              description: A GrantedService holds the CPU and memory
                                that a service was granted from the environment's
                                spec.size.
                              properties:
                                asked:
                                  description: |-
                                    Asked identifies the share, CPU and memory that the service requested. While this request and the environment's spec.size are
                                    unchanged, the service keeps its granted limits, provided that they still fit.
                                  type: string
                                cpu:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: CPU limit of its container.
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                  x-kubernetes-int-or-string: true
                                linkCPU:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: |-
                                    LinkCPU is the CPU limit of the container that maintains the pod's host aliases and local ports. Absent if the pod has no such
                                    container. Also absent if the limit is 100m, because the container forwards local ports or the grant was made before v0.7.0.
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                  x-kubernetes-int-or-string: true
                                memory:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: Memory limit of its container.
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                  x-kubernetes-int-or-string: true
                                name:
                                  description: Name of the service.
                                  type: string
                              required:
                              - cpu
                              - memory
                              - name
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          share:
                            description: 'Share is the runtime''s part of the environment''s
                              spec.size: its container''s limits, and the size of
                              its home.'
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
                        required:
                        - share
                        type: object
                    type: object
                  mcpURL:
                    description: MCPURL is the URL at which coding agents work in
                      the environment. Absent if the login service does not serve
                      MCP.
                    type: string
                  outage:
                    description: Outage is set while the platform cannot reach the
                      granted context.
                    properties:
                      message:
                        description: Message gives the cause.
                        type: string
                      reason:
                        description: Reason of the Context's condition Reachable.
                        type: string
                      since:
                        description: Since is when the outage was detected.
                        format: date-time
                        type: string
                    required:
                    - reason
                    - since
                    type: object
                  placedAt:
                    description: PlacedAt is when a context was granted.
                    format: date-time
                    type: string
                  plan:
                    description: Plan lists, for a dry run, the actions that would
                      be taken, in order.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  planVerdict:
                    description: PlanVerdict reports, for a dry run, whether the request
                      would be granted.
                    properties:
                      addresses:
                        additionalProperties:
                          type: string
                        description: |-
                          Addresses are the values that the variables STEADING_URL and STEADING_HOSTNAME, and those of each exposed service, would have.
                          They are absent if nothing would be exposed.
                        type: object
                      admitted:
                        description: Admitted is false if admission would reject the
                          request. The plan's last step is then the refusal.
                        type: boolean
                      message:
                        description: Message of the refusal.
                        type: string
                      reason:
                        description: Reason of the refusal, one of the reasons of
                          the conditions Admitted and Placed.
                        type: string
                    required:
                    - admitted
                    type: object
                  refusal:
                    description: Refusal explains why the current request was rejected.
                      Absent if the whole request was granted.
                    properties:
                      message:
                        description: Message states the relevant amounts and the remedy.
                        type: string
                      placing:
                        description: Placing is true if the request failed because
                          no context was available, rather than because of the quota.
                        type: boolean
                      reason:
                        description: Reason is one of the reasons of the Admitted
                          and Placed conditions.
                        type: string
                      temporary:
                        description: Temporary is true if the request will fit into
                          the quota once other environments run with their lowered
                          sizes.
                        type: boolean
                    required:
                    - message
                    - reason
                    type: object
                  schedule:
                    description: Schedule reports whether the environment may run
                      now. Absent if it may always run.
                    properties:
                      expiresAt:
                        description: ExpiresAt is when the environment's namespace
                          and data are deleted.
                        format: date-time
                        type: string
                      expiring:
                        description: Expiring is true during the last day before expiresAt.
                        type: boolean
                      message:
                        description: Message explains why the environment is not running,
                          and how to start it.
                        type: string
                      overdue:
                        description: Overdue is true if the platform missed the previous
                          value of expiresAt by more than an hour, and has announced
                          the expiry again.
                        type: boolean
                      problem:
                        description: |-
                          Problem describes which part of the schedule is invalid. While there is a problem, neither spec.hours nor spec.stopAfterIdle stops
                          the environment.
                        type: string
                      since:
                        description: Since is when the state began.
                        format: date-time
                        type: string
                      state:
                        description: |-
                          State is Awake if the schedule does not override spec.state. OutsideHours, Idle and WaitingForRoom stop the environment. Expired is
                          final.
                        enum:
                        - Awake
                        - OutsideHours
                        - Idle
                        - WaitingForRoom
                        - Expired
                        type: string
                      stopAfterIdle:
                        description: StopAfterIdle is the effective period, with the
                          tenant's default and limit applied.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: write one number up to 9999 followed by the unit
                            s, m, h or d, such as 90m or 14d; for no limit, leave
                            the field out
                          rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
                      visited:
                        description: Visited is true while a recent request through
                          the gate keeps the environment awake.
                        type: boolean
                    required:
                    - since
                    - state
                    type: object
                  tenant:
                    description: Tenant contains the tenant's settings that the environment's
                      other resources need.
                    properties:
                      allowedImages:
                        description: AllowedImages are the registries, paths and repositories
                          of the images that the tenant may run, the platform's own
                          included.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      allowedImagesFor:
                        description: AllowedImagesFor specifies the pods to which
                          allowedImages applies.
                        enum:
                        - Runtime
                        - AllPods
                        type: string
                      defaultBackupsSkipped:
                        description: DefaultBackupsSkipped is the reason why the platform's
                          default backups skip the environment.
                        enum:
                        - Preview
                        - Agent
                        - StoreUnreachable
                        type: string
                      expose:
                        description: Expose is the tenant's policy for the URLs of
                          its environments.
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
                            description: Wake applies to environments that do not
                              set spec.expose.wake. Default false.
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
                      keepDeleted:
                        description: KeepDeleted is how long the backup that is taken
                          before a deletion is retained. If it is absent, no such
                          backup is taken.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: write one number up to 9999 followed by the unit
                            s, m, h or d, such as 90m or 14d; for no limit, leave
                            the field out
                          rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
                      network:
                        description: Network is the tenant's default and limit for
                          the networks of its environments.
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
                      operations:
                        description: Operations is true for the platform's own tenant.
                        type: boolean
                      owners:
                        description: Owners of the tenant.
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
                        x-kubernetes-list-type: atomic
                      registry:
                        description: Registry of the tenant's images.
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
                      reserved:
                        description: Reserved lists the settings that the tenant's
                          environments without a class may not use. Absent if nothing
                          is reserved.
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
                      team:
                        description: Team lists the tenant's members and viewers.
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
                        maxItems: 128
                        type: array
                        x-kubernetes-list-type: atomic
                      updateWindow:
                        description: UpdateWindow is the tenant's default window for
                          updates.
                        properties:
                          durationSeconds:
                            description: DurationSeconds of the window, from a minute
                              to a week.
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
                            - message: write a cron expression, such as '0 8 * * 1-5'
                                for 8:00 from Monday to Friday
                              rule: size(self) >= 9 || self.startsWith('@')
                          timeZone:
                            description: TimeZone of start, by its name in the IANA
                              database. Default UTC.
                            maxLength: 64
                            type: string
                        required:
                        - durationSeconds
                        - start
                        type: object
                      whileStopped:
                        description: WhileStopped is the tenant's policy for stopped
                          environments.
                        enum:
                        - Keep
                        - GiveBack
                        type: string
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
