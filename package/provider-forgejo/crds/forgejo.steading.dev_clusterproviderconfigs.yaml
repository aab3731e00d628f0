---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: clusterproviderconfigs.forgejo.steading.dev
spec:
  group: forgejo.steading.dev
  names:
    categories:
    - crossplane
    - provider
    - steading
    - forgejo
    kind: ClusterProviderConfig
    listKind: ClusterProviderConfigList
    plural: clusterproviderconfigs
    singular: clusterproviderconfig
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.runnerImage
      name: RUNNER-IMAGE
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
          A ClusterProviderConfig configures provider-forgejo for the whole platform. Steading's managed resources use the one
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
            description: ProviderConfigSpec contains the operator's settings for all
              runner pools.
            properties:
              allowedServers:
                description: |-
                  AllowedServers are CIDRs in which the servers of pools may have loopback, link-local or control plane IP addresses, which are
                  otherwise rejected. Servers in these CIDRs may also use plain HTTP. It is intended for a server on the same machine or in the same
                  cluster.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              giteaRunnerImage:
                description: |-
                  GiteaRunnerImage is the equivalent of runnerImage for Gitea pools, with the binary /usr/local/bin/gitea-runner. Default: none. A
                  change applies to new runners, and retires idle ones.
                maxLength: 512
                type: string
              outbound:
                description: |-
                  Outbound configures a company's CA and proxy for runners that are pods. Default: no additional CA and no proxy. A change applies to
                  new runners, and retires idle ones.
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
              runnerImage:
                description: |-
                  RunnerImage is the image with the binary /bin/forgejo-runner, for Forgejo pools that do not specify an image. Specify it by digest:
                  the binary receives the credential of every runner, and the image behind a tag may change unnoticed. Default: none, and pools without
                  their own image report RunnerImageMissing. A change applies to new runners, and retires idle ones.
                maxLength: 512
                type: string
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
