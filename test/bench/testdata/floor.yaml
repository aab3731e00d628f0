# The least that Crossplane needs to turn a claim into three objects. floor.go has the function.
apiVersion: apiextensions.crossplane.io/v1
kind: CompositeResourceDefinition
metadata:
  name: xfloors.bench.example.com
spec:
  group: bench.example.com
  scope: LegacyCluster
  names: {kind: XFloor, plural: xfloors}
  claimNames: {kind: Floor, plural: floors}
  enforcedCompositionRef: {name: floor}
  versions:
  - name: v1
    served: true
    referenceable: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object}
---
apiVersion: apiextensions.crossplane.io/v1
kind: Composition
metadata:
  name: floor
spec:
  compositeTypeRef: {apiVersion: bench.example.com/v1, kind: XFloor}
  mode: Pipeline
  pipeline:
  - step: floor
    functionRef: {name: function-floor}
---
apiVersion: v1
kind: Namespace
metadata:
  name: floor
