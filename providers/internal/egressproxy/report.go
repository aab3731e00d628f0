package egressproxy

import (
	"context"
	"net"
	"net/netip"

	corev1 "k8s.io/api/core/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/steading-dev/steading/gate/egressproto"
)

// A ReportFunc returns the last report of a proxy's pod, or false if it is unavailable.
type ReportFunc func(context.Context, *corev1.Pod) (egressproto.Report, bool)

// LogOf returns a function that reads the report from the pod's log. It works on every cluster.
func LogOf(c corev1client.PodsGetter) ReportFunc {
	return func(ctx context.Context, pod *corev1.Pod) (egressproto.Report, bool) {
		last := &corev1.PodLogOptions{Container: container, TailLines: new(int64(3)), LimitBytes: new(int64(egressproto.MaxReport))}
		log, _ := c.Pods(pod.Namespace).GetLogs(pod.Name, last).DoRaw(ctx) // After an error, the log contains no report.
		return egressproto.LastReport(log)
	}
}

// RequestReport requests the report from a proxy's pod on the caller's own cluster. The caller must be the proxy's [Proxy.Observer].
func RequestReport(ctx context.Context, pod *corev1.Pod) (egressproto.Report, bool) {
	address, err := netip.ParseAddr(pod.Status.PodIP)
	if err != nil {
		return egressproto.Report{}, false
	}
	return egressproto.FetchReport(ctx, func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, netip.AddrPortFrom(address, egressproto.HTTPPort).String())
	})
}
