package local

import (
	"context"

	"github.com/steading-dev/steading/local/toolchain"
)

type (
	// A Tool is a third-party binary that a plane or a test runs.
	Tool = toolchain.Tool
	// A Toolchain holds the paths of tools.
	Toolchain = toolchain.Toolchain
)

// The tools, which package toolchain describes.
const (
	Etcd              = toolchain.Etcd
	KubeAPIServer     = toolchain.KubeAPIServer
	ControllerManager = toolchain.ControllerManager
	Scheduler         = toolchain.Scheduler
	Kubectl           = toolchain.Kubectl
	KWOK              = toolchain.KWOK
	Crossplane        = toolchain.Crossplane
	ExternalSecrets   = toolchain.ExternalSecrets
	Crank             = toolchain.Crank
	ArgoCD            = toolchain.ArgoCD
	ArgoCDHealth      = toolchain.ArgoCDHealth
	ArgoCDRedis       = toolchain.ArgoCDRedis
	Kustomize         = toolchain.Kustomize
	Gitea             = toolchain.Gitea
	GiteaRunner       = toolchain.GiteaRunner
	Traefik           = toolchain.Traefik
	Kubelet           = toolchain.Kubelet
	KubeProxy         = toolchain.KubeProxy
	Pause             = toolchain.Pause
	CoreDNS           = toolchain.CoreDNS
	Provisioner       = toolchain.Provisioner
	NetworkPolicies   = toolchain.NetworkPolicies
)

// AllTools lists the tools of every plane, and NodeTools the extra ones of a real node.
var (
	AllTools  = toolchain.AllTools
	NodeTools = toolchain.NodeTools
)

// BuildTools returns the tools, and fetches or builds those that are not in the user's cache yet. Any number of processes may call it at
// once. progress, if not nil, receives a line for every slow step.
func BuildTools(ctx context.Context, progress func(string), tools ...Tool) (*Toolchain, error) {
	return toolchain.Get(ctx, toolchain.Options{Progress: progress}, tools...)
}
