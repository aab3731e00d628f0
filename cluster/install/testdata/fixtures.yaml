# What the tests of the policies find in the cluster: tenant acme as Steading would have made it, and a namespace of
# somebody else's.
apiVersion: v1
kind: Namespace
metadata:
  name: tenant-acme
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme}
  annotations: {steading.dev/overdrawn: "ada-2\nlooper"}
---
# Of a Tenant that exists, one that an operator is about to delete all the same, and one that a Tenant has left behind.
apiVersion: v1
kind: Namespace
metadata:
  name: tenant-living
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: living}
  annotations: {steading.dev/in-use: "true"}
---
apiVersion: v1
kind: Namespace
metadata:
  name: tenant-broken
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: broken}
  annotations: {steading.dev/in-use: "true", steading.dev/break-glass: test}
---
apiVersion: v1
kind: Namespace
metadata:
  name: tenant-retained
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: retained}
---
apiVersion: v1
kind: Namespace
metadata:
  name: acme-dev
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme, steading.dev/environment: dev}
  annotations: {steading.dev/host-suffix: .acme-dev.services.example.com}
---
# With hosts of one label.
apiVersion: v1
kind: Namespace
metadata:
  name: acme-flat
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme, steading.dev/environment: flat}
  annotations: {steading.dev/host-suffix: --acme-flat.services.example.com}
---
# Behind a login.
apiVersion: v1
kind: Namespace
metadata:
  name: acme-private
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme, steading.dev/environment: private, steading.dev/behind-login: "true"}
  annotations: {steading.dev/host-suffix: .acme-private.services.example.com}
---
apiVersion: v1
kind: Service
metadata: {name: steading-gate-0123, namespace: acme-private}
spec: {ports: [{port: 80}]}
---
# Not exposed.
apiVersion: v1
kind: Namespace
metadata:
  name: acme-night
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme, steading.dev/environment: night}
---
# Has the name of a tenant's namespace, and is none.
apiVersion: v1
kind: Namespace
metadata: {name: tenant-squatter}
---
apiVersion: v1
kind: Namespace
metadata: {name: foreign}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: steading-deployer, namespace: foreign}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: steading-deployer, namespace: acme-dev}
---
apiVersion: v1
kind: Secret
metadata: {name: steading-pull, namespace: acme-dev, labels: {app.kubernetes.io/managed-by: steading}}
type: kubernetes.io/dockerconfigjson
stringData: {.dockerconfigjson: '{"auths":{}}'}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: old, namespace: steading-system}
---
# From before the policy.
apiVersion: v1
kind: Secret
metadata: {name: token, namespace: steading-system, annotations: {kubernetes.io/service-account.name: old}}
type: kubernetes.io/service-account-token
---
apiVersion: v1
kind: Secret
metadata: {name: another, namespace: acme-dev}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: steading-default, namespace: acme-dev, labels: {app.kubernetes.io/managed-by: steading}}
spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
---
# From before the policies, and being deleted: a load balancer's controller has still to let go of them.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: leaving, namespace: acme-night, finalizers: [example.com/load-balancer]}
spec: {defaultBackend: {service: {name: s, port: {number: 80}}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: leaving
  namespace: acme-dev
  finalizers: [example.com/load-balancer]
  annotations: {nginx.ingress.kubernetes.io/server-alias: a.example.com}
spec:
  rules: [{host: a.acme-dev.services.example.com}]
---
apiVersion: v1
kind: Service
metadata: {name: leaving, namespace: acme-dev, finalizers: [example.com/load-balancer]}
spec: {externalIPs: [203.0.113.7], ports: [{port: 80}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: theirs, namespace: foreign}
spec: {hard: {pods: "1"}}
---
apiVersion: steading.dev/v1alpha1
kind: Tenant
metadata: {name: acme, namespace: steading-system, finalizers: [finalizer.apiextensions.crossplane.io]}
spec:
  owners: [{kind: Group, name: acme-admins}]
  resourceRef: {apiVersion: steading.dev/v1alpha1, kind: XTenant, name: acme-x}
---
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata:
  name: dev
  namespace: tenant-acme
  finalizers: [finalizer.apiextensions.crossplane.io]
  annotations: {crossplane.io/external-name: acme-dev}
spec:
  type: runtime
  version: 1.4.2
  resourceRef: {apiVersion: steading.dev/v1alpha1, kind: XEnvironment, name: dev-x}
---
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata: {name: prod, namespace: tenant-acme, annotations: {steading.dev/protected: "true"}}
spec: {type: runtime}
---
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata: {name: placed, namespace: tenant-acme}
spec: {type: runtime, contextRef: {name: edge}}
status: {context: {name: edge, reason: Requested}}
---
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata: {name: chosen, namespace: tenant-acme}
spec: {type: runtime}
status: {context: {name: edge, reason: FirstWithRoom}}
---
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata: {name: needy, namespace: tenant-acme, annotations: {steading.dev/adopt-from: lost}}
spec: {type: runtime, runtime: {image: shop, hooks: {needs: [db, gone]}}, services: [{name: db, image: postgres}]}
---
apiVersion: steading.dev/v1alpha1
kind: XEnvironment
metadata: {name: dev-x}
spec:
  type: runtime
  claimRef: {apiVersion: steading.dev/v1alpha1, kind: Environment, namespace: tenant-acme, name: dev}
---
apiVersion: steading.dev/v1alpha1
kind: XEnvironment
metadata: {name: broken-x, annotations: {steading.dev/break-glass: test}}
spec: {type: runtime}
---
apiVersion: runtime.steading.dev/v1alpha1
kind: Boundary
metadata:
  name: acme-dev
  namespace: steading-system
  finalizers: [finalizer.managedresource.crossplane.io]
spec:
  forProvider:
    identity: {tenant: acme, environment: dev, uid: 6c1c8a3e-0000-4000-8000-000000000001}
    claim: {namespace: tenant-acme, name: dev}
    context: platform
    namespace: acme-dev
    caps: {cpu: "8", memory: 20Gi, storage: 40Gi}
---
apiVersion: runtime.steading.dev/v1alpha1
kind: Boundary
metadata: {name: acme-broken, namespace: steading-system, annotations: {steading.dev/break-glass: test}}
spec:
  forProvider:
    identity: {tenant: acme, environment: broken, uid: 6c1c8a3e-0000-4000-8000-000000000002}
    claim: {namespace: tenant-acme, name: broken}
    context: platform
    namespace: acme-broken
    caps: {cpu: "8", memory: 20Gi, storage: 40Gi}
---
# The finalizer keeps it from the garbage collector, which finds no such composite.
apiVersion: runtime.steading.dev/v1alpha1
kind: Placement
metadata:
  name: acme-broken
  namespace: steading-system
  finalizers: [finalizer.managedresource.crossplane.io]
  annotations: {steading.dev/break-glass: test}
  ownerReferences: [{apiVersion: steading.dev/v1alpha1, kind: XEnvironment, name: gone-x, uid: 6c1c8a3e-0000-4000-8000-000000000002, controller: true}]
spec:
  forProvider:
    identity: {tenant: acme, environment: broken, uid: 6c1c8a3e-0000-4000-8000-000000000002}
    claim: {namespace: tenant-acme, name: broken}
    request: {type: runtime}
---
apiVersion: runtime.steading.dev/v1alpha1
kind: Placement
metadata: {name: acme-orphan, namespace: steading-system, annotations: {steading.dev/break-glass: test}}
spec:
  forProvider:
    identity: {tenant: acme, environment: orphan, uid: 6c1c8a3e-0000-4000-8000-000000000005}
    claim: {namespace: tenant-acme, name: orphan}
    request: {type: runtime}
---
apiVersion: runtime.steading.dev/v1alpha1
kind: Ledger
metadata: {name: acme, namespace: steading-system}
---
apiVersion: runtime.steading.dev/v1alpha1
kind: Ledger
metadata: {name: broken, namespace: steading-system, annotations: {steading.dev/break-glass: test}}
---
apiVersion: runtime.steading.dev/v1alpha1
kind: UsageEvent
metadata: {name: acme-dev-provisioned, namespace: steading-system}
spec:
  identity: {tenant: acme, environment: dev, uid: 6c1c8a3e-0000-4000-8000-000000000001}
  transition: Provisioned
  time: "2026-01-01T00:00:00Z"
---
apiVersion: runtime.steading.dev/v1alpha1
kind: UsageDay
metadata: {name: acme-20260101, namespace: steading-system}
spec: {tenant: acme, start: "2026-01-01T00:00:00Z"}
---
apiVersion: runtime.steading.dev/v1alpha1
kind: UsageDay
metadata: {name: acme-20260101, namespace: tenant-acme}
spec: {tenant: acme, start: "2026-01-01T00:00:00Z"}
---
# The accounts that sync from git.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: test-writer}
rules:
- {apiGroups: [steading.dev], resources: [environments, tenants], verbs: ["*"]}
- {apiGroups: [""], resources: [namespaces], verbs: ["*"]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: test-writer}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: test-writer}
subjects:
- {kind: User, apiGroup: rbac.authorization.k8s.io, name: writer}
- {kind: User, apiGroup: rbac.authorization.k8s.io, name: syncer}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: test-gitops}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "steading:gitops"}
subjects: [{kind: User, apiGroup: rbac.authorization.k8s.io, name: syncer}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: test-gitops, namespace: tenant-acme}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "steading:gitops"}
subjects: [{kind: User, apiGroup: rbac.authorization.k8s.io, name: tenant-syncer}]
---
# Whoever may do everything there is and is no operator: Argo CD, for one.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: test-everything}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects:
- {kind: User, apiGroup: rbac.authorization.k8s.io, name: argocd}
- {kind: User, apiGroup: rbac.authorization.k8s.io, name: "system:kube-controller-manager"}
- {kind: ServiceAccount, namespace: crossplane-system, name: crossplane}
- {kind: ServiceAccount, namespace: crossplane-system, name: provider-runtime}
- {kind: ServiceAccount, namespace: crossplane-system, name: provider-forgejo}
- {kind: ServiceAccount, namespace: crossplane-system, name: provider-backup}
- {kind: ServiceAccount, namespace: crossplane-system, name: provider-engine}
- {kind: User, apiGroup: rbac.authorization.k8s.io, name: opal}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: steading-owners, namespace: tenant-acme}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "steading:tenant-owner"}
subjects: [{kind: Group, apiGroup: rbac.authorization.k8s.io, name: acme-admins}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: steading-owners, namespace: acme-dev}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "steading:environment-owner"}
subjects: [{kind: Group, apiGroup: rbac.authorization.k8s.io, name: acme-admins}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: steading-deployer, namespace: acme-dev}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "steading:environment-deployer"}
subjects: [{kind: ServiceAccount, namespace: acme-dev, name: steading-deployer}]
---
apiVersion: v1
kind: Secret
metadata:
  name: acme-dev-wildcard-tls
  namespace: steading-edge
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme, steading.dev/environment: dev}
type: kubernetes.io/tls
stringData: {tls.crt: "", tls.key: ""}
---
apiVersion: v1
kind: Secret
metadata: {name: account-key, namespace: steading-edge}
stringData: {tls.key: ""}
---
# What an operator gave to the runners of acme.
apiVersion: v1
kind: Namespace
metadata: {name: acme-ci, labels: {steading.dev/runners-for: acme}}
---
# What an operator took back from them, with a runner in it.
apiVersion: v1
kind: Namespace
metadata: {name: taken-back}
---
apiVersion: v1
kind: Secret
metadata:
  name: acme-linux-aaaaaaaa-credentials
  namespace: taken-back
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme, steading.dev/runner: acme-linux-aaaaaaaa}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: acme-linux-aaaaaaaa
  namespace: taken-back
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme, steading.dev/runner: acme-linux-aaaaaaaa}
spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: job, image: alpine}]}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: theirs, namespace: acme-ci}
spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: job, image: alpine}]}}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: steading-runners, namespace: acme-ci, labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme}}
spec: {hard: {pods: "5"}}
---
apiVersion: v1
kind: Secret
metadata:
  name: acme-linux-bbbbbbbb-credentials
  namespace: acme-ci
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme, steading.dev/runner: acme-linux-bbbbbbbb}
---
# Somebody's who was there first.
apiVersion: v1
kind: ServiceAccount
metadata: {name: steading-runner, namespace: acme-ci}
---
apiVersion: v1
kind: Pod
metadata:
  name: acme-linux-bbbbbbbb-x
  namespace: acme-ci
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme, steading.dev/runner: acme-linux-bbbbbbbb}
  annotations: {team: ci}
spec: {serviceAccountName: steading-runner, automountServiceAccountToken: false, containers: [{name: job, image: alpine}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: steading-runners, namespace: acme-ci, labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "steading:runner-spawner"}
subjects:
- {kind: ServiceAccount, namespace: steading-system, name: provider-forgejo}
- {kind: ServiceAccount, namespace: crossplane-system, name: provider-forgejo}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: steading-runners, namespace: taken-back, labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "steading:runner-spawner"}
subjects:
- {kind: ServiceAccount, namespace: steading-system, name: provider-forgejo}
- {kind: ServiceAccount, namespace: crossplane-system, name: provider-forgejo}
---
apiVersion: backup.steading.dev/v1alpha1
kind: TenantExport
metadata: {name: nightly, namespace: tenant-acme}
spec: {}
---
apiVersion: backup.steading.dev/v1alpha1
kind: Origin
metadata: {name: acme-dev, namespace: steading-system}
spec:
  forProvider:
    identity: {tenant: acme, environment: dev, uid: 6c1c8a3e-0000-4000-8000-000000000001}
    claim: {namespace: tenant-acme, name: dev}
    from: {export: nightly}
---
apiVersion: runtime.steading.dev/v1alpha1
kind: Task
metadata: {name: acme-dev, namespace: steading-system}
spec:
  forProvider:
    identity: {tenant: acme, environment: dev, uid: 6c1c8a3e-0000-4000-8000-000000000001}
    claim: {namespace: tenant-acme, name: dev}
    context: platform
    holder: 6c1c8a3e-0000-4000-8000-000000000009
    purpose: export nightly
    renewedUntil: "2030-01-01T00:00:00Z"
    storePort: 443
---
apiVersion: v1
kind: Secret
metadata: {name: db-values, namespace: tenant-acme}
---
apiVersion: v1
kind: Secret
metadata: {name: closed.compose, namespace: tenant-acme, labels: {steading.dev/compose-of: closed}}
data: {kept: b25l}
---
apiVersion: forgejo.steading.dev/v1alpha1
kind: Runner
metadata: {name: acme-linux, namespace: steading-system, finalizers: [finalizer.managedresource.crossplane.io]}
spec:
  forProvider:
    identity: {tenant: acme, uid: 6c1c8a3e-0000-4000-8000-000000000003}
    claim: {namespace: tenant-acme, name: linux}
    settings:
      forgejo: {url: "https://git.example.com", scope: {organization: acme}, tokenSecretRef: {name: forgejo-pat}}
      labels: [docker]
      jobNamespace: acme-ci
      pod: {template: {spec: {containers: [{name: job, image: alpine}]}}}
---
apiVersion: forgejo.steading.dev/v1alpha1
kind: RunnerInstance
metadata: {name: acme-linux-bbbbbbbb, namespace: steading-system, finalizers: [finalizer.managedresource.crossplane.io]}
spec:
  forProvider:
    identity: {tenant: acme, uid: 6c1c8a3e-0000-4000-8000-000000000003}
    claim: {namespace: tenant-acme, name: linux}
    pool: {name: acme-linux, uid: 6c1c8a3e-0000-4000-8000-000000000004}
    config:
      forgejo: {url: "https://git.example.com", scope: {organization: acme}, tokenSecretRef: {name: forgejo-pat}}
      labels: [docker]
      jobNamespace: acme-ci
      assignment: Any
      startupTimeoutSeconds: 600
      jobTimeoutSeconds: 11400
      pod: {template: {spec: {containers: [{name: job, image: alpine}]}}}
---
apiVersion: engine.steading.dev/v1alpha1
kind: Workload
metadata: {name: cache, namespace: steading-system}
spec: {forProvider: {node: forge, image: redis, resources: {cpu: 1, memory: 1Gi}}}
---
# An environment of a class, with a workload from before it.
apiVersion: v1
kind: Namespace
metadata:
  name: acme-gpu
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme, steading.dev/environment: gpu, steading.dev/class: gpu}
  annotations:
    steading.dev/runtime-class: gvisor
    steading.dev/user-namespace: "true"
    steading.dev/node-selector: example.com/pool=gpu,zone=a
    steading.dev/tolerations: pool=gpu:NoSchedule,spot=*:*,node.kubernetes.io/not-ready=*:NoExecute,node.kubernetes.io/unreachable=*:NoExecute
    steading.dev/storage-class: fast
    steading.dev/extended-resources: nvidia.com/gpu
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: gvisor}
handler: runsc
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: old, namespace: acme-gpu}
spec:
  replicas: 0
  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: node}]}}
---
# An environment without a class on a platform that has some, with a workload from before them.
apiVersion: v1
kind: Namespace
metadata:
  name: acme-plain
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme, steading.dev/environment: plain}
  annotations:
    steading.dev/reserved-taints: pool=gpu:NoSchedule,spot=*:*
    steading.dev/reserved-runtime-classes: gvisor
    steading.dev/reserved-resources: nvidia.com/gpu
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: old, namespace: acme-plain}
spec:
  replicas: 0
  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}}, spec: {tolerations: [{operator: Exists}], containers: [{name: c, image: node}]}}
---
# An environment whose pods are held to allowedImages, with a pod from before that.
apiVersion: v1
kind: Namespace
metadata:
  name: acme-listed
  labels: {app.kubernetes.io/managed-by: steading, steading.dev/tenant: acme, steading.dev/environment: listed}
  annotations: {steading.dev/allowed-images: "docker.io/library,ghcr.io/acme/tools,localhost:5000"}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: old, namespace: acme-listed}
---
apiVersion: v1
kind: Pod
metadata: {name: old, namespace: acme-listed}
spec:
  serviceAccountName: old
  automountServiceAccountToken: false
  schedulingGates: [{name: example.com/never}]
  containers: [{name: c, image: "quay.io/x/y:1"}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: steading-members, namespace: tenant-acme}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "steading:tenant-member"}
subjects: [{kind: Group, apiGroup: rbac.authorization.k8s.io, name: acme-developers}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: steading-viewers, namespace: tenant-acme}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "steading:tenant-viewer"}
subjects: [{kind: Group, apiGroup: rbac.authorization.k8s.io, name: acme-developers}]
---
# A CI job with a role of its own.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: ci, namespace: tenant-acme}
rules: [{apiGroups: ["", steading.dev], resources: [environments, secrets], verbs: [create, delete, patch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: ci, namespace: tenant-acme}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: ci}
subjects: [{kind: User, apiGroup: rbac.authorization.k8s.io, name: ci}]
---
# An owner has handed it over.
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata: {name: adas, namespace: tenant-acme}
spec:
  type: runtime
  person: ada
  sharedWith: [{kind: Group, name: pair, may: Work}, {kind: User, name: cy}]
  from: {environment: dev}
  runtime: {envFrom: [{kind: ConfigMap, name: handed}]}
---
# An owner has provided the repository's token, and the Tenant's default has an allowlist.
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata: {name: restricted, namespace: tenant-acme, annotations: {steading.dev/pull-request: "https://git.test/acme/shop/pulls/7"}}
spec:
  type: runtime
  person: ada
  repository: {url: "https://git.test/shop", secretRef: {name: git}}
status: {egress: {mode: Enforce}}
---
# What a release has stored before such names were refused.
apiVersion: steading.dev/v1alpha1
kind: Tenant
metadata: {name: earlier, namespace: steading-system}
spec:
  members: [{kind: User, name: "arn:aws:sts::111122223333:assumed-role/developers/EKSGetTokenAuth"}]
---
apiVersion: steading.dev/v1alpha1
kind: Environment
metadata: {name: earlier, namespace: tenant-acme}
spec: {type: runtime, person: "arn:aws:sts::111122223333:assumed-role/developers/EKSGetTokenAuth"}
