package toolchain

import (
	"path"
	"slices"
	"strings"
)

// A project is a set of tools that must come from the same source, because sources offer different versions. For example, a kubelet must
// not be newer than its API server.
type project struct {
	name  string
	tools []Tool
	// release is the download URL, without the scheme. It refers to the binary of a project with one tool, or to a .tar.gz with all tools.
	// ARCH is a placeholder for the architecture.
	release string
	// port is a fixed port that the released binary listens on.
	port string
	// conda lists conda-forge's packages with the tools, all at one version.
	conda []string
	// condaArgs are further arguments of the installer.
	condaArgs []string
}

// condaVersion is the version and the build of conda-forge's Kubernetes, by architecture.
var condaVersion = map[string]string{"amd64": "1.34.3=h6950dcc_0"}

// giteaVersion is the version and the build of conda-forge's Gitea, by architecture.
var giteaVersion = map[string]string{"amd64": "1.25.5=h6950dcc_0"}

// traefikVersion is the version and the build of conda-forge's Traefik, by architecture. It must support the version of the Gateway API
// that the tests install.
var traefikVersion = map[string]string{"amd64": "3.6.12=h1266ff2_0"}

// projects lists the projects with prebuilt tools. etcd is not taken from conda-forge, whose version 3.4 is too old for the API server's
// consistent reads from its cache.
var projects = []project{
	{
		name: "etcd", tools: []Tool{Etcd},
		release: "github.com/etcd-io/etcd/releases/download/" + etcdVersion + "/etcd-" + etcdVersion + "-linux-ARCH.tar.gz",
	},
	{
		name: "kubernetes", tools: []Tool{KubeAPIServer, ControllerManager, Scheduler, Kubectl, Kubelet, KubeProxy},
		release: "dl.k8s.io/" + kubernetesVersion + "/kubernetes-server-linux-ARCH.tar.gz",
		conda:   []string{"kubernetes-server", "kubernetes-node", "kubernetes-client"},
	},
	{
		name: "kwok", tools: []Tool{KWOK},
		release: "github.com/kubernetes-sigs/kwok/releases/download/" + kwokVersion + "/kwok-linux-ARCH",
	},
	{
		name: "crossplane", tools: []Tool{Crossplane},
		release: "releases.crossplane.io/stable/" + CrossplaneVersion + "/bin/linux_ARCH/crossplane",
		port:    "8080", // The RBAC manager serves its metrics on this port.
	},
	{
		name: "gitea", tools: []Tool{Gitea}, conda: []string{"gitea"},
		// The installer writes its prefix into this binary. A fixed prefix makes the checksum the same everywhere.
		condaArgs: []string{"--relocate-prefix=/opt/gitea"},
	},
	{name: "traefik", tools: []Tool{Traefik}, conda: []string{"traefik"}},
}

// projectOf returns a tool's project. A tool that is always built is a project of its own.
func projectOf(tool Tool) project {
	for _, p := range projects {
		if slices.Contains(p.tools, tool) {
			return p
		}
	}
	return project{name: string(tool), tools: []Tool{tool}}
}

// files returns the keys in pins.txt of the project's files from a source.
func (p project) files(source Source, arch string) []string {
	var files []string
	if source == Release && p.release != "" {
		files = append(files, p.releaseFile(arch))
	}
	if source == Conda && p.conda != nil && p.condaVersion(arch) != "" {
		for _, tool := range p.tools {
			files = append(files, condaFile(tool, arch))
		}
	}
	return files
}

func (p project) releaseFile(arch string) string { return strings.ReplaceAll(p.release, "ARCH", arch) }

func (p project) condaVersion(arch string) string {
	if slices.Contains(p.tools, Gitea) {
		return giteaVersion[arch]
	}
	if slices.Contains(p.tools, Traefik) {
		return traefikVersion[arch]
	}
	return condaVersion[arch]
}

func condaFile(tool Tool, arch string) string {
	return path.Join("conda-forge", arch, projectOf(tool).condaVersion(arch), string(tool))
}
