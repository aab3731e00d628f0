# Registers an environment that runs outside the platform. It is counted but not deployed, and stays in the phase Registered.
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata:
  name: laptop
  namespace: tenant-acme
spec:
  type: local-agent
