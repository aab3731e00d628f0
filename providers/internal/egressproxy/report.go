package egressproxy

import (
	"context"
	"io"
	"net/http"
	"net/netip"
	"time"

	corev1 "k8s.io/api/core/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/gate/egressproto"
)

const (
	maxReport     = 64 << 10
	reportTimeout = 2 * time.Second
)

// LogOf returns a function that reads the last report from the log of a proxy's pod. It works on every cluster.
func LogOf(c corev1client.PodsGetter) func(context.Context, *corev1.Pod) ([]byte, error) {
	return func(ctx context.Context, pod *corev1.Pod) ([]byte, error) {
		last := &corev1.PodLogOptions{Container: container, TailLines: new(int64(3)), LimitBytes: new(int64(maxReport))}
		return c.Pods(pod.Namespace).GetLogs(pod.Name, last).DoRaw(ctx)
	}
}

// RequestReport requests the report from a proxy's pod on the caller's own cluster. The caller must be the proxy's [Proxy.Observer].
func RequestReport(ctx context.Context, pod *corev1.Pod) ([]byte, error) {
	address, err := netip.ParseAddr(pod.Status.PodIP)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, reportTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+netip.AddrPortFrom(address, egressproto.HTTPPort).String(), nil)
	if err != nil {
		return nil, err
	}
	request.Host = names.EgressReportHost
	response, err := (&http.Transport{DisableKeepAlives: true, MaxResponseHeaderBytes: maxReport}).RoundTrip(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close() //nolint:errcheck // A close error does not matter after reading.
	return io.ReadAll(io.LimitReader(response.Body, maxReport))
}
