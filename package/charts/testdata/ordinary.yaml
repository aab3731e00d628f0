---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    steading.dev/image-facts: '{"image":"node:22"}'
  labels:
    app.kubernetes.io/component: devops
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
    app.kubernetes.io/part-of: steading
    app.kubernetes.io/version: 1.4.2
    helm.sh/chart: runtime-0.5.0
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
        steading.dev/variables: "1"
      labels:
        app.kubernetes.io/instance: acme-devops
        app.kubernetes.io/name: runtime
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - start
        command:
        - /.steading/bin/agent
        - init
        - "60"
        - npm
        env:
        - name: STEADING_TENANT
          value: acme
        - name: STEADING_ENVIRONMENT
          value: dev
        - name: STEADING_NAMESPACE
          value: acme-dev
        - name: STEADING_VERSION
          value: 1.4.2
        - name: STEADING_READY_PORT
          value: "80"
        - name: STEADING_REPOSITORY
          value: /home/node/shop
        - name: LOG_LEVEL
          value: debug
        envFrom:
        - secretRef:
            name: acme-devops-variables
        image: ghcr.io/acme/acme-devops:1.4.2
        lifecycle:
          preStop:
            exec:
              command:
              - /.steading/bin/agent
              - stop
              - "60"
        name: devops
        readinessProbe:
          httpGet:
            path: /healthz
            port: 80
          periodSeconds: 10
          timeoutSeconds: 10
        resources:
          limits:
            cpu: "4"
            memory: 16384Mi
          requests:
            cpu: 250m
            memory: 1Gi
        securityContext:
          seccompProfile:
            type: RuntimeDefault
        startupProbe:
          failureThreshold: 1000000000
          httpGet:
            path: /healthz
            port: 80
          periodSeconds: 1
          timeoutSeconds: 10
        stdin: true
        tty: true
        volumeMounts:
        - mountPath: /home/node
          name: home
          subPath: image
        - mountPath: /data
          name: home
          subPath: .steading/volumes/data
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
        - mountPath: /dev/shm
          name: shm
        - mountPath: /.steading/git
          name: git
          readOnly: true
        workingDir: /home/node/shop
      enableServiceLinks: false
      initContainers:
      - args:
        - install
        - /.steading/bin/agent
        image: ghcr.io/steading-dev/agent:0.5.0
        name: agent
        resources:
          limits:
            cpu: "4"
            memory: 16384Mi
          requests:
            cpu: 250m
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - mountPath: /.steading/bin
          name: agent
      - command:
        - /.steading/bin/agent
        - prepare
        - "2.147483648e+09"
        - /home/node
        - /home/node/shop
        - /data
        - /home/node
        image: ghcr.io/acme/acme-devops:1.4.2
        name: prepare
        resources:
          limits:
            cpu: "4"
            memory: 16384Mi
          requests:
            cpu: 250m
            memory: 1Gi
        securityContext:
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - mountPath: /.steading/volume
          name: home
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
      - command:
        - /.steading/bin/agent
        - clone
        - https://git.example.com/acme/shop.git
        - ""
        - /home/node/shop
        env:
        - name: STEADING_TENANT
          value: acme
        - name: STEADING_ENVIRONMENT
          value: dev
        - name: STEADING_NAMESPACE
          value: acme-dev
        - name: STEADING_VERSION
          value: 1.4.2
        - name: STEADING_READY_PORT
          value: "80"
        - name: STEADING_REPOSITORY
          value: /home/node/shop
        - name: LOG_LEVEL
          value: debug
        envFrom:
        - secretRef:
            name: acme-devops-variables
        image: ghcr.io/acme/acme-devops:1.4.2
        name: clone
        resources:
          limits:
            cpu: "4"
            memory: 16384Mi
          requests:
            cpu: 250m
            memory: 1Gi
        securityContext:
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - mountPath: /home/node
          name: home
          subPath: image
        - mountPath: /data
          name: home
          subPath: .steading/volumes/data
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
        - mountPath: /dev/shm
          name: shm
        - mountPath: /.steading/git
          name: git
          readOnly: true
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
      serviceAccountName: acme-devops
      terminationGracePeriodSeconds: 60
      volumes:
      - name: home
        persistentVolumeClaim:
          claimName: acme-devops-home
      - emptyDir:
          sizeLimit: 64Mi
        name: agent
      - emptyDir:
          medium: Memory
          sizeLimit: 1Gi
        name: shm
      - name: git
        secret:
          secretName: acme-devops-git
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  labels:
    app.kubernetes.io/component: devops
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
    app.kubernetes.io/part-of: steading
    app.kubernetes.io/version: 1.4.2
    helm.sh/chart: runtime-0.5.0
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
    app.kubernetes.io/version: 1.4.2
    helm.sh/chart: runtime-0.5.0
  name: acme-devops
  namespace: acme-dev
spec:
  ingress:
  - ports:
    - port: 80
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
    app.kubernetes.io/version: 1.4.2
    helm.sh/chart: runtime-0.5.0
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
    app.kubernetes.io/version: 1.4.2
    helm.sh/chart: runtime-0.5.0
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
data:
  password: Yg==
  url: aHR0cHM6Ly9naXQuZXhhbXBsZS5jb20vYWNtZS9zaG9wLmdpdA==
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: devops
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
    app.kubernetes.io/part-of: steading
    app.kubernetes.io/version: 1.4.2
    helm.sh/chart: runtime-0.5.0
  name: acme-devops-git
  namespace: acme-dev
---
apiVersion: v1
data:
  KEY: YQ==
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: devops
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
    app.kubernetes.io/part-of: steading
    app.kubernetes.io/version: 1.4.2
    helm.sh/chart: runtime-0.5.0
  name: acme-devops-variables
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
    app.kubernetes.io/version: 1.4.2
    helm.sh/chart: runtime-0.5.0
  name: acme-web
  namespace: acme-dev
spec:
  ports:
  - name: route
    port: 80
    targetPort: 80
  selector:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: devops
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
    app.kubernetes.io/part-of: steading
    app.kubernetes.io/version: 1.4.2
    helm.sh/chart: runtime-0.5.0
  name: acme-debug
  namespace: acme-dev
spec:
  ports:
  - name: route
    port: 80
    targetPort: 9229
  - name: own
    port: 9229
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
    app.kubernetes.io/version: 1.4.2
    helm.sh/chart: runtime-0.5.0
  name: acme-devops
  namespace: acme-dev
