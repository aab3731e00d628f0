# Registry and path of Steading's packages. Crossplane applies the settings under runtimes to packages with this prefix. A
# published chart defaults to the registry that it was published to.
registry: ghcr.io/steading-dev

packages:
  # Installs and upgrades the packages with the chart, and applies the settings below. Helm returns once the platform accepts claims.
  # Uninstalling the chart keeps the packages and the settings, so that no claim is deleted.
  install: false
  # Secrets in crossplane-system with a credential for the registry.
  pullSecrets: []

# The spec of each provider's ClusterProviderConfig: docs/reference/fields/settings.md. Requires packages.install. A field that you
# set replaces its entire default. The defaults are in templates/_setup.tpl.
settings: {}
  # runtime:
  #   allowedImages: [docker.io/library, ghcr.io/acme]
  # forgejo:
  #   runnerImage: code.forgejo.org/forgejo/runner:12.13.2@sha256:...
  # backup:
  #   destination: {endpoint: "https://s3.example.com", bucket: backups, credentialsSecretRef: {name: backup-bucket}}
  #   keysSecretRef: {name: backup-keys}

# Overrides for the pods of the function and the providers. The defaults are in the chart's directory runtimes/.
runtimes:
  function-steading: {}
  provider-backup: {}
  provider-engine: {}
  provider-forgejo: {}
  provider-runtime: {}
  # An example, not the defaults:
  # provider-runtime:
  #   replicas: 1
  #   resources:
  #     requests: {cpu: 500m, memory: 1Gi}
  #     limits: {memory: 2Gi}
  #   # An existing ConfigMap in crossplane-system. Each key holds PEM certificates of CAs to trust for registries, in addition
  #   # to the public ones.
  #   caBundle: private-ca
  # provider-backup:
  #   # The IAM role that the provider's pods assume to access the bucket.
  #   serviceAccountAnnotations: {eks.amazonaws.com/role-arn: "arn:aws:iam::111122223333:role/steading-backup"}

# Users and groups who are operators, in addition to the groups steading:operators, system:masters and kubeadm:cluster-admins. On a managed
# cluster, name your administrators as `kubectl auth whoami` prints them.
operators:
  groups: []
  users: []

# A company's CA and HTTP proxy, for the providers and the login service. With packages.install they also apply to environments,
# backups and runners. See docs/operate/proxy.md.
outbound: {}
  # caBundle: ""   # certificates as PEM, which --set-file can read; the public roots stay trusted
  # proxy: http://proxy.example.com:3128
  # noProxy: [.corp.example.com, 10.0.0.0/8]

# Ports that API servers listen on besides 443 and 6443, in this cluster or a registered one. Network policies allow these ports for
# every IP address, which Cilium requires.
apiServerPorts: []

relay:
  # Lets kubectl steading reach machines, and clusters that only the providers can reach. The API server has to reach port 9443 of pods.
  # Set it to false on EKS with an overlay network, where it cannot.
  enabled: true

# An HTTPS URL that lists Steading's releases in the format of the GitHub or Forgejo API. kubectl steading version queries it from the
# user's computer. Every user can read the URL.
releaseFeed: ""

# The login service, where users sign in with OIDC or an invitation. It is installed if url is set. Set the same URL in the
# ClusterProviderConfig as spec.gate.loginURL. Claims and prefixes have the meaning of kube-apiserver's --oidc-* flags.
login: {}
  # url: https://login.services.example.com
  # apiServer:                         # turns on kubectl steading login, invitations and the hosted web UI
  #   url: https://k8s.example.com:6443  # the URL that users' computers connect to
  #   ca: ""                           # default: the cluster's own; system for a public certificate; or PEM
  #   serverName: ""                   # the name in its certificate, if it differs from the hostname in url
  #   trustsIssuer: false              # required with an issuer; if false, user names begin with login:
  # pluginURL: https://files.example.com/steading/v0.11.0  # download link in the web UI: a directory named after the release, or any page
  # mcp: false                         # serves the tools for coding agents at url/mcp; needs apiServer
  # issuer: https://id.example.com     # optional with apiServer
  # clientID: steading
  # clientSecretName: steading-login   # a Secret in steading-system, with the key clientSecret
  # caBundle: private-ca               # a ConfigMap in steading-system, with the key ca.crt
  # scopes: [email]                    # default: email and profile, and groups if the provider lists that scope
  # usernameClaim: email
  # usernamePrefix: ""
  # groupsClaim: groups
  # groupsPrefix: ""
  # requiredClaims: {hd: example.com}
  # session: 1h
  # image: ""                          # default: the image gate of the registry above
  # ingressClassName: traefik          # or gatewayRef: {namespace: gateways, name: public}
  # inheritAnnotations: true           # copies the annotations of environments' routes: docs/reference/addresses.md
  # tlsSecretName: login-tls           # the Ingress's certificate, in steading-system

# The built-in object store, which receives backups unless settings.backup names a destination. It does not survive the loss of the cluster.
# It needs the Secrets steading-store and backup-keys: docs/operate/backups.md.
objectStore:
  enabled: false
  # size: 50Gi
  # storageClassName: ""       # default: the cluster's default class
  # enforceSize: false         # true refuses uploads beyond size, even if the volume has more room; a new install sets it
  # minFreePercent: 10         # uploads are refused if they would leave less of the file system free; a new install sets 20
  # image: ""                  # default: the image store of the registry above
  # url: https://store.services.example.com  # for downloads, and for backups of environments on other clusters
  # ingressClassName: traefik  # or gatewayRef: {namespace: gateways, name: public}
  # inheritAnnotations: true   # as for login
  # clusterIssuer: steading    # issues the Ingress's certificate; default: the ingress controller's own certificate

# Objects for cert-manager, which has to be installed first: docs/operate/addresses.md.
certificates: {}
  # acme:   # the ClusterIssuer "steading", which answers HTTP-01 challenges through an ingress controller
  #   server: https://acme-v02.api.letsencrypt.org/directory
  #   ingressClassName: traefik
  #   email: ops@example.com
  #   caBundle: ""   # certificates as PEM that verify the server; default: the public ones
  # loginIssuer: steading   # the ClusterIssuer that issues the certificate in the Secret login.tlsSecretName

monitoring:
  # Installs PodMonitors, alert rules and a dashboard ConfigMap for Grafana's sidecar. It needs the Prometheus operator's
  # CRDs.
  enabled: false
