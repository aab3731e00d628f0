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
          A BundleRequest requests a listing of the files in a backup bundle, or the whole bundle as one file. kubectl steading creates the request
          in the tenant's namespace. provider-backup responds once, and deletes the request an hour later.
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
                  Component names the component whose data is selected. The value devops selects the runtime and all services. Default: all components,
                  or the runtime if path is set.
                maxLength: 30
                type: string
              encryption:
                description: Encryption specifies the keys that can decrypt the file.
                properties:
                  lockedIdentity:
                    description: |-
                      LockedIdentity is the private key of one of the recipients, as an armored age file that is encrypted with a passphrase. It is stored
                      with the backup.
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
                description: From selects the backup bundle to read.
                properties:
                  environment:
                    description: 'Environment names the environment that was exported.
                      Default: the name of the environment that is being restored.'
                    maxLength: 63
                    type: string
                    x-kubernetes-validations:
                    - message: write the name of an Environment
                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                  export:
                    description: |-
                      Export names the TenantExport that created the backup. The TenantExport object does not have to exist anymore. Default: the newest
                      backup of the environment that is complete and has no defect. For a copy of another existing environment, see spec.backup.files of
                      that environment.
                    maxLength: 100
                    type: string
                    x-kubernetes-validations:
                    - message: write the name of a TenantExport
                      rule: self.matches('^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$')
                  keySecretRef:
                    description: |-
                      KeySecretRef names a Secret in the tenant's namespace that contains an age private key under the key "identity". It is needed for a
                      backup that the platform cannot decrypt. The Secret may be deleted after the restore. Default: the platform's keys.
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
                    description: |-
                      Requester identifies the user who requests the restore. Members of the tenant must set it, and can restore only the backups that they
                      have access to. Default: none, which is how an owner requests a restore.
                    properties:
                      groups:
                        description: 'Groups lists the requester''s groups. Default:
                          none, and the requester cannot access anything that is shared
                          through a group.'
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
                      RestoreExternalBuckets also restores external S3 buckets, which are the stores that have the recipe s3 and the option endpoint. The
                      objects under each store's prefix are replaced. Default false: external buckets are left unchanged.
                    type: boolean
                  restorePersonalSecrets:
                    description: |-
                      RestorePersonalSecrets also recreates deleted personal Secrets and ConfigMaps that belong to users other than the environment's
                      spec.person. It has no effect if a member requests the restore. Default false: a restore into a new environment that needs such an
                      object is rejected.
                    type: boolean
                  skipSafetyCopy:
                    description: |-
                      SkipSafetyCopy replaces the data without backing it up first, so the restore cannot be undone. The restore then needs no free space
                      in the bucket. Default false.
                    type: boolean
                  skipVersionCheck:
                    description: |-
                      SkipVersionCheck allows restoring data to a chart or image that is older than the one that wrote the data. Default false: such a
                      restore is rejected.
                    type: boolean
                  tenant:
                    description: |-
                      Tenant names the tenant that owned the exported environment. To allow restores from another tenant's backups, an operator sets the
                      annotation steading.dev/adopt-from on the restoring Tenant. Default: the restoring tenant.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: write the name of a Tenant
                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                type: object
              path:
                description: |-
                  Path selects one file or folder. In the runtime, it is absolute or relative to the home. In a component, it is relative to the
                  volume's root.
                maxLength: 4096
                type: string
              recipient:
                description: Recipient is the age public key to which status.answer
                  is encrypted.
                maxLength: 62
                type: string
              recursive:
                description: 'Recursive lists all files below spec.path. Default false:
                  only the direct entries of spec.path are listed.'
                type: boolean
              type:
                description: Type is List to list the files at spec.path, or File
                  to download the whole backup bundle as one file.
                enum:
                - List
                - File
                type: string
              volume:
                description: 'Volume names the volume of the selected component that
                  contains path. Default: the component''s only volume.'
                maxLength: 253
                type: string
            required:
            - from
            - recipient
            - type
            type: object
            x-kubernetes-validations:
            - message: a request cannot be changed; create another BundleRequest
              rule: self == oldSelf
            - message: from.environment is required
              rule: has(self.from.environment)
            - message: encryption is required for type File, and not allowed for other
                types
              rule: has(self.encryption) == (self.type == 'File')
          status:
            description: BundleRequestStatus is the progress and the result of a BundleRequest.
            properties:
              answer:
                description: Answer contains the file listing or the download URL,
                  as JSON that is encrypted with age to spec.recipient.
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
              reason:
                description: Reason is the cause of a failure, such as NoPath or AnotherPerson.
                  It is absent if the cause is not classified.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
