apiVersion: apiextensions.crossplane.io/v1
kind: Composition
metadata:
  name: app
spec:
  compositeTypeRef: {apiVersion: example.org/v1alpha1, kind: XApp}
  mode: Pipeline
  pipeline:
  - step: resources
    functionRef: {name: function-patch-and-transform}
    input:
      apiVersion: pt.fn.crossplane.io/v1beta1
      kind: Resources
      # All names are derived from the composite's name, which ends in random characters. With the App's own name, a member could take over
      # a colleague's environment.
      resources:
      - name: environment
        base:
          apiVersion: steading.dev/v1alpha1
          kind: Environment
          spec:
            type: runtime
            size: {memory: 1Gi, storage: 2Gi}
            runtime:
              envFrom: [{kind: Secret}]
        patches:
        - {fromFieldPath: metadata.name, toFieldPath: metadata.name}
        - {fromFieldPath: spec.claimRef.namespace, toFieldPath: metadata.namespace}
        - {fromFieldPath: spec.person, toFieldPath: spec.person}
        - {fromFieldPath: spec.image, toFieldPath: spec.runtime.image}
        - {fromFieldPath: spec.cpu, toFieldPath: spec.size.cpu}
        - fromFieldPath: metadata.name
          toFieldPath: spec.runtime.envFrom[0].name
          transforms: [{type: string, string: {type: Format, fmt: app.%s}}]
        - {type: ToCompositeFieldPath, fromFieldPath: metadata.name, toFieldPath: status.environment}
        - {type: ToCompositeFieldPath, fromFieldPath: status.message, toFieldPath: status.message}

      - name: account
        base:
          apiVersion: kubernetes.crossplane.io/v1alpha2
          kind: Object
          spec:
            providerConfigRef: {name: jobs}
            forProvider:
              manifest: {apiVersion: v1, kind: ServiceAccount, metadata: {namespace: jobs}}
        patches:
        - {fromFieldPath: metadata.name, toFieldPath: spec.forProvider.manifest.metadata.name}

      # The provider writes this resource's Secret into the tenant's namespace, where the environment finds it.
      - name: token
        base:
          apiVersion: kubernetes.crossplane.io/v1alpha2
          kind: Object
          spec:
            providerConfigRef: {name: jobs}
            forProvider:
              manifest: {apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token, metadata: {namespace: jobs}}
            connectionDetails:
            - {apiVersion: v1, kind: Secret, namespace: jobs, fieldPath: data.token, toConnectionSecretKey: JOBS_TOKEN}
        patches:
        - {fromFieldPath: metadata.name, toFieldPath: spec.forProvider.manifest.metadata.name}
        - {fromFieldPath: metadata.name, toFieldPath: "spec.forProvider.manifest.metadata.annotations[kubernetes.io/service-account.name]"}
        - {fromFieldPath: metadata.name, toFieldPath: "spec.connectionDetails[0].name"}
        - {fromFieldPath: spec.claimRef.namespace, toFieldPath: spec.writeConnectionSecretToRef.namespace}
        - fromFieldPath: metadata.name
          toFieldPath: spec.writeConnectionSecretToRef.name
          transforms: [{type: string, string: {type: Format, fmt: app.%s}}]
