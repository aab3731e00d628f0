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
  name: database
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
  name: devops-started-db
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
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    steading.dev/revision: 60bcc655c75d81586d7c319e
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
  name: acme-db
  namespace: acme-dev
spec:
  ports:
  - name: route
    port: 80
    targetPort: 5432
  - name: tcp-5432
    port: 5432
    targetPort: 5432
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
    app.kubernetes.io/name: runtime
    app.kubernetes.io/part-of: steading
  name: app
  namespace: acme-dev
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
    app.kubernetes.io/part-of: steading
  name: devops
  namespace: acme-dev
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: runtime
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
    steading.dev/full-start: 'the platform cannot read the image''s digest and command
      from its registry: ask the operator for a pull Secret'
    steading.dev/image-facts: '{"image":"postgres:17","volumes":["/var/lib/postgresql/data"],"cmd":["postgres"]}'
    steading.dev/needs: ""
    steading.dev/template: 286d86c3cb0de82069ae64f2
  labels:
    app.kubernetes.io/instance: acme-devops
    app.kubernetes.io/name: service
    app.kubernetes.io/part-of: steading
    steading.dev/service: db
  name: acme-devops-service-db
  namespace: acme-dev
spec:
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
        steading.dev/preparation: 9d2591a82e35e0d3ff9726ff
      labels:
        app.kubernetes.io/instance: acme-devops
        app.kubernetes.io/name: service
        steading.dev/revision: 60bcc655c75d81586d7c319e
        steading.dev/service: db
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/instance: acme-devops
            topologyKey: kubernetes.io/hostname
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/instance: acme-devops
                app.kubernetes.io/name: service
                steading.dev/service: db
            topologyKey: kubernetes.io/os
      automountServiceAccountToken: false
      containers:
      - command:
        - /.steading/bin/agent
        - as
        - postgres
        - /.steading/bin/agent
        - init
        - "10"
        - postgres
        env:
        - name: STEADING_TENANT
          value: acme
        - name: STEADING_ENVIRONMENT
          value: dev
        - name: STEADING_SERVICE
          value: db
        - name: STEADING_EXPAND
          value: POSTGRES_PASSWORD
        - name: STEADING_USER
          value: postgres
        - name: POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: env.POSTGRES_PASSWORD
              name: acme-devops-settings-db
        envFrom:
        - configMapRef:
            name: acme-devops-addresses
            optional: true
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
            - probe
            - --database
            - --
            - /.steading/bin/agent
            - as
            - postgres
            - pg_isready
            - -h
            - 127.0.0.1
          periodSeconds: 1
          timeoutSeconds: 30
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 25m
            memory: 128Mi
        securityContext:
          runAsUser: 0
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - mountPath: /docker-entrypoint-initdb.d
          name: home
          subPath: image/shop/sql
        - mountPath: /var/lib/postgresql/data
          name: home
          subPath: .steading-services/of/db/var%2Flib%2Fpostgresql%2Fdata
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
      enableServiceLinks: false
      hostname: db
      initContainers:
      - args:
        - install
        - /.steading/bin/agent
        image: ghcr.io/steading-dev/agent:0.11.0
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
        - '{"kept":["/docker-entrypoint-initdb.d","/var/lib/postgresql/data"],"fill":[{"volume":"/.steading/home","folder":".steading-services/of/db/var%2Flib%2Fpostgresql%2Fdata","path":"/var/lib/postgresql/data"}],"clone":"dbb80e6a35b262fc725b9c20","keepAgent":true}'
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
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    steading.dev/full-start: localhost, and an alias with _ or a dot, need a sidecar
    steading.dev/needs: acme-devops-service-db
    steading.dev/template: bf2d56092be8e0e661dfe82d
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
  minReadySeconds: 5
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
        steading.dev/preparation: 023fcf8a32fcf1a2ed16f7ae
      labels:
        app.kubernetes.io/instance: acme-devops
        app.kubernetes.io/name: runtime
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/instance: acme-devops
            topologyKey: kubernetes.io/hostname
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/instance: acme-devops
                app.kubernetes.io/name: runtime
            topologyKey: kubernetes.io/os
      automountServiceAccountToken: false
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
        - name: HOME
          value: /home/steading
        - name: STEADING_REPOSITORY
          value: /home/steading/shop
        envFrom:
        - configMapRef:
            name: acme-devops-addresses
            optional: true
        image: ghcr.io/acme/acme-devops:1.4.2
        lifecycle:
          preStop:
            exec:
              command:
              - /.steading/bin/agent
              - stop
              - "30"
        name: devops
        resources:
          limits:
            cpu: "4"
            memory: 16Gi
          requests:
            cpu: 250m
            memory: 1Gi
        securityContext:
          seccompProfile:
            type: RuntimeDefault
        stdin: true
        tty: true
        volumeMounts:
        - mountPath: /home/steading
          name: home
          subPath: image
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
        - mountPath: /data
          name: volume-uploads
          subPath: data
      enableServiceLinks: false
      hostname: devops
      initContainers:
      - args:
        - install
        - /.steading/bin/agent
        image: ghcr.io/steading-dev/agent:0.11.0
        name: agent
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
        - ""
        - ""
        image: ghcr.io/acme/acme-devops:1.4.2
        name: prepare
        resources:
          limits:
            cpu: "4"
            memory: 16Gi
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
        - /home/steading/shop
        env:
        - name: STEADING_TENANT
          value: acme
        - name: STEADING_ENVIRONMENT
          value: dev
        - name: STEADING_NAMESPACE
          value: acme-dev
        - name: STEADING_VERSION
          value: 1.4.2
        - name: HOME
          value: /home/steading
        - name: STEADING_REPOSITORY
          value: /home/steading/shop
        envFrom:
        - configMapRef:
            name: acme-devops-addresses
            optional: true
        image: ghcr.io/acme/acme-devops:1.4.2
        name: clone
        resources:
          limits:
            cpu: "4"
            memory: 16Gi
          requests:
            cpu: 250m
            memory: 1Gi
        securityContext:
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - mountPath: /home/steading
          name: home
          subPath: image
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
      - command:
        - /.steading/bin/agent
        - prepare-service
        - '{"cloned":"dbb80e6a35b262fc725b9c20","fill":[{"volume":"/.steading/volume-uploads","folder":"data","path":"/data"}],"wait":[{"host":"db","healthy":"devops-started-db"}],"keepAgent":true}'
        image: ghcr.io/acme/acme-devops:1.4.2
        name: services
        resources:
          limits:
            cpu: "4"
            memory: 16Gi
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
      - command:
        - /.steading/bin/agent
        - link
        - '{"local":{"db":[5432]}}'
        image: ghcr.io/steading-dev/agent:0.11.0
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
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        sysctls:
        - name: net.ipv4.ip_unprivileged_port_start
          value: "0"
      serviceAccountName: acme-devops
      terminationGracePeriodSeconds: 30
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
