---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: signins.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    kind: SignIn
    listKind: SignInList
    plural: signins
    singular: signin
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.user
      name: USER
      type: string
    - jsonPath: .status.refusal
      name: REFUSAL
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A SignIn is the login service's assertion of a user's identity, in steading-system. If a Tenant lists that user, the provider responds
          with a token that may impersonate the user. The provider deletes the SignIn after a minute.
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
            description: SignInSpec specifies who has signed in, and how. It cannot
              be changed.
            properties:
              groups:
                description: Groups of the user, each with the prefix "login:". Groups
                  that no Tenant lists are ignored.
                items:
                  maxLength: 253
                  pattern: ^login:.+$
                  type: string
                maxItems: 512
                type: array
                x-kubernetes-list-type: atomic
              invitation:
                description: Invitation is the invitation digest in the user's Account.
                maxLength: 22
                type: string
              provider:
                description: Provider identifies the user at the identity provider.
                  The first SignIn binds the user name to this identity.
                properties:
                  issuer:
                    description: Issuer is the provider's URL.
                    maxLength: 512
                    type: string
                  subject:
                    description: Subject is the value of the OIDC claim sub.
                    maxLength: 512
                    minLength: 1
                    type: string
                required:
                - issuer
                - subject
                type: object
              recipient:
                description: Recipient is the age public key to which the token is
                  encrypted.
                maxLength: 62
                type: string
              session:
                description: |-
                  Session is the ID of a session in the Account's status. The token is revoked with that session. Default: the token is revoked with
                  the Account.
                maxLength: 32
                type: string
              user:
                description: User is the user name that the API server sees. It has
                  the prefix "login:".
                maxLength: 253
                pattern: ^login:.+$
                type: string
            required:
            - recipient
            - user
            type: object
            x-kubernetes-validations:
            - message: 'spec cannot be changed: create another SignIn'
              rule: self == oldSelf
            - message: set either provider or invitation
              rule: has(self.provider) != has(self.invitation)
            - message: '''groups'' can be set only together with ''provider'''
              rule: has(self.provider) || !has(self.groups)
          status:
            description: 'SignInStatus holds the provider''s response: a token, a
              refusal or a failure.'
            properties:
              expiresAt:
                description: ExpiresAt is when the token expires.
                format: date-time
                type: string
              failure:
                description: Failure explains to the operator why a token could not
                  be created.
                type: string
              groups:
                description: Groups that the token may impersonate.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              refusal:
                description: Refusal explains to the user why no token was issued,
                  and what to do.
                type: string
              token:
                description: Token is a bearer token, encrypted with age. It may impersonate
                  the user and the groups, and do nothing else.
                format: byte
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
