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
        # kube-network-policies rewrites its rules whenever a pod on its node changes. The kernel then drops the queued packets, so DNS
        # lookups time out. No node is named "none", so with this name the rules are written only once. namespaces.sh queues the packets of
        # all pods.
        args: [--hostname-override=none, --nfqueue-id=98, --disable-nri, "--metrics-bind-address=127.0.0.1:9080"]
        resources:
          requests: {cpu: 10m, memory: 32Mi}
          limits: {memory: 128Mi}
        # The container sets packet filter rules in the node's network namespace, and evaluates the packets that those rules queue.
        securityContext: {runAsUser: 0, privileged: true}
