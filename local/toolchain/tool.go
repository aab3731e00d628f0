package toolchain

// A Tool is a third-party binary that a plane or a test runs.
type Tool string

// The tools of planes and tests. Kubectl is there for users; a plane does not run it.
const (
	Etcd              Tool = "etcd"
	KubeAPIServer     Tool = "kube-apiserver"
	ControllerManager Tool = "kube-controller-manager"
	Scheduler         Tool = "kube-scheduler"
	Kubectl           Tool = "kubectl"
	KWOK              Tool = "kwok"
	Crossplane        Tool = "crossplane"
	// ExternalSecrets is the controller of the External Secrets operator, which no
	// plane runs by itself.
	ExternalSecrets Tool = "external-secrets"
	// Crank is Crossplane's command line tool, which tests use to inspect a plane.
	Crank Tool = "crank"
	// ArgoCD is a single binary that selects its component from the name that it is invoked as. It runs Kustomize, and uses ArgoCDRedis as
	// its cache. ArgoCDHealth evaluates health checks with Argo CD's own code. Only tests run these tools.
	ArgoCD       Tool = "argocd"
	ArgoCDHealth Tool = "argocd-health"
	ArgoCDRedis  Tool = "argocd-redis"
	Kustomize    Tool = "kustomize"
	// Gitea is a git server with pull requests and Actions, whose jobs GiteaRunner runs.
	Gitea       Tool = "gitea"
	GiteaRunner Tool = "gitea-runner"
	// Traefik is an ingress controller, for Ingresses and for the Gateway API. Only tests run it.
	Traefik Tool = "traefik"
	// CertManager and ExternalDNS run the controllers of those projects, and Pebble is Let's Encrypt's small ACME server. Only a long
	// test runs them.
	CertManager Tool = "cert-manager"
	ExternalDNS Tool = "external-dns"
	Pebble      Tool = "pebble"
	// S3 is Steading's object store, an S3 server that keeps its objects in a folder.
	S3 Tool = "s3"
	// OpenFGA is an authorization server, for the test of its backup recipe.
	OpenFGA Tool = "openfga"
	// Dex is an OIDC provider, for the long test of sign-in.
	Dex Tool = "dex"
	// MetricsServer serves the resource usage of pods, for the long test of usage sampling.
	MetricsServer Tool = "metrics-server"
	// KubeRouter is the network policy controller of k3s. Only a long test runs it.
	KubeRouter Tool = "kube-router"
	// BuildKit builds images, and Buildctl is its client. Both run in the pods of builders.
	BuildKit Tool = "buildkitd"
	Buildctl Tool = "buildctl"
	// PatchAndTransform and ProviderKubernetes are a function and a provider of Crossplane's community, for the test of an operator's
	// own Composition.
	PatchAndTransform  Tool = "function-patch-and-transform"
	ProviderKubernetes Tool = "provider-kubernetes"
)

// The tools of a real node. The last four run there as pods.
const (
	Kubelet         Tool = "kubelet"
	KubeProxy       Tool = "kube-proxy"
	Pause           Tool = "pause"
	CoreDNS         Tool = "coredns"
	Provisioner     Tool = "provisioner"
	NetworkPolicies Tool = "kube-network-policies"
)

// AllTools lists every tool of a plane.
var AllTools = []Tool{Etcd, KubeAPIServer, ControllerManager, Scheduler, Kubectl, KWOK, Crossplane}

// NodeTools lists the extra tools of a real node.
var NodeTools = []Tool{Kubelet, KubeProxy, Pause, CoreDNS, Provisioner, NetworkPolicies}

// FirstTools lists the tools that make up needs on a real node before Kubernetes starts.
var FirstTools = []Tool{Etcd, KubeAPIServer, ControllerManager, Scheduler, Kubectl, Kubelet, KubeProxy, Pause, CoreDNS, Provisioner}
