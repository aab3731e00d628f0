---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: accounts.runtime.steading.dev
spec:
  group: runtime.steading.dev
  names:
    kind: Account
    listKind: AccountList
    plural: accounts
    singular: account
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.user
      name: USER
      type: string
    - jsonPath: .spec.provider.issuer
      name: ISSUER
      type: string
    - jsonPath: .status.acceptedAt
      name: ACCEPTED
      type: date
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          An Account binds a user name to one individual: the holder of an invitation, or the first user who signed in with that name at the
          identity provider. It grants no role; Tenants grant roles. Deleting it revokes the user's sessions, tokens and open connections, and
          frees the name.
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
            description: AccountSpec specifies to whom a user name belongs. It cannot
              be changed.
            properties:
              invitation:
                description: Invitation is the invitation that kubectl steading invite
                  created.
                properties:
                  ci:
                    description: 'CI allows the code to be used any number of times
                      until it expires, but not in a browser. Default: the code can
                      be used once.'
                    type: boolean
                  digest:
                    description: Digest of the invitation code. The code itself is
                      not stored.
                    maxLength: 22
                    minLength: 22
                    type: string
                  expiresAt:
                    description: ExpiresAt is when the code expires. A user who has
                      accepted the invitation by then stays signed in.
                    format: date-time
                    type: string
                required:
                - digest
                - expiresAt
                type: object
              provider:
                description: Provider identifies the user at the identity provider.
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
              user:
                description: User is the user name that the API server sees. It has
                  the prefix "login:".
                maxLength: 253
                pattern: ^login:.+$
                type: string
            required:
            - user
            type: object
            x-kubernetes-validations:
            - message: 'spec cannot be changed: delete the Account to free its name'
              rule: self == oldSelf
            - message: set either provider or invitation
              rule: has(self.provider) != has(self.invitation)
          status:
            description: AccountStatus is written by the login service and by provider-runtime.
            properties:
              acceptedAt:
                description: AcceptedAt is when the invitation was used.
                format: date-time
                type: string
              consents:
                description: |-
                  Consents are the user's last choices on the consent page for each recently authorized coding agent, oldest first. They only fill in
                  that page, and grant nothing.
                items:
                  description: An AgentConsent holds the choices with which a user
                    has authorized a coding agent.
                  properties:
                    agent:
                      description: Agent is a digest that identifies the MCP client.
                      type: string
                    cpu:
                      description: CPU of each new environment.
                      type: string
                    hosts:
                      description: Hosts are the entries of the new environments'
                        allowlist.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    kept:
                      description: Kept lists the UIDs of the selected environments
                        that the agent created under earlier grants.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    lent:
                      description: Lent lists the names of the selected environments
                        that the agent did not create.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    maxEnvironments:
                      description: MaxEnvironments is how many environments the agent
                        may own.
                      format: int64
                      type: integer
                    memory:
                      description: Memory of each new environment.
                      type: string
                    session:
                      description: Session is the ID of the resulting grant.
                      type: string
                    storage:
                      description: Storage of each new environment.
                      type: string
                    tenant:
                      description: Tenant that the agent works in.
                      type: string
                  required:
                  - agent
                  - cpu
                  - maxEnvironments
                  - memory
                  - session
                  - storage
                  - tenant
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              ended:
                description: |-
                  Ended lists the IDs of the sessions and sign-in links that v0.5.0 issued and that are no longer valid. Only releases up to
                  v0.10.0 read it, for example after a rollback.
                items:
                  maxLength: 32
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
              epoch:
                description: Epoch is a random value that is replaced when all sessions
                  are revoked. It may be empty before the first such revocation.
                maxLength: 32
                type: string
              groups:
                description: |-
                  Groups are all groups for which the user has received a token. They determine the environments in which the user may have
                  open connections.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              serviceAccounts:
                description: |-
                  ServiceAccounts lists the ServiceAccounts in steading-accounts that may impersonate the user. Each belongs to one session and one
                  list of groups. A ServiceAccount is deleted with its session, or after a day without use.
                items:
                  description: An AccountUse is a ServiceAccount of an Account.
                  properties:
                    name:
                      description: Name of the ServiceAccount.
                      type: string
                    origin:
                      description: |-
                        Origin is the ID of the session, or of the Account's epoch, that the ServiceAccount's tokens depend on. It is empty if v0.5.0 created
                        the ServiceAccount.
                      type: string
                    usedAt:
                      description: UsedAt is when a token was last issued for the
                        ServiceAccount, accurate to the hour.
                      format: date-time
                      type: string
                  required:
                  - name
                  - usedAt
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              sessions:
                description: Sessions are the user's sessions and unused sign-in links.
                  A session that is not listed here is not valid.
                items:
                  description: An AccountSession is a signed-in terminal or browser,
                    a link that signs one in, or the grant of a coding agent.
                  properties:
                    agent:
                      description: Agent describes the grant of a session of type
                        Agent.
                      properties:
                        client:
                          description: Client is the name of the MCP client, as the
                            client or the user has specified it.
                          maxLength: 200
                          type: string
                        exchangedAt:
                          description: ExchangedAt is when exchanges last increased.
                          format: date-time
                          type: string
                        exchanges:
                          description: |-
                            Exchanges counts how often the client has exchanged its authorization code or a refresh token. Each of them is valid for only one
                            value, except that the previous refresh token stays valid for ten minutes.
                          format: int64
                          type: integer
                        lockedUntil:
                          description: LockedUntil is set while a replica of the login
                            service queries the identity provider. Other refreshes
                            of the grant wait meanwhile.
                          format: date-time
                          type: string
                        renewal:
                          description: |-
                            Renewal is the identity provider's last confirmation of the user, encrypted with the session key. It supersedes the confirmation in
                            the client's refresh token.
                          type: string
                        scope:
                          description: Scope is the tenant that the agent works in,
                            or TENANT/NAME if the grant is for a single environment.
                          maxLength: 127
                          type: string
                      required:
                      - client
                      - scope
                      type: object
                    createdAt:
                      description: CreatedAt is when the session was added to the
                        list.
                      format: date-time
                      type: string
                    environments:
                      description: Environments for which a member has requested a
                        token in this session, as TENANT-ENVIRONMENT.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    expiresAt:
                      description: 'ExpiresAt is when the session expires. Default:
                        it is valid until it is revoked.'
                      format: date-time
                      type: string
                    id:
                      description: ID identifies the session in the credentials that
                        are derived from it. It is not secret.
                      maxLength: 32
                      minLength: 1
                      type: string
                    migrated:
                      description: Migrated is true for a session that v0.5.0 issued.
                      type: boolean
                    parent:
                      description: |-
                        Parent is set for a sign-in link. It is the ID of the session that created the link. The link is valid only while that session is
                        valid.
                      maxLength: 32
                      type: string
                    revokedAt:
                      description: RevokedAt is when the session was revoked. provider-runtime
                        removes the entry after it has closed the session's connections.
                      format: date-time
                      type: string
                    type:
                      description: Type is Terminal, Browser, Link or Agent.
                      enum:
                      - Terminal
                      - Browser
                      - Link
                      - Agent
                      type: string
                  required:
                  - createdAt
                  - id
                  - type
                  type: object
                maxItems: 512
                type: array
                x-kubernetes-list-map-keys:
                - id
                x-kubernetes-list-type: map
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
