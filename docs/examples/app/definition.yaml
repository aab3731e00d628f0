# Defines a custom kind of claim. An App is an environment with an account on the company's cluster for batch jobs.
apiVersion: apiextensions.crossplane.io/v1
kind: CompositeResourceDefinition
metadata:
  name: xapps.example.org
spec:
  group: example.org
  names: {kind: XApp, plural: xapps}
  claimNames: {kind: App, plural: apps}
  enforcedCompositionRef: {name: app}
  # A deleted App remains until its environment is deleted, which may have to wait for a final backup.
  defaultCompositeDeletePolicy: Foreground
  versions:
  - name: v1alpha1
    served: true
    referenceable: true
    additionalPrinterColumns:
    - {name: Environment, type: string, jsonPath: .status.environment}
    - {name: Message, type: string, jsonPath: .status.message}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [image]
            properties:
              image: {type: string}
              cpu: {type: string, default: "1"}
              person: {type: string, description: The member whose environment it is.}
          status:
            type: object
            properties:
              environment: {type: string}
              message: {type: string}
