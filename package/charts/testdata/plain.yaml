---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  labels:
    app.kubernetes.io/component: devops
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
    app.kubernetes.io/part-of: steading
    helm.sh/chart: runtime-0.11.0
  name: acme-devops-home
  namespace: acme-dev
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 2Gi
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: devops
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
    app.kubernetes.io/part-of: steading
    helm.sh/chart: runtime-0.11.0
  name: acme-devops
  namespace: acme-dev
spec:
  ingress:
  - ports:
    - port: mcp
  - from:
    - podSelector: {}
    - namespaceSelector:
        matchLabels:
          network-policy/steading-metrics-scraper: "true"
    ports:
    - port: metrics
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: acme-devops
      app.kubernetes.io/name: runtime
  policyTypes:
  - Ingress
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: devops
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
    app.kubernetes.io/part-of: steading
    helm.sh/chart: runtime-0.11.0
  name: acme-devops
  namespace: acme-dev
rules:
- apiGroups:
  - ""
  resources:
  - configmaps
  - endpoints
  - events
  - limitranges
  - persistentvolumeclaims
  - pods
  - pods/status
  - replicationcontrollers
  - resourcequotas
  - serviceaccounts
  - services
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - pods/log
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - pods/exec
  - pods/portforward
  verbs:
  - create
  - get
- apiGroups:
  - apps
  resources:
  - daemonsets
  - deployments
  - deployments/scale
  - replicasets
  - statefulsets
  - statefulsets/scale
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - ingresses
  - networkpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - httproutes
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - discovery.k8s.io
  resources:
  - endpointslices
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - rbac.authorization.k8s.io
  resources:
  - rolebindings
  - roles
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - metrics.k8s.io
  resources:
  - pods
  verbs:
  - get
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: devops
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
    app.kubernetes.io/part-of: steading
    helm.sh/chart: runtime-0.11.0
  name: acme-devops
  namespace: acme-dev
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: acme-devops
subjects:
- kind: ServiceAccount
  name: acme-devops
  namespace: acme-dev
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: devops
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
    app.kubernetes.io/part-of: steading
    helm.sh/chart: runtime-0.11.0
  name: acme-mcp
  namespace: acme-dev
spec:
  ports:
  - name: mcp
    port: 80
    targetPort: mcp
  selector:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: devops
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
    app.kubernetes.io/part-of: steading
    helm.sh/chart: runtime-0.11.0
  name: acme-devops
  namespace: acme-dev
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    steading.dev/full-start: 'the default runtime mounts the home''s whole volume:
      name an image in spec.runtime.image'
    steading.dev/template: 6debc793fd8da8c5086625a9
  labels:
    app.kubernetes.io/component: devops
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
    app.kubernetes.io/part-of: steading
    app.kubernetes.io/version: 1.4.2
    helm.sh/chart: runtime-0.11.0
  name: acme-devops
  namespace: acme-dev
spec:
  progressDeadlineSeconds: 1800
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: acme-devops
      app.kubernetes.io/name: runtime
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: devops
        steading.dev/preparation: bc42c3c24f69fa83e7247e2b
      labels:
        app.kubernetes.io/instance: acme-devops
        app.kubernetes.io/name: runtime
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/instance: acme-devops
                app.kubernetes.io/name: runtime
            topologyKey: kubernetes.io/os
      automountServiceAccountToken: true
      containers:
      - env:
        - name: STEADING_TENANT
          value: acme
        - name: STEADING_ENVIRONMENT
          value: dev
        - name: STEADING_NAMESPACE
          value: acme-dev
        - name: STEADING_VERSION
          value: 1.4.2
        - name: STEADING_MCP_PORT
          value: "17000"
        - name: STEADING_METRICS_PORT
          value: "9100"
        - name: HOME
          value: /home/steading
        envFrom:
        - configMapRef:
            name: acme-devops-addresses
            optional: true
        image: ghcr.io/acme/acme-devops:1.4.2
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /healthz
            port: metrics
          periodSeconds: 20
        name: devops
        ports:
        - containerPort: 17000
          name: mcp
        - containerPort: 9100
          name: metrics
        readinessProbe:
          httpGet:
            path: /readyz
            port: metrics
          periodSeconds: 5
        resources:
          limits:
            cpu: "4"
            memory: 16Gi
          requests:
            cpu: 250m
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          runAsGroup: 65532
          runAsNonRoot: true
          runAsUser: 65532
          seccompProfile:
            type: RuntimeDefault
        startupProbe:
          failureThreshold: 60
          httpGet:
            path: /healthz
            port: metrics
          periodSeconds: 2
        volumeMounts:
        - mountPath: /home/steading
          name: home
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
      serviceAccountName: acme-devops
      terminationGracePeriodSeconds: 30
      volumes:
      - name: home
        persistentVolumeClaim:
          claimName: acme-devops-home
