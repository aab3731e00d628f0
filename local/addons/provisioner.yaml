apiVersion: v1
kind: ServiceAccount
metadata: {name: provisioner, namespace: kube-system}
---
# The permissions that the provisioner's library requires.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "steading-local:provisioner"}
rules:
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [create, delete, get, list, patch, update, watch]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get, list, update, watch]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch, update]
- apiGroups: [storage.k8s.io]
  resources: [storageclasses]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "steading-local:provisioner"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "steading-local:provisioner"}
subjects: [{kind: ServiceAccount, name: provisioner, namespace: kube-system}]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: folder
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: steading.dev/folder
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Delete
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: provisioner, namespace: kube-system, labels: {app: provisioner}}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: provisioner}}
  template:
    metadata: {labels: {app: provisioner}}
    spec:
      serviceAccountName: provisioner
      priorityClassName: system-cluster-critical
      containers:
      - name: provisioner
        image: ${PROVISIONER}
        args: ["--folder=${INSIDE}/volumes"]
        resources:
          requests: {cpu: 10m, memory: 32Mi}
          limits: {memory: 128Mi}
        # The provisioner creates directories on the node, and removes the files that pods have left in them.
        securityContext: {runAsUser: 0, readOnlyRootFilesystem: true}
        volumeMounts: [{name: volumes, mountPath: "${INSIDE}/volumes"}]
      volumes: [{name: volumes, hostPath: {path: "${INSIDE}/volumes", type: Directory}}]
