---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: bundlerequests.backup.steading.dev
spec:
  group: backup.steading.dev
  names:
    kind: BundleRequest
    listKind: BundleRequestList
    plural: bundlerequests
    singular: bundlerequest
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.from.environment
      name: ENVIRONMENT
      type: string
    - jsonPath: .spec.type
      name: TYPE
      type: string
    - jsonPath: .status.phase
      name: PHASE
      type: string
    - jsonPath: .status.message
      name: MESSAGE
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A BundleRequest asks what a bundle holds, or for the bundle as one file. kubectl steading creates it in the tenant's namespace.
          The provider answers it once, and deletes it an hour later.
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
            description: BundleRequestSpec is what is asked for.
            properties:
              component:
                description: 'Component whose data is meant; devops is the runtime
                  with all services. Default: all, or with a path the runtime.'
                maxLength: 30
                type: string
              encryption:
                description: Encryption says who can open the file.
                properties:
                  lockedIdentity:
                    description: LockedIdentity is the private key of a recipient,
                      as an armored age file that a passphrase opens. It is kept with
                      the bundle.
                    maxLength: 2048
                    pattern: ^-----BEGIN AGE ENCRYPTED FILE-----
                    type: string
                  recipients:
                    description: Recipients are age public keys.
                    items:
                      maxLength: 2048
                      pattern: ^age1
                      type: string
                    maxItems: 8
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - recipients
                type: object
              from:
                description: From names the bundle.
                properties:
                  environment:
                    description: 'Environment that was exported. Default: the name
                      of the one that is restored.'
                    maxLength: 63
                    type: string
                    x-kubernetes-validations:
                    - message: write the name of an Environment
                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                  export:
                    description: 'Export that wrote the bundle. Its TenantExport need
                      not exist any more. Default: the newest good backup of the environment.'
                    maxLength: 100
                    type: string
                    x-kubernetes-validations:
                    - message: write the name of a TenantExport
                      rule: self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')
                  keySecretRef:
                    description: |-
                      KeySecretRef names a Secret of the tenant's namespace whose entry identity has the age private key of a bundle that the platform
                      cannot open. It may be deleted after the restore. Default: the platform's keys.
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
                  requester:
                    description: 'Requester is required of members, who get only the
                      bundles that are open to them. Default: none, as for an owner.'
                    properties:
                      groups:
                        description: 'Groups of that user. Default: none, and what
                          is shared with a group stays closed.'
                        items:
                          maxLength: 512
                          type: string
                        maxItems: 512
                        type: array
                        x-kubernetes-list-type: atomic
                      user:
                        description: User as kubectl auth whoami prints it. Any other
                          name is refused.
                        maxLength: 512
                        type: string
                    required:
                    - user
                    type: object
                  restoreExternalBuckets:
                    description: |-
                      RestoreExternalBuckets also replaces the objects of stores with the recipe s3 and an endpoint, within their prefixes. Default false:
                      those buckets stay as they are.
                    type: boolean
                  restorePersonalSecrets:
                    description: |-
                      RestorePersonalSecrets also creates deleted personal Secrets and ConfigMaps of other people than the environment's person. It has
                      no effect for a member. Default false: a clone that needs one is refused.
                    type: boolean
                  skipSafetyCopy:
                    description: SkipSafetyCopy replaces data without saving it first,
                      so the restore cannot be undone. It needs no room in the bucket.
                      Default false.
                    type: boolean
                  skipVersionCheck:
                    description: 'SkipVersionCheck restores data also under a chart
                      or image that is older than the one that wrote it. Default false:
                      that is refused.'
                    type: boolean
                  tenant:
                    description: 'Tenant that had it. An operator allows another tenant''s
                      bundles with steading.dev/adopt-from on this Tenant. Default:
                      this one.'
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: write the name of a Tenant
                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                type: object
              path:
                description: Path of one file or folder. In the runtime it is absolute,
                  or begins at the home. In a component it begins at the volume's
                  top.
                maxLength: 4096
                type: string
              recipient:
                description: Recipient is the age public key to which the answer is
                  encrypted.
                maxLength: 62
                type: string
              recursive:
                description: 'Recursive lists all that is below the path. Default
                  false: only what is in it.'
                type: boolean
              type:
                description: Type is List for the files at a path, or File for the
                  whole bundle.
                enum:
                - List
                - File
                type: string
              volume:
                description: 'Volume of that component that has the path. Default:
                  its only one.'
                maxLength: 253
                type: string
            required:
            - from
            - recipient
            - type
            type: object
            x-kubernetes-validations:
            - message: a request cannot be changed; create another
              rule: self == oldSelf
            - message: name the environment in from.environment
              rule: has(self.from.environment)
            - message: set encryption for type File, and only for that
              rule: has(self.encryption) == (self.type == 'File')
          status:
            description: BundleRequestStatus is how far the answer is.
            properties:
              answer:
                description: 'Answer is JSON, encrypted with age: the names of files,
                  or a URL.'
                format: byte
                type: string
              completedAt:
                description: CompletedAt is when the request was answered.
                format: date-time
                type: string
              message:
                description: Message says what happens now, or what went wrong.
                type: string
              phase:
                description: Phase is Pending, Running, Complete or Failed.
                enum:
                - Pending
                - Running
                - Verifying
                - Complete
                - Failed
                - Skipped
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
