---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.20.0
  name: finalexports.backup.steading.dev
spec:
  group: backup.steading.dev
  names:
    categories:
    - crossplane
    - managed
    - steading
    - backup
    kind: FinalExport
    listKind: FinalExportList
    plural: finalexports
    singular: finalexport
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: READY
      type: string
    - jsonPath: .status.conditions[?(@.type=='Synced')].status
      name: SYNCED
      type: string
    - jsonPath: .status.atProvider.export
      name: EXPORT
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          A FinalExport backs up an environment before its data is deleted. The removal of a component and the expiry of an environment wait until
          the FinalExport is ready. When the Environment is deleted, the FinalExport creates a last backup, and the environment's data is kept
          until the FinalExport no longer exists.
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
            description: FinalExportSpec is the desired state of the FinalExport.
            properties:
              forProvider:
                description: ForProvider is the desired state.
                properties:
                  claim:
                    description: Claim references the Environment that the FinalExport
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
                  components:
                    description: Components lists the components that were removed
                      from the Environment.
                    items:
                      description: A Component is a Helm chart that is deployed alongside
                        the runtime.
                      properties:
                        chart:
                          description: |-
                            Chart is the chart's name, without repository and version. The repositories that the operator allows are searched in order, and the
                            first one that contains the requested version is used. Changing the name replaces the deployed chart.
                          maxLength: 255
                          minLength: 1
                          pattern: ^[a-z0-9]+(([._]|__|-+)[a-z0-9]+)*(/[a-z0-9]+(([._]|__|-+)[a-z0-9]+)*)*$
                          type: string
                        hooks:
                          description: 'Hooks are commands that run in one of the
                            component''s containers before and after backups, and
                            after restores. Default: none.'
                          properties:
                            afterBackup:
                              description: |-
                                AfterBackup runs after the pause, even if the backup or another hook failed. It also runs after a restore or clone, because the
                                restored data may be in maintenance mode. It must be safe to repeat, and to run without beforeBackup. Default: none.
                              items:
                                maxLength: 4096
                                type: string
                              maxItems: 32
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            afterRestore:
                              description: |-
                                AfterRestore runs once after a restore or clone, before the URLs become available. Variables such as STEADING_OLD_URL and
                                STEADING_NEW_URL describe the source and the target environment. If the command fails, the restore fails, and a cloned environment
                                does not start. Default: none.
                              items:
                                maxLength: 4096
                                type: string
                              maxItems: 32
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            beforeBackup:
                              description: 'BeforeBackup runs before a backup pauses
                                the environment, such as a command that turns a maintenance
                                mode on. Default: none.'
                              items:
                                maxLength: 4096
                                type: string
                              maxItems: 32
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            container:
                              description: 'Container names the container of the workload''s
                                pod in which the hooks run. Default: the first container.'
                              maxLength: 253
                              type: string
                            needs:
                              description: |-
                                Needs names additional components and services that must be running when the hooks run after a restore. The database servers of
                                stores and the services in dependsOn always run, and need not be listed. A name that the Environment does not define is rejected.
                                Default: none.
                              items:
                                maxLength: 63
                                type: string
                              maxItems: 16
                              type: array
                              x-kubernetes-list-type: atomic
                            timeoutSeconds:
                              description: TimeoutSeconds is how long each command
                                may take. After a timeout, it is killed, and the hook
                                fails. Default 300.
                              format: int32
                              maximum: 21600
                              minimum: 1
                              type: integer
                            workload:
                              description: |-
                                Workload names the Deployment or StatefulSet in which the hooks run. The placeholder {release} is replaced with the name of the Helm
                                release. Default: the component's only workload.
                              maxLength: 253
                              type: string
                          type: object
                          x-kubernetes-validations:
                          - message: beforeBackup needs an afterBackup that undoes
                              it; write ["true"] if there is nothing to undo
                            rule: '!has(self.beforeBackup) || has(self.afterBackup)'
                        keepVolumes:
                          description: |-
                            KeepVolumes retains the Secrets of a component without volumes when it is removed from the list. A component's volumes are always
                            retained, with its Secrets, and are listed in status.keptVolumes. Default false.
                          type: boolean
                        name:
                          description: |-
                            Name of the component. Its Helm release is called <tenant>-<name>. After a change of the name, the old release is
                            uninstalled and a new one installed.
                          maxLength: 30
                          minLength: 1
                          pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                          type: string
                          x-kubernetes-validations:
                          - message: the names devops, mcp and edge and the prefix
                              devops- are reserved for the runtime's own objects;
                              choose another name
                            rule: '!(self in [''devops'', ''mcp'', ''edge'']) && !self.startsWith(''devops-'')'
                        stores:
                          description: |-
                            Stores specify how to back up the component's databases. Default: the stores that its chart declares; other volumes are copied as
                            they are. A change applies from the next export.
                          items:
                            description: 'A Store specifies how to back up a component''s
                              data: with a recipe, or with a pair of commands in the
                              component''s image.'
                            properties:
                              check:
                                description: 'Check is a command that fails unless
                                  the restored store works. Default: none.'
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 32
                                type: array
                                x-kubernetes-list-type: atomic
                              container:
                                description: 'Container names the container whose
                                  image, variables and user the commands run with.
                                  Default: the first container of the pod.'
                                maxLength: 253
                                type: string
                              down:
                                description: 'Down runs the commands on the workload''s
                                  volumes while the workload is scaled to zero. Default
                                  false: the workload keeps running.'
                                type: boolean
                              dump:
                                description: Dump is a command that writes the data
                                  to its standard output.
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 32
                                type: array
                                x-kubernetes-list-type: atomic
                              name:
                                description: Name of the store within the component.
                                maxLength: 253
                                minLength: 1
                                type: string
                              options:
                                additionalProperties:
                                  type: string
                                description: 'Options of the recipe. Default: none.'
                                maxProperties: 16
                                type: object
                              recipe:
                                description: 'Recipe names a built-in backup method,
                                  such as postgres or mariadb. Default: none, and
                                  the fields dump and restore are required.'
                                maxLength: 253
                                type: string
                              restore:
                                description: Restore is a command that replaces the
                                  data with its standard input.
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 32
                                type: array
                                x-kubernetes-list-type: atomic
                              service:
                                description: |-
                                  Service names the Kubernetes Service through which the commands reach the workload. Default: a Service that selects the workload's
                                  pods.
                                maxLength: 253
                                type: string
                              volumes:
                                description: |-
                                  Volumes names the pod's volumes whose data this store covers, so that they are not copied separately. Default: all of the pod's
                                  volumes.
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 32
                                type: array
                                x-kubernetes-list-type: atomic
                              workload:
                                description: |-
                                  Workload names the Deployment or StatefulSet that holds the data. The placeholder {release} is replaced with the name of the Helm
                                  release. Default: the component's only workload.
                                maxLength: 253
                                type: string
                            required:
                            - name
                            type: object
                          maxItems: 8
                          type: array
                          x-kubernetes-list-type: atomic
                        update:
                          description: |-
                            Update automatically updates the component to newer versions of its chart, and rolls back a version that fails. Updates do not modify
                            the spec; status.updates shows the version that is running. Removing the field, or naming another version, deploys the version in the
                            spec, even if that version is older. Default: no updates.
                          properties:
                            range:
                              description: |-
                                Range of the versions that may be installed, such as 1.4.x, ^1.4 or ">=1.4 <3". An image's tag keeps its format: 16.2-alpine is
                                updated to 16.3-alpine. For spec.runtime.image or a service, a new image under the same tag is also an update. Default: only new
                                images under the same tag.
                              maxLength: 128
                              type: string
                              x-kubernetes-validations:
                              - message: write a range such as 1.4.x, ^1.4 or '>=1.4
                                  <3'; to follow a tag such as latest, omit the field
                                  'range'
                                rule: self.matches('^[-<>=!~^ ]*v?[0-9xX*][-0-9A-Za-z.+*<>=!~^|,
                                  ]*$')
                            when:
                              description: |-
                                When is Immediately, InWindow or OnRequest. With OnRequest, an update is only shown in status.updates until kubectl steading update
                                or a new value of the annotation steading.dev/update requests it. Default OnRequest.
                              enum:
                              - Immediately
                              - InWindow
                              - OnRequest
                              type: string
                            window:
                              description: |-
                                Window is the recurring time window in which an update may begin. A stopped environment is not started for an update. Default:
                                spec.environments.updateWindow of the Tenant.
                              properties:
                                durationSeconds:
                                  description: DurationSeconds of the window, from
                                    a minute to a week.
                                  format: int32
                                  maximum: 604800
                                  minimum: 60
                                  type: integer
                                start:
                                  description: 'Start of the window, as a cron expression:
                                    "0 8 * * 1-5", "0 8 * * SAT-SUN" or "@daily".
                                    Sunday is 0 or 7.'
                                  maxLength: 128
                                  type: string
                                  x-kubernetes-validations:
                                  - message: write a cron expression, such as '0 8
                                      * * 1-5' for 8:00 from Monday to Friday
                                    rule: size(self) >= 9 || self.startsWith('@')
                                timeZone:
                                  description: TimeZone of start, by its name in the
                                    IANA database. Default UTC.
                                  maxLength: 64
                                  type: string
                              required:
                              - durationSeconds
                              - start
                              type: object
                          type: object
                          x-kubernetes-validations:
                          - message: updating a component requires a version range;
                              set update.range, such as 1.4.x
                            rule: has(self.range)
                          - message: 'the field ''window'' requires ''when: InWindow'';
                              set both, or remove the window'
                            rule: '!has(self.window) || (has(self.when) && self.when
                              == ''InWindow'')'
                        values:
                          description: |-
                            Values are Helm values for the chart, at most 32 KiB. They override those of valuesFrom. They are not secret: put secrets into a
                            Secret that valuesFrom names, or write $(STEADING_SECRET_<NAME>) for a generated secret. Default: the chart's own values. A change
                            has to be admitted again, and redeploys the component.
                          nullable: true
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        valuesFrom:
                          description: |-
                            ValuesFrom are Secrets or ConfigMaps in the tenant's namespace that contain values for the chart. Later entries override earlier
                            ones, and the field values overrides them all. Their total size is limited to 1 MiB. Default: none. When one of these objects
                            changes, the component is redeployed. Admission does not read them, so if they increase the chart's resource needs, leave room for
                            that in spec.size.
                          items:
                            description: ValuesFrom names a key that holds chart values
                              as YAML.
                            properties:
                              key:
                                default: values.yaml
                                description: Key in the object, which holds a YAML
                                  mapping. Default values.yaml.
                                maxLength: 253
                                type: string
                              kind:
                                description: Kind is Secret or ConfigMap.
                                enum:
                                - Secret
                                - ConfigMap
                                type: string
                              name:
                                description: Name of the object in the tenant's namespace.
                                maxLength: 253
                                minLength: 1
                                pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                                type: string
                            required:
                            - kind
                            - name
                            type: object
                          maxItems: 8
                          type: array
                        version:
                          description: Version is the exact version of the chart.
                            It is pinned by digest when it is admitted. A new version
                            that fails is rolled back.
                          maxLength: 128
                          minLength: 1
                          pattern: ^[A-Za-z0-9_][A-Za-z0-9._+-]*$
                          type: string
                      required:
                      - chart
                      - name
                      - version
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  expired:
                    description: Expired is true if the whole environment is about
                      to be deleted.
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
                  keepFor:
                    description: KeepFor is how long the backup is retained.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: write one number up to 9999 followed by the unit s,
                        m, h or d, such as 90m or 14d; for no limit, leave the field
                        out
                      rule: self.matches('^[1-9][0-9]{0,3}[smhd]$')
                required:
                - claim
                - identity
                - keepFor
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
            description: FinalExportStatus is the observed state of the FinalExport.
            properties:
              atProvider:
                description: AtProvider is the observed state.
                properties:
                  export:
                    description: Export is the TenantExport that contains the data.
                      Absent until the export is complete, and if there was nothing
                      to export.
                    type: string
                  waitingSince:
                    description: WaitingSince is when the first export for this deletion
                      was requested. Absent if no deletion is waiting.
                    format: date-time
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
