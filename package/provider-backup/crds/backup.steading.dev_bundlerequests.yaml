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
          A BundleRequest requests a listing of a bundle's files, or the whole bundle as one file. kubectl steading creates it in the tenant's
          namespace. The provider answers it once, and deletes it an hour later.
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
            description: BundleRequestSpec describes the request.
            properties:
              component:
                description: |-
                  Component whose data is selected; devops selects the runtime with all services. Default: all components, or the runtime if path is
                  set.
                maxLength: 30
                type: string
              encryption:
                description: Encryption specifies the keys that can decrypt the file.
                properties:
                  lockedIdentity:
                    description: |-
                      LockedIdentity is the private key of a recipient, as an armored age file that is encrypted with a passphrase. It is stored with the
                      bundle.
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
                      of the environment that is being restored.'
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
                      KeySecretRef names a Secret in the tenant's namespace whose key identity contains the age private key for a bundle that the platform
                      cannot decrypt. The Secret may be deleted after the restore. Default: the platform's keys.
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
                    description: 'Requester must be set by members, who can restore
                      only the bundles that they have access to. Default: none, as
                      for an owner.'
                    properties:
                      groups:
                        description: 'Groups of that user. Default: none, and anything
                          that is shared through a group is not accessible.'
                        items:
                          maxLength: 512
                          type: string
                        maxItems: 512
                        type: array
                        x-kubernetes-list-type: atomic
                      user:
                        description: User is the requester's name, as kubectl auth
                          whoami prints it. Any other name is rejected.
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
                      RestorePersonalSecrets also recreates deleted personal Secrets and ConfigMaps of users other than the environment's person. It has no
                      effect for a member. Default false: a clone that needs such an object is rejected.
                    type: boolean
                  skipSafetyCopy:
                    description: SkipSafetyCopy replaces data without saving it first,
                      so the restore cannot be undone. It needs no room in the bucket.
                      Default false.
                    type: boolean
                  skipVersionCheck:
                    description: |-
                      SkipVersionCheck allows restoring data to a chart or image that is older than the one that wrote the data. Default false: such a
                      restore is rejected.
                    type: boolean
                  tenant:
                    description: |-
                      Tenant that owned the exported environment. To allow another tenant's bundles, an operator sets steading.dev/adopt-from on this
                      Tenant. Default: this tenant.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: write the name of a Tenant
                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                type: object
              path:
                description: |-
                  Path of one file or folder. In the runtime, it is absolute or relative to the home. In a component, it is relative to the volume's
                  root.
                maxLength: 4096
                type: string
              recipient:
                description: Recipient is the age public key to which the answer is
                  encrypted.
                maxLength: 62
                type: string
              recursive:
                description: 'Recursive lists all files below the path. Default false:
                  only its direct entries are listed.'
                type: boolean
              type:
                description: Type is List for the files at a path, or File for the
                  whole bundle.
                enum:
                - List
                - File
                type: string
              volume:
                description: 'Volume of that component that contains the path. Default:
                  the component''s only volume.'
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
            description: BundleRequestStatus is the progress and the result of a BundleRequest.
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
                description: Message describes the current activity, or the failure.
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
