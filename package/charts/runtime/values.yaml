# Values of the runtime chart. provider-runtime sets the first part. The defaults of the second part add up to the minimum size
# of an environment that does not override them. values.schema.json refuses unknown values.
#
# The chart builds no pod. provider-runtime builds them from the Release and from these values, and hands them over as workloads.

# ---- Set for every environment ------------------------------------------------------------------------------------

# Name of the tenant, [a-z0-9]{1,20}. Required. Objects are named after it: <tenant>-devops, <tenant>-mcp.
tenant: ""

# Name of the tenant's environment. Required.
environment: ""

# Expected namespace of the release. If set, the chart refuses any other.
namespace: ""

# Version of the runtime, passed as STEADING_VERSION. Required.
version: ""

# Image of the devops container, with its tag or digest: ghcr.io/acme/acme-devops:1.4.2. Unless workspace.ordinary is
# set, it runs as user 65532 and must serve MCP at :17000/mcp, and /healthz, /readyz and /metrics at :9100.
image: ""

# Stopped scales the runtime to zero. Its volumes stay.
stopped: false

# Names of the Secrets of the namespace that images are pulled with: [{name: steading-pull}].
imagePullSecrets: []

# The namespace's quota for CPU limits, memory limits and storage requests. The chart refuses a release that exceeds a given cap
# and shows the numbers, before the quota would reject it.
caps: {}
  # cpu: "16"
  # memory: 36864Mi
  # storage: 72Gi

# The Deployments of the runtime and the services, as providers/runtime/stackpods builds them, each with a Secret if it has settings:
# [{name, service, annotations, spec, secret, settings}]. Required.
workloads: []

# The variables with the environment's addresses, which those pods read when they start: {STEADING_URL: "https://..."}.
addresses: {}

# Settings from a claim's spec.runtime and spec.repository. The provider then also sets runtime.resources and home.size.
workspace:
  # Whether the pod gets the agent, which fills the volume, clones, stops processes and measures use.
  enabled: false
  # Repository of the agent's image. Its tag is the chart's version.
  agent: ghcr.io/steading-dev/agent
  # Set for an image that was not built for Steading. It runs as its own user, with a terminal, and without a token.
  ordinary: false
  # Each gets a Service: [{name: web, port: 3000, exposed: true}]. Only exposed ones are open to other namespaces.
  ports: []
  # Cloned into the home.
  repository: {url: "", ref: ""}
  # Secret variables in base64.
  variables: {}
  # The repository's username, password and ca.crt, in base64.
  credential: {}

# A claim's spec.services and spec.volumes, as providers/runtime/stackpods writes them.
stack:
  # Volume claims, which outlive their removal: [{name: data, claim: acme-devops-volume-data, size: 2Gi}].
  volumes: []
  # Services that lead to a service's pod, to one revision of it, or without service to the runtime: [{name, service, revision, spec}].
  hosts: []

# ---- Sizes and details --------------------------------------------------------------------------------------------

# The devops container.
runtime:
  # User and group it runs as, and that its home belongs to. Never root.
  user: 65532
  # Ports it listens on.
  ports:
    mcp: 17000
    metrics: 9100
  resources:
    limits: {cpu: "4", memory: 16384Mi}
    requests: {cpu: 250m, memory: 1Gi}

# The volume at /home/steading. It lasts as long as the release.
home:
  # Size of the claim. It may grow where the storage class allows, never shrink.
  size: 2Gi
  # Storage class. Empty: the cluster's default.
  storageClassName: ""

# A docker daemon as a sidecar, which shares its socket only with the devops container. It is privileged, so the namespace needs
# the Pod Security level privileged.
docker:
  enabled: false
  # Image of the daemon, and of the init container.
  image: docker:28.1.1-dind
  # Resources of the daemon, including all its containers.
  resources:
    limits: {cpu: "8", memory: 16384Mi}
    requests: {cpu: 250m, memory: 1Gi}
  # The volume at /var/lib/docker.
  volume:
    size: 50Gi
    storageClassName: ""
  # The init container that makes the home writable for its user.
  init:
    resources:
      limits: {cpu: 100m, memory: 64Mi}
      requests: {cpu: 10m, memory: 16Mi}

# Who may read metrics.
metrics:
  # Namespaces with these labels, beside the environment's own.
  scraperNamespaceLabels:
    network-policy/steading-metrics-scraper: "true"
