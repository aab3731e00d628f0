apiVersion: v1
kind: ServiceAccount
metadata: {name: kube-network-policies, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: kube-network-policies}
rules:
- apiGroups: [""]
  resources: [namespaces, pods]
  verbs: [list, watch]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: kube-network-policies}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kube-network-policies}
subjects: [{kind: ServiceAccount, name: kube-network-policies, namespace: kube-system}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: kube-network-policies, namespace: kube-system, labels: {app: kube-network-policies}}
spec:
  selector: {matchLabels: {app: kube-network-policies}}
  template:
    metadata: {labels: {app: kube-network-policies}}
    spec:
      hostNetwork: true
      nodeSelector: {kubernetes.io/hostname: "${NODE}"} # Only this node has the rules of namespaces.sh.
      serviceAccountName: kube-network-policies
      priorityClassName: system-node-critical
      tolerations: [{operator: Exists}]
      containers:
      - name: kube-network-policies
        image: ${NETWORK_POLICIES}
        # It rewrites its rules whenever a pod of its node changes, and the kernel then drops the packets that wait for a verdict, so
        # DNS lookups time out. No node is called "none", so it writes its rules only once. namespaces.sh sends it the packets of all pods.
        args: [--hostname-override=none, --nfqueue-id=98, --disable-nri, "--metrics-bind-address=127.0.0.1:9080"]
        resources:
          requests: {cpu: 10m, memory: 32Mi}
          limits: {memory: 128Mi}
        # It sets packet filter rules of the node's network namespace, and judges the packets that they queue.
        securityContext: {runAsUser: 0, privileged: true}
