---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: edges.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    categories:
    - crossplane
    - managed
    - steading
    - runtime
    kind: Edge
    listKind: EdgeList
    plural: edges
    singular: edge
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: READY
      type: string
    - jsonPath: .status.conditions[?(@.type=='Synced')].status
      name: SYNCED
      type: string
    - jsonPath: .status.atProvider.hosts[0]
      name: HOST
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          An Edge exposes the services of an environment. It manages DNS names and a certificate on the control plane, and a route and a copy of
          the certificate in the environment. It never blocks the environment's readiness.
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
            description: EdgeSpec is the desired state of an Edge.
            properties:
              forProvider:
                description: ForProvider specifies the services to expose.
                properties:
                  certificateSecret:
                    description: CertificateSecret is the name of the TLS Secret in
                      the environment's namespace.
                    type: string
                  claim:
                    description: Claim references the Environment that the Edge belongs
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
                  context:
                    description: Context whose cluster the environment is on, or "platform".
                    type: string
                  exposure:
                    description: Exposure contains the DNS zone and the ingress settings
                      of the environment's context.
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
                  gate:
                    description: |-
                      Gate contains the settings of the gate, the auth proxy in front of the services. If it is absent, the routes lead directly to the
                      services.
                    properties:
                      access:
                        description: Access specifies who may open the URLs. It is
                          at least as narrow as the access of every route.
                        enum:
                        - Owners
                        - Team
                        - SignedIn
                        - Public
                        type: string
                      wake:
                        description: Wake is true if a request starts an idle environment,
                          which is the case if any route has wake set.
                        type: boolean
                      wakeOutsideHours:
                        description: WakeOutsideHours is true if a request also starts
                          an environment outside its scheduled hours.
                        type: boolean
                    required:
                    - access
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
                  invited:
                    description: Invited lists the users who can sign in like owners,
                      as long as they are members or viewers of the tenant.
                    items:
                      description: A Colleague is a user or a group with whom an environment
                        is shared.
                      properties:
                        kind:
                          description: Kind is User or Group.
                          enum:
                          - User
                          - Group
                          type: string
                        may:
                          default: Open
                          description: |-
                            May is the permission that the user or group gets: Open, Copy, Work or Logs. Open allows signing in to the environment's URLs. Copy
                            also allows members to read the backups that are taken from then on. Work also allows members to enter and change the environment,
                            and therefore to read the Secrets that it references. Logs allows members to read the containers' logs and nothing else; it does not
                            include Open. Default Open. A change applies to new connections.
                          enum:
                          - Open
                          - Copy
                          - Work
                          - Logs
                          type: string
                        name:
                          description: Name of the user or group, as kubectl auth
                            whoami prints it.
                          maxLength: 512
                          minLength: 1
                          type: string
                      required:
                      - kind
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  namespace:
                    description: Namespace of the environment.
                    type: string
                  routes:
                    description: |-
                      Routes are the Environment's routes, with the tenant's defaults and limits applied. Each route has the fields access and wake set,
                      and each host has a route for /. If routes is absent, the settings in spec.forProvider.gate apply to all hosts.
                    items:
                      description: A Route overrides the service or the access of
                        one host of an environment, or of a path on that host.
                      properties:
                        access:
                          description: |-
                            Access overrides spec.expose.access for a whole host. For a path other than /, the only allowed value is Public, such as for a
                            webhook. A Tenant that forbids public URLs also forbids public paths; status.addresses shows the effective access. Default: the
                            host's access, or else spec.expose.access.
                          enum:
                          - Owners
                          - Team
                          - SignedIn
                          - Public
                          type: string
                        host:
                          description: Host is the name of an entry of expose.services,
                            without its port.
                          maxLength: 63
                          minLength: 1
                          type: string
                        path:
                          default: /
                          description: |-
                            Path matches whole segments: /api matches /api and /api/orders, but not /apis. The longest match applies, and the service receives
                            the path unchanged. Default /, which is the whole host.
                          maxLength: 128
                          pattern: ^/$|^(/[.]?[-A-Za-z0-9_~@][-A-Za-z0-9_~@.]*)+$
                          type: string
                        service:
                          description: |-
                            Service that serves the path, written as in expose.services: api or api:8080. It does not need its own host. Default: the service of
                            the parent path, or else of the host.
                          maxLength: 127
                          pattern: ^[a-z]([-a-z0-9]{0,61}[a-z0-9])?(:[a-z0-9][-a-z0-9]*)?$
                          type: string
                        wake:
                          description: |-
                            Wake lets a request start the environment after it was stopped as idle. Default: false if the route sets access to Public. Otherwise
                            the host's setting applies, or else spec.expose.wake.
                          type: boolean
                      required:
                      - host
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  services:
                    description: Services to expose.
                    items:
                      description: An ExposedService is a service and its host.
                      properties:
                        host:
                          description: Host is the hostname of the service.
                          type: string
                        name:
                          description: Name of the service in the claim.
                          type: string
                        port:
                          description: 'Port of the Service, by number or name. Default:
                            port 80, or else the port named http.'
                          type: string
                        service:
                          description: Service is the name of the Kubernetes Service
                            in the environment's namespace.
                          type: string
                      required:
                      - host
                      - name
                      - service
                      type: object
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                required:
                - certificateSecret
                - claim
                - context
                - exposure
                - identity
                - namespace
                - services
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
            description: EdgeStatus is the observed state of an Edge.
            properties:
              atProvider:
                description: AtProvider is the observed state.
                properties:
                  certificate:
                    description: Certificate reports whether the certificate is issued
                      and copied.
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
                  closed:
                    description: Closed is true while the hosts respond with 503 during
                      a restore, or have no routes because no gate can send that response.
                    type: boolean
                  exposed:
                    description: Exposed reports whether the DNS names and the routes
                      are in place.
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
                  gate:
                    description: Gate reports whether the routes lead to a gate that
                      is ready. Absent if the Edge has no objects in the gate's namespace.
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
                  hosts:
                    description: Hosts that are routed.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  lastVisit:
                    description: LastVisit is the last request that the gate has reported.
                    properties:
                      mark:
                        description: Mark is the value that the gate wrote to report
                          the request. It differs for each report.
                        type: string
                      seenAt:
                        description: SeenAt is when provider-runtime observed the
                          mark. It uses the provider's clock, because the gate's clock
                          may differ.
                        format: date-time
                        type: string
                    required:
                    - mark
                    - seenAt
                    type: object
                  url:
                    description: URL of the first host that is routed.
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
