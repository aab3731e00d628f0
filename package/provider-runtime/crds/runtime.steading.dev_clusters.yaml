---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: clusters.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    categories:
    - crossplane
    - managed
    - steading
    - runtime
    kind: Cluster
    listKind: ClusterList
    plural: clusters
    singular: cluster
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: READY
      type: string
    - jsonPath: .status.conditions[?(@.type=='Synced')].status
      name: SYNCED
      type: string
    - jsonPath: .spec.forProvider.server
      name: SERVER
      type: string
    - jsonPath: .status.atProvider.version
      name: VERSION
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A Cluster represents the cluster behind a Context: its last working credential, its reachability, and the admission policies on it. Its
          deletion waits until no environment is placed on it.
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
            description: ClusterSpec is the desired state of a Cluster.
            properties:
              forProvider:
                description: ForProvider is the desired state, taken from the context's
                  claim.
                properties:
                  caBundle:
                    description: CABundle that the server's certificate is verified
                      against, PEM.
                    format: byte
                    type: string
                  claim:
                    description: Claim references the Context that the Cluster belongs
                      to. The Secrets with the credentials are read from the Context's
                      namespace.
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
                    description: Context is the name of the Context.
                    type: string
                  credentials:
                    description: Credentials for the API server.
                    properties:
                      age:
                        description: |-
                          Age is the credential, encrypted with age for the platform's recipient, and armored. It is safe to commit to git, because it is
                          accepted only for the tenant, context, server and CA (or endpoint and host keys) that it was encrypted for.
                        maxLength: 65536
                        minLength: 1
                        type: string
                      externalSecret:
                        description: |-
                          ExternalSecret fetches the credential from one of the tenant's secret stores, through External Secrets. The credential has the same
                          keys as the Secret of secretRef.
                        properties:
                          key:
                            description: 'Key in the store. Its properties must match
                              the keys of a Secret: token, or tls.crt and tls.key.'
                            maxLength: 1024
                            minLength: 1
                            type: string
                          storeRef:
                            description: StoreRef names a SecretStore of the tenant's
                              namespace.
                            properties:
                              kind:
                                default: SecretStore
                                description: Kind of the store. Only SecretStore,
                                  in the tenant's own namespace, is allowed. Default
                                  SecretStore.
                                enum:
                                - SecretStore
                                type: string
                              name:
                                description: Name of the store.
                                maxLength: 253
                                minLength: 1
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                type: string
                            required:
                            - name
                            type: object
                        required:
                        - key
                        - storeRef
                        type: object
                      secretRef:
                        description: |-
                          SecretRef names a Secret in the tenant's namespace with the key token, or the keys tls.crt and tls.key. A kubeconfig is not accepted,
                          because it can run commands and read files. A changed Secret is tried immediately. For a machine, the keys are ca.crt, tls.crt and
                          tls.key (tcp://), or ssh-privatekey (ssh:// and process://).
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
                    type: object
                    x-kubernetes-validations:
                    - message: '''credentials'' needs exactly one of ''secretRef'',
                        ''externalSecret'' and ''age'''
                      rule: '[has(self.secretRef), has(self.externalSecret), has(self.age)].exists_one(x,
                        x)'
                  drain:
                    description: Drain stops new environments from being placed on
                      the cluster.
                    type: boolean
                  identity:
                    description: Identity of the tenant, with the UID of the context's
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
                  ingress:
                    description: Ingress specifies how exposed services are reached.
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
                              without scheme, brackets, port or mask, such as 203.0.113.7,
                              2001:db8::7 or lb.example.com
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
                        description: 'Port at which browsers reach the ingress controller
                          or Gateway. It is used only in URLs. Default: 443, or 80
                          without a certificate.'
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
                  maxEnvironments:
                    description: MaxEnvironments is the maximum number of environments
                      on the cluster.
                    format: int32
                    type: integer
                  server:
                    description: Server is the URL of the API server.
                    type: string
                  zone:
                    description: Zone is the DNS zone of the exposed services' hostnames.
                    type: string
                required:
                - caBundle
                - claim
                - context
                - credentials
                - identity
                - maxEnvironments
                - server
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
            description: ClusterStatus is the observed state of a Cluster.
            properties:
              atProvider:
                description: AtProvider is the observed state.
                properties:
                  credential:
                    description: |-
                      Credential identifies the source of the stored credential, and the generation of that source. It never contains the credential
                      itself.
                    type: string
                  credentialExpiresAt:
                    description: CredentialExpiresAt is when the credential expires.
                      It is set only together with credentialWarning.
                    format: date-time
                    type: string
                  credentialWarning:
                    description: CredentialWarning reports that the stored credential
                      expires soon, and how to replace it.
                    type: string
                  environments:
                    description: Environments that are placed on the cluster. Written
                      by admission.
                    properties:
                      free:
                        description: Free is the number of environments that can still
                          be added, up to maxEnvironments.
                        format: int32
                        type: integer
                      used:
                        description: Used is the number of environments on the context,
                          including those that are being deleted.
                        format: int32
                        type: integer
                    required:
                    - free
                    - used
                    type: object
                  guardMessage:
                    description: GuardMessage explains why the admission policies
                      are not installed.
                    type: string
                  guarded:
                    description: Guarded is true if the admission policies are installed.
                    type: boolean
                  reachable:
                    description: Reachable is true if the API server responds and
                      accepts the stored credential.
                    type: boolean
                  rejectedCredential:
                    description: RejectedCredential identifies the spec's credential
                      in the same way, if it was tried and cannot replace the stored
                      credential.
                    type: string
                  unclaimed:
                    description: |-
                      Unclaimed describes what the cluster holds of the tenant's environments that the platform has no record of, for example after a
                      restore of etcd. Steading never deletes it.
                    properties:
                      namespaces:
                        description: Namespaces lists up to 100 namespaces of environments.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - namespaces
                    type: object
                  version:
                    description: Version of the API server.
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
