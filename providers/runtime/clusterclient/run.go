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

	"github.com/steading-dev/steading/providers/internal/stderrcause"
)

const (
	streamStderr = 2
	// pingEvery is the ping interval that prevents load balancers from closing the connection of a command without output.
	pingEvery = 20 * time.Second
	// maxTail is how many bytes at the end of a command's output are retained. maxMessage is the maximum size of one message from the
	// kubelet, with a generous margin.
	maxTail, maxMessage = 64 << 10, 1 << 20
)

// ErrUnfinished means that a command's exit status was not received. Kubernetes cannot stop a command, so it may still be running.
var ErrUnfinished = errors.New("the command's exit status was not received")

// Output holds the captured output of a command.
type Output struct {
	// Complaint is the line of stderr that best explains the failure.
	Complaint string
	// Tail contains the last lines of stdout and stderr, interleaved.
	Tail string
}

// Run runs a command in a container as [Cluster.Exec] does, but without a timeout.
func (c *Cluster) Run(ctx context.Context, namespace, pod, container string, command []string) (Output, error) {
	transport, address, err := c.execAt(ctx, namespace, pod)
	if err != nil {
		return Output{}, err
	}
	return run(ctx, transport, address+"?"+url.Values{"container": {container}, "command": command, "stdout": {"true"}, "stderr": {"true"}}.Encode())
}

func run(ctx context.Context, transport http.RoundTripper, address string) (Output, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	//nolint:bodyclose // Closing the connection closes the body.
	conn, answer, err := websocket.Dial(ctx, address, &websocket.DialOptions{HTTPClient: &http.Client{Transport: transport}, Subprotocols: []string{execProtocol}})
	switch {
	case err != nil && answer != nil:
		return Output{}, fmt.Errorf("the cluster returned status %d for the exec request", answer.StatusCode)
	case err != nil: // Do not return err: it contains the URL, which includes the command.
		return Output{}, ErrUnfinished
	}
	defer conn.CloseNow() //nolint:errcheck // The connection is only read, so a failed close loses no data.
	conn.SetReadLimit(maxMessage)
	go keepAlive(ctx, conn)
	printed := &transcript{}
	for {
		_, message, err := conn.Read(ctx)
		switch {
		case err != nil:
			return printed.output(), ErrUnfinished
		case len(message) < 2:
		case message[0] == streamStatus:
			return printed.output(), failureOf(message[1:])
		default:
			printed.add(message[0], message[1:])
		}
	}
}

// A transcript collects the [Output] of a command.
type transcript struct {
	stderr stderrcause.Writer
	tail   []byte
	// cut is true once the beginning of the output has been dropped.
	cut bool
}

func (t *transcript) add(stream byte, text []byte) {
	if stream == streamStderr {
		_, _ = t.stderr.Write(text)
	}
	t.tail = append(t.tail, text...)
	if over := len(t.tail) - maxTail; over > 0 {
		t.tail = t.tail[over:]
		t.cut = true
	}
}

func (t *transcript) output() Output {
	tail := t.tail
	if t.cut { // Drop the partial first line: it may contain part of a secret, which could not be redacted.
		_, tail, _ = bytes.Cut(tail, []byte("\n"))
	}
	return Output{Complaint: t.stderr.String(), Tail: string(tail)}
}

func keepAlive(ctx context.Context, conn *websocket.Conn) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pingEvery):
			_ = conn.Ping(ctx) // Ignore the error: the read loop detects a closed connection.
		}
	}
}

// failureOf converts a command's final status message to an error, or nil on success.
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
	// Return only the end of the message: the container runtime puts the cause last, after IDs that differ from run to run.
	return fmt.Errorf("the command did not start: %s", status.Message[max(0, len(status.Message)-120):])
}
