# A pod that says all that a pool may say.
metadata:
  labels: {team: web}
  annotations: {example.com/cost: low}
spec:
  serviceAccountName: builder
  automountServiceAccountToken: true
  terminationGracePeriodSeconds: 30
  securityContext: {runAsUser: 1000, fsGroup: 1000}
  nodeSelector: {kubernetes.io/arch: amd64}
  tolerations: [{key: ci, operator: Exists}]
  priorityClassName: low
  initContainers:
  - {name: warm, image: "busybox:1", command: ["true"]}
  containers:
  - name: cache
    image: registry.example.com/cache:1
  - name: job
    image: node:22
    env: [{name: CI, value: "1"}]
    resources: {limits: {cpu: "2", memory: 4Gi}, requests: {cpu: 500m}}
    volumeMounts: [{name: work, mountPath: /work}]
  volumes:
  - {name: work, emptyDir: {}}
