// Package podport connects to a port of a pod through the API server, as kubectl port-forward does.
package podport

import (
	"errors"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/client-go/transport/spdy"
	"k8s.io/streaming/pkg/httpstream"
)

// Dial connects to the URL of a pod's portforward subresource.
func Dial(cfg *rest.Config, at *url.URL) (httpstream.Connection, error) {
	first, err := portforward.NewSPDYOverWebsocketDialerForStreaming(at, cfg)
	if err != nil {
		return nil, err
	}
	transport, upgrader, err := spdy.RoundTripperFor(cfg)
	if err != nil {
		return nil, err
	}
	second := spdy.NewDialerForStreaming(upgrader, &http.Client{Transport: transport}, http.MethodPost, at)
	needsSPDY := func(err error) bool { return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err) }
	remote, _, err := portforward.NewFallbackDialerForStreaming(first, second, needsSPDY).Dial(portforward.PortForwardProtocolV1Name)
	return remote, err
}

// Connect returns a connection to a port of a pod. If nothing listens on the port, the connection is closed.
func Connect(cfg *rest.Config, namespace, pod string, port int) (net.Conn, error) {
	server, _, err := rest.DefaultServerUrlFor(cfg)
	if err != nil {
		return nil, err
	}
	remote, err := Dial(cfg, server.JoinPath("/api/v1/namespaces", namespace, "pods", pod, "portforward"))
	if err != nil {
		return nil, err
	}
	near, far := net.Pipe()
	go func() {
		_ = Carry(remote, strconv.Itoa(port), far) // The caller reports the closed connection.
		_ = far.Close()
		_ = remote.Close()
	}()
	return near, nil
}

// Carry copies between conn and the port, over the two streams that the kubelet expects for a connection.
func Carry(remote httpstream.Connection, port string, conn io.ReadWriter) error {
	open := func(kind string) (httpstream.Stream, error) {
		h := http.Header{}
		h.Set(corev1.StreamType, kind)
		h.Set(corev1.PortHeader, port)
		h.Set(corev1.PortForwardRequestIDHeader, "0")
		return remote.CreateStream(h)
	}
	failure, err := open(corev1.StreamTypeError)
	if err != nil {
		return err
	}
	data, err := open(corev1.StreamTypeData)
	if err != nil {
		return err
	}
	message := make(chan []byte, 1)
	go func() {
		text, _ := io.ReadAll(failure)
		message <- text
	}()
	go func() {
		_, _ = io.Copy(data, conn)
		_ = data.Close()
	}()
	_, err = io.Copy(conn, data)
	_ = data.Reset() // Reset, because unread data would block the error stream.
	if text := <-message; len(text) > 0 {
		return errors.New(string(text))
	}
	return err
}
