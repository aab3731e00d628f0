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
  ingress: null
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
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/part-of: steading
    steading.dev/kept: "true"
    steading.dev/volume: data
  name: acme-devops-volume-data
  namespace: acme-dev
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 2Gi
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/part-of: steading
    steading.dev/kept: "true"
    steading.dev/volume: uploads
  name: acme-devops-volume-uploads
  namespace: acme-dev
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: db
  name: db
  namespace: acme-dev
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    steading.dev/service: db
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: db
  name: devops-healthy-db
  namespace: acme-dev
spec:
  clusterIP: None
  ports:
  - name: p0
    port: 1
    targetPort: 1
  - name: p1
    port: 2
    targetPort: 2
  - name: p2
    port: 3
    targetPort: 3
  - name: p3
    port: 4
    targetPort: 4
  - name: p4
    port: 5
    targetPort: 5
  - name: p5
    port: 6
    targetPort: 6
  - name: p6
    port: 7
    targetPort: 7
  - name: p7
    port: 8
    targetPort: 8
  - name: p8
    port: 9
    targetPort: 9
  - name: p9
    port: 10
    targetPort: 10
  - name: p10
    port: 11
    targetPort: 11
  - name: p11
    port: 12
    targetPort: 12
  - name: p12
    port: 13
    targetPort: 13
  - name: p13
    port: 14
    targetPort: 14
  - name: p14
    port: 15
    targetPort: 15
  - name: p15
    port: 16
    targetPort: 16
  - name: p16
    port: 17
    targetPort: 17
  - name: p17
    port: 18
    targetPort: 18
  - name: p18
    port: 19
    targetPort: 19
  - name: p19
    port: 20
    targetPort: 20
  - name: p20
    port: 21
    targetPort: 21
  - name: p21
    port: 22
    targetPort: 22
  - name: p22
    port: 23
    targetPort: 23
  - name: p23
    port: 24
    targetPort: 24
  selector:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    steading.dev/revision: 0e10daafce97cc28808db3cd
    steading.dev/service: db
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: migrate
  name: migrate
  namespace: acme-dev
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    steading.dev/service: migrate
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: migrate
  name: devops-healthy-migrate
  namespace: acme-dev
spec:
  clusterIP: None
  ports:
  - name: p0
    port: 1
    targetPort: 1
  - name: p1
    port: 2
    targetPort: 2
  - name: p2
    port: 3
    targetPort: 3
  - name: p3
    port: 4
    targetPort: 4
  - name: p4
    port: 5
    targetPort: 5
  - name: p5
    port: 6
    targetPort: 6
  - name: p6
    port: 7
    targetPort: 7
  - name: p7
    port: 8
    targetPort: 8
  - name: p8
    port: 9
    targetPort: 9
  - name: p9
    port: 10
    targetPort: 10
  - name: p10
    port: 11
    targetPort: 11
  - name: p11
    port: 12
    targetPort: 12
  - name: p12
    port: 13
    targetPort: 13
  - name: p13
    port: 14
    targetPort: 14
  - name: p14
    port: 15
    targetPort: 15
  - name: p15
    port: 16
    targetPort: 16
  - name: p16
    port: 17
    targetPort: 17
  - name: p17
    port: 18
    targetPort: 18
  - name: p18
    port: 19
    targetPort: 19
  - name: p19
    port: 20
    targetPort: 20
  - name: p20
    port: 21
    targetPort: 21
  - name: p21
    port: 22
    targetPort: 22
  - name: p22
    port: 23
    targetPort: 23
  - name: p23
    port: 24
    targetPort: 24
  selector:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    steading.dev/revision: 4043e6c84f40d2f41b19294b
    steading.dev/service: migrate
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: worker
  name: worker
  namespace: acme-dev
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    steading.dev/service: worker
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: worker
  name: devops-healthy-worker
  namespace: acme-dev
spec:
  clusterIP: None
  ports:
  - name: p0
    port: 1
    targetPort: 1
  - name: p1
    port: 2
    targetPort: 2
  - name: p2
    port: 3
    targetPort: 3
  - name: p3
    port: 4
    targetPort: 4
  - name: p4
    port: 5
    targetPort: 5
  - name: p5
    port: 6
    targetPort: 6
  - name: p6
    port: 7
    targetPort: 7
  - name: p7
    port: 8
    targetPort: 8
  - name: p8
    port: 9
    targetPort: 9
  - name: p9
    port: 10
    targetPort: 10
  - name: p10
    port: 11
    targetPort: 11
  - name: p11
    port: 12
    targetPort: 12
  - name: p12
    port: 13
    targetPort: 13
  - name: p13
    port: 14
    targetPort: 14
  - name: p14
    port: 15
    targetPort: 15
  - name: p15
    port: 16
    targetPort: 16
  - name: p16
    port: 17
    targetPort: 17
  - name: p17
    port: 18
    targetPort: 18
  - name: p18
    port: 19
    targetPort: 19
  - name: p19
    port: 20
    targetPort: 20
  - name: p20
    port: 21
    targetPort: 21
  - name: p21
    port: 22
    targetPort: 22
  - name: p22
    port: 23
    targetPort: 23
  - name: p23
    port: 24
    targetPort: 24
  selector:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    steading.dev/revision: 7871ad75d1bd24d77bb3dd6e
    steading.dev/service: worker
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: web
  name: web
  namespace: acme-dev
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    steading.dev/service: web
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: web
  name: acme-web
  namespace: acme-dev
spec:
  ports:
  - name: tcp-80
    port: 80
    targetPort: 80
  selector:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    steading.dev/service: web
---
apiVersion: v1
data:
  env.POSTGRES_PASSWORD: c2VjcmV0
kind: Secret
metadata:
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: db
  name: acme-devops-settings-db
  namespace: acme-dev
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    steading.dev/image-facts: '{"image":"postgres:17","volumes":["/var/lib/postgresql/data"],"cmd":["postgres"]}'
    steading.dev/needs: ""
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: db
  name: acme-devops-service-db
  namespace: acme-dev
spec:
  minReadySeconds: 0
  progressDeadlineSeconds: 1800
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: acme-devops
      app.kubernetes.io/name: service
      steading.dev/service: db
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: service
        steading.dev/memory: 1Gi
      labels:
        app.kubernetes.io/instance: acme-devops
        app.kubernetes.io/name: service
        steading.dev/revision: 0e10daafce97cc28808db3cd
        steading.dev/service: db
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/instance: acme-devops
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - env:
        - name: STEADING_TENANT
          value: acme
        - name: STEADING_ENVIRONMENT
          value: dev
        - name: STEADING_SERVICE
          value: db
        - name: STEADING_EXPAND
          value: POSTGRES_PASSWORD
        - name: POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: env.POSTGRES_PASSWORD
              name: acme-devops-settings-db
        image: postgres:17
        lifecycle:
          preStop:
            exec:
              command:
              - /.steading/bin/agent
              - stop
              - "10"
        name: service
        readinessProbe:
          exec:
            command:
            - /.steading/bin/agent
            - check
            - --
            - pg_isready
            - -h
            - 127.0.0.1
          periodSeconds: 10
          timeoutSeconds: 10
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 25m
            memory: 128Mi
        securityContext:
          seccompProfile:
            type: RuntimeDefault
        startupProbe:
          exec:
            command:
            - /.steading/bin/agent
            - check
            - --
            - pg_isready
            - -h
            - 127.0.0.1
          failureThreshold: 1000000000
          periodSeconds: 1
          timeoutSeconds: 10
        volumeMounts:
        - mountPath: /var/lib/postgresql/data
          name: volume-data
          subPath: data
        - mountPath: /etc/hosts
          name: hosts
          subPath: hosts
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
      enableServiceLinks: false
      hostname: db
      initContainers:
      - args:
        - install
        - /.steading/bin/agent
        image: ghcr.io/steading-dev/agent:0.5.0
        name: agent
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 25m
            memory: 128Mi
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
        - prepare-service
        - '{"kept":["/var/lib/postgresql/data","/etc/hosts"],"fill":[{"volume":"/.steading/volume-data","folder":"data","path":"/var/lib/postgresql/data"}],"link":{"aliases":{"db":["shop_db"]}}}'
        image: postgres:17
        name: prepare
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 25m
            memory: 128Mi
        securityContext:
          runAsGroup: 0
          runAsUser: 0
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
        - mountPath: /.steading/home
          name: home
        - mountPath: /.steading/volume-data
          name: volume-data
        - mountPath: /.steading/hosts
          name: hosts
      - command:
        - /.steading/bin/agent
        - link
        - '{"aliases":{"db":["shop_db"]}}'
        image: ghcr.io/steading-dev/agent:0.5.0
        name: link
        resources:
          limits:
            cpu: 100m
            memory: 48Mi
          requests:
            cpu: 10m
            memory: 12Mi
        restartPolicy: Always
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
          readOnly: true
        - mountPath: /.steading/hosts
          name: hosts
      securityContext:
        sysctls:
        - name: net.ipv4.ip_unprivileged_port_start
          value: "0"
      terminationGracePeriodSeconds: 10
      volumes:
      - name: home
        persistentVolumeClaim:
          claimName: acme-devops-home
      - emptyDir:
          sizeLimit: 64Mi
        name: agent
      - name: volume-data
        persistentVolumeClaim:
          claimName: acme-devops-volume-data
      - emptyDir: {}
        name: hosts
---
apiVersion: v1
data:
  change: NDQwNDI5NjMwZjVlNWNlZmRjNTJhMDlm
  env.PASSWORD: c2VjcmV0
  file.02f01727d5cdac08a3c6d27e: Q1JFQVRFIFRBQkxFIElGIE5PVCBFWElTVFMgb3JkZXJzIChpdGVtIHRleHQpOw==
kind: Secret
metadata:
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: migrate
  name: acme-devops-settings-migrate
  namespace: acme-dev
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    steading.dev/image-facts: '{"image":""}'
    steading.dev/needs: acme-devops-service-db
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: migrate
  name: acme-devops-service-migrate
  namespace: acme-dev
spec:
  minReadySeconds: 0
  progressDeadlineSeconds: 1800
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: acme-devops
      app.kubernetes.io/name: service
      steading.dev/service: migrate
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: service
        steading.dev/memory: 1Gi
      labels:
        app.kubernetes.io/instance: acme-devops
        app.kubernetes.io/name: service
        steading.dev/revision: 4043e6c84f40d2f41b19294b
        steading.dev/service: migrate
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/instance: acme-devops
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - args:
        - rest
        image: ghcr.io/steading-dev/agent:0.5.0
        name: completed
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 25m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
      enableServiceLinks: false
      hostname: migrate
      initContainers:
      - args:
        - install
        - /.steading/bin/agent
        image: ghcr.io/steading-dev/agent:0.5.0
        name: agent
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 25m
            memory: 128Mi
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
        - prepare-service
        - '{"kept":["/etc/hosts","/schema.sql"],"fill":[{"volume":"/.steading/home","folder":".steading-services/of/migrate/.steading%2Fonce"}],"wait":[{"host":"db","healthy":"devops-healthy-db"}],"link":{"aliases":{"db":["shop_db"]}}}'
        image: postgres:17
        name: prepare
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 25m
            memory: 128Mi
        securityContext:
          runAsGroup: 0
          runAsUser: 0
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
        - mountPath: /.steading/home
          name: home
        - mountPath: /.steading/hosts
          name: hosts
      - command:
        - /.steading/bin/agent
        - link
        - '{"aliases":{"db":["shop_db"]}}'
        image: ghcr.io/steading-dev/agent:0.5.0
        name: link
        resources:
          limits:
            cpu: 100m
            memory: 48Mi
          requests:
            cpu: 10m
            memory: 12Mi
        restartPolicy: Always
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
          readOnly: true
        - mountPath: /.steading/hosts
          name: hosts
      - command:
        - /.steading/bin/agent
        - once
        - "10"
        - psql
        - postgres://postgres:$(PASSWORD)@db
        - -f
        - /schema.sql
        env:
        - name: STEADING_TENANT
          value: acme
        - name: STEADING_ENVIRONMENT
          value: dev
        - name: STEADING_SERVICE
          value: migrate
        - name: STEADING_CHANGE
          valueFrom:
            secretKeyRef:
              key: change
              name: acme-devops-settings-migrate
        - name: PASSWORD
          valueFrom:
            secretKeyRef:
              key: env.PASSWORD
              name: acme-devops-settings-migrate
        image: postgres:17
        name: service
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 25m
            memory: 128Mi
        securityContext:
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - mountPath: /etc/hosts
          name: hosts
          subPath: hosts
        - mountPath: /schema.sql
          name: settings
          readOnly: true
          subPath: file.02f01727d5cdac08a3c6d27e
        - mountPath: /.steading/once
          name: home
          subPath: .steading-services/of/migrate/.steading%2Fonce
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
      securityContext:
        sysctls:
        - name: net.ipv4.ip_unprivileged_port_start
          value: "0"
      terminationGracePeriodSeconds: 10
      volumes:
      - name: home
        persistentVolumeClaim:
          claimName: acme-devops-home
      - emptyDir:
          sizeLimit: 64Mi
        name: agent
      - emptyDir: {}
        name: hosts
      - name: settings
        secret:
          items:
          - key: file.02f01727d5cdac08a3c6d27e
            mode: 420
            path: file.02f01727d5cdac08a3c6d27e
          secretName: acme-devops-settings-migrate
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    steading.dev/image-facts: '{"image":""}'
    steading.dev/needs: acme-devops-service-db acme-devops-service-migrate
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: worker
  name: acme-devops-service-worker
  namespace: acme-dev
spec:
  minReadySeconds: 3
  progressDeadlineSeconds: 1800
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: acme-devops
      app.kubernetes.io/name: service
      steading.dev/service: worker
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: service
        steading.dev/memory: 1Gi
      labels:
        app.kubernetes.io/instance: acme-devops
        app.kubernetes.io/name: service
        steading.dev/revision: 7871ad75d1bd24d77bb3dd6e
        steading.dev/service: worker
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/instance: acme-devops
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - command:
        - /.steading/bin/agent
        - init
        - "10"
        - sh
        - -c
        - while date >/uploads/index.html; do sleep 60; done
        env:
        - name: STEADING_TENANT
          value: acme
        - name: STEADING_ENVIRONMENT
          value: dev
        - name: STEADING_SERVICE
          value: worker
        image: debian:12
        lifecycle:
          preStop:
            exec:
              command:
              - /.steading/bin/agent
              - stop
              - "10"
        name: service
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 25m
            memory: 128Mi
        securityContext:
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - mountPath: /uploads
          name: volume-uploads
          subPath: data
        - mountPath: /etc/hosts
          name: hosts
          subPath: hosts
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
      enableServiceLinks: false
      hostname: worker
      initContainers:
      - args:
        - install
        - /.steading/bin/agent
        image: ghcr.io/steading-dev/agent:0.5.0
        name: agent
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 25m
            memory: 128Mi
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
        - prepare-service
        - '{"kept":["/uploads","/etc/hosts"],"fill":[{"volume":"/.steading/volume-uploads","folder":"data","path":"/uploads"}],"wait":[{"host":"migrate","healthy":"devops-healthy-migrate"}],"link":{"aliases":{"db":["shop_db"]}}}'
        image: debian:12
        name: prepare
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 25m
            memory: 128Mi
        securityContext:
          runAsGroup: 0
          runAsUser: 0
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
        - mountPath: /.steading/home
          name: home
        - mountPath: /.steading/volume-uploads
          name: volume-uploads
        - mountPath: /.steading/hosts
          name: hosts
      - command:
        - /.steading/bin/agent
        - link
        - '{"aliases":{"db":["shop_db"]}}'
        image: ghcr.io/steading-dev/agent:0.5.0
        name: link
        resources:
          limits:
            cpu: 100m
            memory: 48Mi
          requests:
            cpu: 10m
            memory: 12Mi
        restartPolicy: Always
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
          readOnly: true
        - mountPath: /.steading/hosts
          name: hosts
      securityContext:
        sysctls:
        - name: net.ipv4.ip_unprivileged_port_start
          value: "0"
      terminationGracePeriodSeconds: 10
      volumes:
      - name: home
        persistentVolumeClaim:
          claimName: acme-devops-home
      - emptyDir:
          sizeLimit: 64Mi
        name: agent
      - name: volume-uploads
        persistentVolumeClaim:
          claimName: acme-devops-volume-uploads
      - emptyDir: {}
        name: hosts
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    steading.dev/image-facts: '{"image":""}'
    steading.dev/needs: acme-devops-service-db acme-devops-service-migrate acme-devops-service-worker
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: web
  name: acme-devops-service-web
  namespace: acme-dev
spec:
  minReadySeconds: 0
  progressDeadlineSeconds: 1800
  replicas: 1
  revisionHistoryLimit: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: acme-devops
      app.kubernetes.io/name: service
      steading.dev/service: web
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: service
        steading.dev/memory: 1Gi
      labels:
        app.kubernetes.io/instance: acme-devops
        app.kubernetes.io/name: service
        steading.dev/revision: 88fdd82ccfee761c3e81d0af
        steading.dev/service: web
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/instance: acme-devops
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - env:
        - name: STEADING_TENANT
          value: acme
        - name: STEADING_ENVIRONMENT
          value: dev
        - name: STEADING_SERVICE
          value: web
        - name: STEADING_READY_PORT
          value: "80"
        image: nginx:1.27
        lifecycle:
          preStop:
            exec:
              command:
              - /.steading/bin/agent
              - stop
              - "10"
        name: service
        readinessProbe:
          httpGet:
            path: /
            port: 80
          periodSeconds: 10
          timeoutSeconds: 10
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 25m
            memory: 128Mi
        securityContext:
          seccompProfile:
            type: RuntimeDefault
        startupProbe:
          failureThreshold: 1000000000
          httpGet:
            path: /
            port: 80
          periodSeconds: 1
          timeoutSeconds: 10
        volumeMounts:
        - mountPath: /usr/share/nginx/html
          name: volume-uploads
          readOnly: true
          subPath: data
        - mountPath: /etc/hosts
          name: hosts
          subPath: hosts
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
      enableServiceLinks: false
      hostname: web
      initContainers:
      - args:
        - install
        - /.steading/bin/agent
        image: ghcr.io/steading-dev/agent:0.5.0
        name: agent
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 25m
            memory: 128Mi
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
        - prepare-service
        - '{"kept":["/usr/share/nginx/html","/etc/hosts"],"fill":[{"volume":"/.steading/volume-uploads","folder":"data","path":"/usr/share/nginx/html"}],"wait":[{"host":"worker","healthy":"devops-healthy-worker"}],"link":{"aliases":{"db":["shop_db"]}}}'
        image: nginx:1.27
        name: prepare
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 25m
            memory: 128Mi
        securityContext:
          runAsGroup: 0
          runAsUser: 0
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
        - mountPath: /.steading/home
          name: home
        - mountPath: /.steading/volume-uploads
          name: volume-uploads
        - mountPath: /.steading/hosts
          name: hosts
      - command:
        - /.steading/bin/agent
        - link
        - '{"aliases":{"db":["shop_db"]}}'
        image: ghcr.io/steading-dev/agent:0.5.0
        name: link
        resources:
          limits:
            cpu: 100m
            memory: 48Mi
          requests:
            cpu: 10m
            memory: 12Mi
        restartPolicy: Always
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
          readOnly: true
        - mountPath: /.steading/hosts
          name: hosts
      securityContext:
        sysctls:
        - name: net.ipv4.ip_unprivileged_port_start
          value: "0"
      terminationGracePeriodSeconds: 10
      volumes:
      - name: home
        persistentVolumeClaim:
          claimName: acme-devops-home
      - emptyDir:
          sizeLimit: 64Mi
        name: agent
      - name: volume-uploads
        persistentVolumeClaim:
          claimName: acme-devops-volume-uploads
      - emptyDir: {}
        name: hosts
