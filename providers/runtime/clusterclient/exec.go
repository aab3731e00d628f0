package clusterclient

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"k8s.io/client-go/rest"
)

const (
	// execTimeout is long enough for an overloaded node to start a command. A timeout is costly: if the command that freezes a container
	// gets no response, that container is copied while it runs, or is restarted.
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
	conn, err := dialExec(ctx, transport, address)
	if err != nil {
		return nil, err
	}
	defer conn.CloseNow() //nolint:errcheck // The connection is only read, so a failed close loses no data.
	var out []byte
	err = readExec(ctx, conn, func(_ byte, text []byte) error { // The request asks only for stdout.
		out = append(out, text...)
		if len(out) > maxOutput {
			return fmt.Errorf("the command printed more than %d bytes", maxOutput)
		}
		return nil
	})
	return out, err
}
