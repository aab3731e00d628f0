# Without the annotation, crossplane render runs the package in docker.
apiVersion: pkg.crossplane.io/v1
kind: Function
metadata:
  name: function-steading
  annotations:
    render.crossplane.io/runtime: Development
spec:
  package: ghcr.io/steading-dev/function-steading:v0.11.0
