package local

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"k8s.io/client-go/tools/clientcmd/api"
)

// kubeletConfig is the kubelet's configuration. It does not change the machine's settings.
const kubeletConfig = `apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication:
  anonymous: {enabled: false}
  webhook: {enabled: true}
  x509: {clientCAFile: ${INSIDE}/pki/ca.crt}
authorization: {mode: Webhook}
tlsCertFile: ${INSIDE}/pki/tls.crt
tlsPrivateKeyFile: ${INSIDE}/pki/tls.key
clusterDomain: cluster.local
clusterDNS: [${DNS}]
resolvConf: ""
containerRuntimeEndpoint: unix://${INSIDE}/containerd/containerd.sock
cgroupDriver: cgroupfs
cgroupRoot: /${CGROUP}
failCgroupV1: false
failSwapOn: false
enforceNodeAllocatable: []
podLogsDir: ${INSIDE}/logs
volumePluginDir: ${INSIDE}/kubelet/volumeplugins
${EVICTION}`

// noEviction turns off eviction, because pods are rarely the cause of a full disk or exhausted memory on a developer's machine.
const noEviction = `imageGCHighThresholdPercent: 100
evictionHard:
  memory.available: "0%"
  nodefs.available: "0%"
  nodefs.inodesFree: "0%"
  imagefs.available: "0%"
  imagefs.inodesFree: "0%"
`

// kubeletAccess lets the API server call the kubelet for logs, exec and port forwarding.
const kubeletAccess = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "steading-local:kubelet"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:kubelet-api-admin"}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: "steading-local:kube-apiserver"}]
`

// startKubelet starts the kubelet, which authenticates as the node's Kubernetes user.
func (p *Plane) startKubelet(ctx context.Context) error {
	access, err := parseObjects([]byte(kubeletAccess))
	if err != nil {
		return err
	}
	if err := p.Apply(ctx, access...); err != nil {
		return err
	}
	serving, err := p.ca.server("kubelet", NodeName, p.subnet.Node())
	if err != nil {
		return fmt.Errorf("cannot create the kubelet's certificate: %w", err)
	}
	if err := serving.write(p.nodeFile("pki"), p.ca.pem); err != nil {
		return fmt.Errorf("cannot write the kubelet's certificate: %w", err)
	}
	if err := p.writeNodeConfig("kubelet.yaml", kubeletConfig); err != nil {
		return err
	}
	if err := p.nodeKubeconfig("kubelet", "system:node:"+NodeName, "system:nodes"); err != nil {
		return err
	}
	program, err := p.copyToNode(p.tools.Path(Kubelet))
	if err != nil {
		return err
	}
	c := p.onNode("kubelet", program,
		"--config="+nodeMountPoint+"/kubelet.yaml", "--kubeconfig="+nodeMountPoint+"/kubelet.kubeconfig", "--root-dir="+nodeMountPoint+"/kubelet",
		"--hostname-override="+NodeName, "--node-ip="+p.subnet.Node())
	c.Env = tuningEnv()
	c.Ready = p.healthy("https://"+p.subnet.Node()+":10250/healthz", "admin")
	return p.Supervisor.Start(ctx, c)
}

// nodeKubeconfig writes a user's kubeconfig into the node's folder.
func (p *Plane) nodeKubeconfig(file, user string, groups ...string) error {
	c, err := p.ca.client(user, groups...)
	if err != nil {
		return fmt.Errorf("cannot create a certificate for %s: %w", user, err)
	}
	auth := api.AuthInfo{ClientCertificateData: c.cert, ClientKeyData: c.key}
	return writeKubeconfig(p.nodeFile(file+".kubeconfig"), p.name, p.server, p.ca.pem, auth)
}

// copyToNode copies a program to the node's directory, and returns its path on the node. The copy is needed because the node's mounts may
// hide the user's cache directory.
func (p *Plane) copyToNode(program string) (string, error) {
	tool := filepath.Base(program)
	b, err := os.ReadFile(program) //nolint:gosec // The path of a tool.
	if err != nil {
		return "", fmt.Errorf("cannot copy %s to the node: %w", tool, err)
	}
	to := p.nodeFile("bin/" + tool)
	if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
		return "", fmt.Errorf("cannot copy %s to the node: %w", tool, err)
	}
	if err := os.WriteFile(to, b, 0o700); err != nil { //nolint:gosec // A program has to be executable.
		return "", fmt.Errorf("cannot copy %s to the node: %w", tool, err)
	}
	return nodeMountPoint + "/bin/" + tool, nil
}
