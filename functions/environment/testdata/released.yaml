--- # {type: local-agent}
placement:
  apiVersion: runtime.steading.dev/v1alpha1
  kind: Placement
  metadata:
    finalizers:
    - finalizer.managedresource.crossplane.io
    labels:
      steading.dev/composite-uid: 11111111-2222-3333-4444-555555555555
      steading.dev/environment: dev
      steading.dev/tenant: acme
    name: acme-dev
    namespace: steading-system
  spec:
    forProvider:
      claim:
        name: dev
        namespace: tenant-acme
      identity:
        environment: dev
        tenant: acme
        uid: 11111111-2222-3333-4444-555555555555
      request:
        type: local-agent
  status:
    atProvider: {}
--- # {type: runtime}
placement:
  apiVersion: runtime.steading.dev/v1alpha1
  kind: Placement
  metadata:
    finalizers:
    - finalizer.managedresource.crossplane.io
    labels:
      steading.dev/composite-uid: 11111111-2222-3333-4444-555555555555
      steading.dev/environment: dev
      steading.dev/tenant: acme
    name: acme-dev
    namespace: steading-system
  spec:
    forProvider:
      claim:
        name: dev
        namespace: tenant-acme
      identity:
        environment: dev
        tenant: acme
        uid: 11111111-2222-3333-4444-555555555555
      request:
        type: runtime
  status:
    atProvider: {}
--- # {type: runtime, version: 1.4.2, state: Planned}
placement:
  apiVersion: runtime.steading.dev/v1alpha1
  kind: Placement
  metadata:
    finalizers:
    - finalizer.managedresource.crossplane.io
    labels:
      steading.dev/composite-uid: 11111111-2222-3333-4444-555555555555
      steading.dev/environment: dev
      steading.dev/tenant: acme
    name: acme-dev
    namespace: steading-system
  spec:
    forProvider:
      claim:
        name: dev
        namespace: tenant-acme
      identity:
        environment: dev
        tenant: acme
        uid: 11111111-2222-3333-4444-555555555555
      request:
        dryRun: true
        type: runtime
        version: 1.4.2
  status:
    atProvider: {}
--- # {type: runtime, version: 1.4.2, state: Stopped, expose: {enabled: false}}
boundary:
  apiVersion: runtime.steading.dev/v1alpha1
  kind: Boundary
  metadata:
    finalizers:
    - finalizer.managedresource.crossplane.io
    labels:
      steading.dev/composite-uid: 11111111-2222-3333-4444-555555555555
      steading.dev/environment: dev
      steading.dev/tenant: acme
    name: acme-dev
    namespace: steading-system
  spec:
    forProvider:
      caps:
        cpu: "8"
        memory: 20Gi
        storage: 40Gi
      claim:
        name: dev
        namespace: tenant-acme
      context: platform
      identity:
        environment: dev
        tenant: acme
        uid: 11111111-2222-3333-4444-555555555555
      namespace: acme-dev
      owners:
      - kind: Group
        name: acme-admins
  status:
    atProvider: {}
placement:
  apiVersion: runtime.steading.dev/v1alpha1
  kind: Placement
  metadata:
    finalizers:
    - finalizer.managedresource.crossplane.io
    labels:
      steading.dev/composite-uid: 11111111-2222-3333-4444-555555555555
      steading.dev/environment: dev
      steading.dev/tenant: acme
    name: acme-dev
    namespace: steading-system
  spec:
    forProvider:
      claim:
        name: dev
        namespace: tenant-acme
      identity:
        environment: dev
        tenant: acme
        uid: 11111111-2222-3333-4444-555555555555
      request:
        stopped: true
        type: runtime
        version: 1.4.2
  status:
    atProvider: {}
release:
  apiVersion: runtime.steading.dev/v1alpha1
  kind: Release
  metadata:
    finalizers:
    - finalizer.managedresource.crossplane.io
    labels:
      steading.dev/composite-uid: 11111111-2222-3333-4444-555555555555
      steading.dev/environment: dev
      steading.dev/tenant: acme
    name: acme-dev
    namespace: steading-system
  spec:
    forProvider:
      caps:
        cpu: "8"
        memory: 20Gi
        storage: 40Gi
      chart:
        digest: sha256:abc
        repository: example.com/charts/runtime
        version: 0.1.0
      claim:
        name: dev
        namespace: tenant-acme
      context: platform
      identity:
        environment: dev
        tenant: acme
        uid: 11111111-2222-3333-4444-555555555555
      namespace: acme-dev
      power: Stopped
      releaseName: acme-devops
      version: 1.4.2
  status:
    atProvider: {}
--- # {type: runtime, version: 1.4.2, contextRef: {name: platform}, size: {cpu: 8, memory: 20Gi, storage: 40Gi}, docker: {enabled: true}, components: [{name: db, chart: postgres, version: 1.0.0, values: {a: 1}, valuesFrom: [{kind: Secret, name: db}]}]}
boundary:
  apiVersion: runtime.steading.dev/v1alpha1
  kind: Boundary
  metadata:
    finalizers:
    - finalizer.managedresource.crossplane.io
    labels:
      steading.dev/composite-uid: 11111111-2222-3333-4444-555555555555
      steading.dev/environment: dev
      steading.dev/tenant: acme
    name: acme-dev
    namespace: steading-system
  spec:
    forProvider:
      caps:
        cpu: "8"
        memory: 20Gi
        storage: 40Gi
      claim:
        name: dev
        namespace: tenant-acme
      context: platform
      docker: true
      identity:
        environment: dev
        tenant: acme
        uid: 11111111-2222-3333-4444-555555555555
      namespace: acme-dev
      owners:
      - kind: Group
        name: acme-admins
  status:
    atProvider: {}
edge:
  apiVersion: runtime.steading.dev/v1alpha1
  kind: Edge
  metadata:
    finalizers:
    - finalizer.managedresource.crossplane.io
    labels:
      steading.dev/composite-uid: 11111111-2222-3333-4444-555555555555
      steading.dev/environment: dev
      steading.dev/tenant: acme
    name: acme-dev
    namespace: steading-system
  spec:
    forProvider:
      certificateSecret: acme-dev-wildcard-tls
      claim:
        name: dev
        namespace: tenant-acme
      context: platform
      exposure:
        ingress:
          addresses:
          - 203.0.113.7
          className: traefik
        zone: services.example.com
      identity:
        environment: dev
        tenant: acme
        uid: 11111111-2222-3333-4444-555555555555
      namespace: acme-dev
      services:
      - host: mcp.acme-dev.services.example.com
        name: mcp
        service: acme-mcp
  status:
    atProvider:
      certificate: {}
      exposed: {}
placement:
  apiVersion: runtime.steading.dev/v1alpha1
  kind: Placement
  metadata:
    finalizers:
    - finalizer.managedresource.crossplane.io
    labels:
      steading.dev/composite-uid: 11111111-2222-3333-4444-555555555555
      steading.dev/environment: dev
      steading.dev/tenant: acme
    name: acme-dev
    namespace: steading-system
  spec:
    forProvider:
      claim:
        name: dev
        namespace: tenant-acme
      identity:
        environment: dev
        tenant: acme
        uid: 11111111-2222-3333-4444-555555555555
      request:
        components:
        - chart: postgres
          moreValues: true
          name: db
          values:
            a: 1
          version: 1.0.0
        context: platform
        docker: true
        size:
          cpu: "8"
          memory: 20Gi
          storage: 40Gi
        type: runtime
        version: 1.4.2
  status:
    atProvider: {}
release:
  apiVersion: runtime.steading.dev/v1alpha1
  kind: Release
  metadata:
    finalizers:
    - finalizer.managedresource.crossplane.io
    labels:
      steading.dev/composite-uid: 11111111-2222-3333-4444-555555555555
      steading.dev/environment: dev
      steading.dev/tenant: acme
    name: acme-dev
    namespace: steading-system
  spec:
    forProvider:
      addresses:
        STEADING_HOSTNAME: mcp.acme-dev.services.example.com
        STEADING_HOSTNAME_MCP: mcp.acme-dev.services.example.com
        STEADING_URL: http://mcp.acme-dev.services.example.com
        STEADING_URL_MCP: http://mcp.acme-dev.services.example.com
      caps:
        cpu: "8"
        memory: 20Gi
        storage: 40Gi
      chart:
        digest: sha256:abc
        repository: example.com/charts/runtime
        version: 0.1.0
      claim:
        name: dev
        namespace: tenant-acme
      context: platform
      docker: true
      identity:
        environment: dev
        tenant: acme
        uid: 11111111-2222-3333-4444-555555555555
      namespace: acme-dev
      power: Running
      releaseName: acme-devops
      version: 1.4.2
  status:
    atProvider: {}
