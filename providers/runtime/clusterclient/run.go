package clusterclient

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/coder/websocket"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	streamStderr = 2
	// pingEvery keeps load balancers from closing the connection of a quiet command.
	pingEvery = 20 * time.Second
	// maxTail is how much of a command's stderr is kept, and maxMessage what the kubelet sends at once, with room to spare.
	maxTail, maxMessage = 2 << 10, 1 << 20
)

// ErrUnfinished says that the end of a command was not seen. Kubernetes cannot stop one, so it may still run.
var ErrUnfinished = errors.New("its end was not seen")

// Run runs a command of any length in a container, as [Cluster.Exec] does, and returns the last line of its stderr.
func (c *Cluster) Run(ctx context.Context, namespace, pod, container string, command []string) (string, error) {
	transport, address, err := c.execAt(ctx, namespace, pod)
	if err != nil {
		return "", err
	}
	return run(ctx, transport, address+"?"+url.Values{"container": {container}, "command": command, "stdout": {"true"}, "stderr": {"true"}}.Encode())
}

func run(ctx context.Context, transport http.RoundTripper, address string) (string, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	//nolint:bodyclose // Closing the connection closes the body.
	conn, answer, err := websocket.Dial(ctx, address, &websocket.DialOptions{HTTPClient: &http.Client{Transport: transport}, Subprotocols: []string{execProtocol}})
	switch {
	case err != nil && answer != nil:
		return "", fmt.Errorf("the cluster answers %d to its start", answer.StatusCode)
	case err != nil: // The error has the URL, and so the command.
		return "", ErrUnfinished
	}
	defer conn.CloseNow() //nolint:errcheck // It was only read.
	conn.SetReadLimit(maxMessage)
	go keepAlive(ctx, conn)
	var tail []byte
	for {
		_, message, err := conn.Read(ctx)
		switch {
		case err != nil:
			return lastLine(tail), ErrUnfinished
		case len(message) < 2:
		case message[0] == streamStderr:
			tail = append(tail, message[1:]...)
			tail = tail[max(0, len(tail)-maxTail):]
		case message[0] == streamStatus:
			return lastLine(tail), failureOf(message[1:])
		}
	}
}

func keepAlive(ctx context.Context, conn *websocket.Conn) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pingEvery):
			_ = conn.Ping(ctx) // The reader notices a connection that is gone.
		}
	}
}

func lastLine(text []byte) string {
	text = bytes.TrimSpace(text)
	return string(text[bytes.LastIndexByte(text, '\n')+1:])
}

// failureOf reads the status with which a command ends.
func failureOf(text []byte) error {
	var status metav1.Status
	if json.Unmarshal(text, &status) != nil {
		return ErrUnfinished
	}
	if status.Status == metav1.StatusSuccess {
		return nil
	}
	if d := status.Details; d != nil && len(d.Causes) > 0 && d.Causes[0].Type == "ExitCode" {
		return fmt.Errorf("exit code %.3s", d.Causes[0].Message)
	}
	// The container runtime's cause comes last, after IDs that differ from run to run.
	return fmt.Errorf("it did not start: %s", status.Message[max(0, len(status.Message)-120):])
}
