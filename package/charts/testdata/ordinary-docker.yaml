---
apiVersion: apps/v1
kind: Deployment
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
      labels:
        app.kubernetes.io/instance: acme-devops
        app.kubernetes.io/name: runtime
    spec:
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
        - name: DOCKER_HOST
          value: unix:///run/docker/docker.sock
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
            memory: 16384Mi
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
        - mountPath: /run/docker
          name: docker-socket
        - mountPath: /.steading/bin
          name: agent
          readOnly: true
      - args:
        - dockerd
        - --host=unix:///run/docker/docker.sock
        - --group=65532
        command:
        - sh
        - -c
        - |
          mtu=$(cat /sys/class/net/eth0/mtu) || mtu=1500
          [ "$mtu" -ge 1500 ] || set -- "$@" --mtu="$mtu" --default-network-opt=bridge=com.docker.network.driver.mtu="$mtu"
          exec $(command -v dockerd-entrypoint.sh) "$@"
        - sh
        env:
        - name: DOCKER_HOST
          value: unix:///run/docker/docker.sock
        image: docker:28.1.1-dind
        name: docker
        readinessProbe:
          exec:
            command:
            - docker
            - info
          periodSeconds: 10
          timeoutSeconds: 5
        resources:
          limits:
            cpu: "8"
            memory: 16384Mi
          requests:
            cpu: 250m
            memory: 1Gi
        securityContext:
          privileged: true
          runAsUser: 0
        startupProbe:
          exec:
            command:
            - docker
            - info
          failureThreshold: 30
          periodSeconds: 2
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /var/lib/docker
          name: docker
        - mountPath: /run/docker
          name: docker-socket
        - mountPath: /home/steading
          name: home
          subPath: image
      enableServiceLinks: false
      initContainers:
      - command:
        - chmod
        - "0777"
        - /home/steading
        image: docker:28.1.1-dind
        name: prepare-home
        resources:
          limits:
            cpu: 100m
            memory: 64Mi
          requests:
            cpu: 10m
            memory: 16Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            add:
            - FOWNER
            drop:
            - ALL
          readOnlyRootFilesystem: true
          runAsUser: 0
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - mountPath: /home/steading
          name: home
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
        - ""
        - ""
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
      securityContext:
        supplementalGroups:
        - 65532
      serviceAccountName: acme-devops
      terminationGracePeriodSeconds: 30
      volumes:
      - name: home
        persistentVolumeClaim:
          claimName: acme-devops-home
      - name: docker
        persistentVolumeClaim:
          claimName: acme-devops-docker
      - emptyDir:
          sizeLimit: 16Mi
        name: docker-socket
      - emptyDir:
          sizeLimit: 64Mi
        name: agent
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
  name: acme-devops-docker
  namespace: acme-dev
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 50Gi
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
