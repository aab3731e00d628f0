package local

import (
	"context"
	"net/http"
)

// kubeProxyConfig is kube-proxy's configuration. It does not change the conntrack settings, because they apply to the whole machine.
const kubeProxyConfig = `apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: iptables
hostnameOverride: ${NODE}
clusterCIDR: ${PODS}
clientConnection: {kubeconfig: ${INSIDE}/kube-proxy.kubeconfig}
conntrack: {maxPerCore: 0, min: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}
healthzBindAddress: ${NODE_ADDRESS}:10256
metricsBindAddress: 127.0.0.1:10249
`

// startKubeProxy starts kube-proxy, which makes Services reachable from the node and from the machine.
func (p *Plane) startKubeProxy(ctx context.Context) error {
	if err := p.writeNodeConfig("kube-proxy.yaml", kubeProxyConfig); err != nil {
		return err
	}
	if err := p.nodeKubeconfig("kube-proxy", "system:kube-proxy"); err != nil {
		return err
	}
	program, err := p.copyToNode(p.tools.Path(KubeProxy))
	if err != nil {
		return err
	}
	c := p.onNode("kube-proxy", program, "--config="+nodeMountPoint+"/kube-proxy.yaml")
	c.Ready = func(ctx context.Context) error {
		return get(ctx, http.DefaultClient, "http://"+p.subnet.Node()+":10256/healthz")
	}
	return p.Supervisor.Start(ctx, c)
}
