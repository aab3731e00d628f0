package clusterclient

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/coder/websocket"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
)

const (
	// execProtocol is the WebSocket subprotocol for exec. The first byte of each message is the stream number.
	execProtocol               = "v4.channel.k8s.io"
	streamStdout, streamStatus = 1, 3

	// execTimeout is long enough for an overloaded node to start a command. A timeout is costly: if the command that freezes a container
	// gets no response, that container is restarted.
	execTimeout = 25 * time.Second
	maxOutput   = 16 << 10
)

// Exec runs a short command in a container, as the deployer of its namespace, and returns its output. Unlike client-go's executor, it uses
// the cluster's transport, which checks IP addresses and rejects redirects.
func (c *Cluster) Exec(ctx context.Context, namespace, pod, container string, command []string) ([]byte, error) {
	transport, address, err := c.execAt(ctx, namespace, pod)
	if err != nil {
		return nil, err
	}
	out, err := exec(ctx, transport, address+"?"+url.Values{"container": {container}, "command": command, "stdout": {"true"}}.Encode())
	if err != nil {
		return nil, fmt.Errorf("cannot run %s in pod %s: %w", command[0], pod, err)
	}
	return out, nil
}

// execAt returns the deployer's transport, and the URL of a pod's exec subresource.
func (c *Cluster) execAt(ctx context.Context, namespace, pod string) (http.RoundTripper, string, error) {
	cfg, err := c.Deployer(ctx, namespace)
	if err != nil {
		return nil, "", err
	}
	transport, err := rest.TransportFor(cfg)
	if err != nil {
		return nil, "", err
	}
	address, err := url.JoinPath(cfg.Host, "api/v1/namespaces", namespace, "pods", pod, "exec")
	return transport, address, err
}

func exec(ctx context.Context, transport http.RoundTripper, address string) ([]byte, error) {
	// The context is canceled instead of timing out, so that one slow node does not trip the whole cluster's breaker.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer time.AfterFunc(execTimeout, cancel).Stop()
	//nolint:bodyclose // Closing the connection closes the body.
	conn, _, err := websocket.Dial(ctx, address, &websocket.DialOptions{HTTPClient: &http.Client{Transport: transport}, Subprotocols: []string{execProtocol}})
	if err != nil {
		return nil, err
	}
	defer conn.CloseNow() //nolint:errcheck // The connection is only read, so a failed close loses no data.
	conn.SetReadLimit(maxOutput)
	var out []byte
	for len(out) <= maxOutput {
		_, message, err := conn.Read(ctx)
		switch {
		case err != nil:
			return nil, err
		case len(message) < 2:
		case message[0] == streamStdout:
			out = append(out, message[1:]...)
		case message[0] == streamStatus:
			status := metav1.Status{}
			if json.Unmarshal(message[1:], &status) != nil || status.Status != metav1.StatusSuccess {
				return nil, fmt.Errorf("the command failed: %.300s", status.Message)
			}
			return out, nil
		}
	}
	return nil, fmt.Errorf("the command printed more than %d bytes", maxOutput)
}
