package toolchain

import "os"

// modulePath is the module whose local/tools folder pins the tools.
const modulePath = "github.com/steading-dev/steading"

// Versions of the releases, and of the modules below local/tools.
const (
	CrossplaneVersion = "v2.4.0"
	newestCrossplane  = "v2.4.3"
	argoCDVersion     = "v3.6.7"
	kubernetesVersion = "v1.35.4"
	etcdVersion       = "v3.6.5"
	kwokVersion       = "v0.8.0"
)

const kubernetesLDFlags = "-X k8s.io/component-base/version.gitVersion=" + kubernetesVersion +
	" -X k8s.io/component-base/version.gitMajor=1 -X k8s.io/component-base/version.gitMinor=35"

// A recipe describes how a tool is built. ldflags sets the version that the tool reports, which matters because Crossplane rejects packages
// if its own version is unset.
type recipe struct {
	module  string // folder, relative to local/tools
	source  string // path of the module that holds the assets
	command string // main package of the binary
	ldflags string
	assets  []string // directories of the source module that are copied next to the binary
}

var recipes = map[Tool]recipe{
	Etcd:              {module: "etcd", command: "go.etcd.io/etcd/server/v3"},
	KubeAPIServer:     {module: "kubernetes", command: "k8s.io/kubernetes/cmd/kube-apiserver", ldflags: kubernetesLDFlags},
	ControllerManager: {module: "kubernetes", command: "k8s.io/kubernetes/cmd/kube-controller-manager", ldflags: kubernetesLDFlags},
	Scheduler:         {module: "kubernetes", command: "k8s.io/kubernetes/cmd/kube-scheduler", ldflags: kubernetesLDFlags},
	Kubectl:           {module: "kubernetes", command: "k8s.io/kubernetes/cmd/kubectl", ldflags: kubernetesLDFlags},
	KWOK: {module: "kwok", source: "sigs.k8s.io/kwok", command: "sigs.k8s.io/kwok/cmd/kwok",
		assets: []string{"kustomize/crd/bases", "kustomize/rbac", "kustomize/stage"}},
	Crossplane:      crossplaneRecipe(),
	ExternalSecrets: {module: "external-secrets", source: "github.com/external-secrets/external-secrets", command: "github.com/external-secrets/external-secrets", assets: []string{"config/crds/bases"}},
	ArgoCD: {module: "argocd-newest", source: "github.com/argoproj/argo-cd/v3", command: "github.com/argoproj/argo-cd/v3/cmd",
		ldflags: "-X github.com/argoproj/argo-cd/v3/common.version=" + argoCDVersion[1:],
		assets:  []string{"manifests/crds", "manifests/base", "manifests/cluster-rbac", "hack"}},
	ArgoCDHealth:    {module: "argocd", command: modulePath + "/local/tools/argocd/health"},
	ArgoCDRedis:     {module: "argocd", command: modulePath + "/local/tools/argocd/redis"},
	Kustomize:       {module: "argocd", command: "sigs.k8s.io/kustomize/kustomize/v5"},
	Gitea:           {}, // Prebuilt only.
	GiteaRunner:     {module: "gitea-runner", command: "gitea.com/gitea/runner"},
	Traefik:         {}, // Prebuilt only.
	CertManager:     {module: "edge", command: modulePath + "/local/tools/edge/cert-manager"},
	ExternalDNS:     {module: "edge", command: modulePath + "/local/tools/edge/external-dns"},
	Pebble:          {module: "edge", command: "github.com/letsencrypt/pebble/v2/cmd/pebble"},
	Kubelet:         {module: "node", command: "k8s.io/kubernetes/cmd/kubelet", ldflags: kubernetesLDFlags},
	KubeProxy:       {module: "node", command: "k8s.io/kubernetes/cmd/kube-proxy", ldflags: kubernetesLDFlags},
	Pause:           {module: "addons", command: modulePath + "/local/tools/addons/pause"},
	CoreDNS:         {module: "addons", command: modulePath + "/local/tools/addons/coredns"},
	Provisioner:     {module: "addons", command: modulePath + "/local/tools/addons/provisioner"},
	NetworkPolicies: {module: "addons", command: "sigs.k8s.io/kube-network-policies/cmd"},
	KubeRouter:      {module: "kube-router", command: modulePath + "/local/tools/kube-router/policies"},
	Crank:           {module: "crank", command: "github.com/crossplane/cli/v2/cmd/crossplane"},
	OpenFGA:         {module: "openfga", command: "github.com/openfga/openfga/cmd/openfga"},
	Dex:             {module: "dex", command: "github.com/dexidp/dex/cmd/dex"},
	MetricsServer:   {module: "metrics-server", command: "sigs.k8s.io/metrics-server/cmd/metrics-server"},
	BuildKit:        {module: "buildkit", command: "github.com/moby/buildkit/cmd/buildkitd"},
	Buildctl:        {module: "buildkit", command: "github.com/moby/buildkit/cmd/buildctl"},
	S3:              {module: "../../package/images/store", command: modulePath + "/package/images/store"},

	PatchAndTransform: {module: "function-patch-and-transform", source: "github.com/crossplane-contrib/function-patch-and-transform",
		command: "github.com/crossplane-contrib/function-patch-and-transform", assets: []string{"package"}},
	ProviderKubernetes: {module: "provider-kubernetes", source: "github.com/crossplane-contrib/provider-kubernetes",
		command: "github.com/crossplane-contrib/provider-kubernetes/cmd/provider", assets: []string{"package"},
		ldflags: "-X sigs.k8s.io/controller-runtime/pkg/metrics/server.DefaultBindAddress=0"},
}

// crossplaneRecipe returns the recipe of the release that [CrossplaneVariable] selects.
func crossplaneRecipe() recipe {
	module, version := "crossplane", CrossplaneVersion
	if os.Getenv(CrossplaneVariable) == newest {
		module, version = "crossplane-newest", newestCrossplane
	}
	// The RBAC manager has no flag for its metrics address, and a fixed port would allow only one control plane per machine. ldflags
	// therefore sets the default address to "0", which disables metrics.
	return recipe{module: module, source: "github.com/crossplane/crossplane/v2", command: "github.com/crossplane/crossplane/v2/cmd/crossplane",
		ldflags: "-X github.com/crossplane/crossplane-runtime/v2/pkg/version.version=" + version + " -X sigs.k8s.io/controller-runtime/pkg/metrics/server.DefaultBindAddress=0",
		assets:  []string{"cluster/crds", "cluster/webhookconfigurations", "cluster/charts/crossplane"}}
}
