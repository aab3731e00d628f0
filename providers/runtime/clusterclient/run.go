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

	"github.com/steading-dev/steading/providers/internal/complaint"
)

const (
	streamStderr = 2
	// pingEvery keeps load balancers from closing the connection of a quiet command.
	pingEvery = 20 * time.Second
	// maxTail is how much of a command's output is kept, and maxMessage what the kubelet sends at once, with room to spare.
	maxTail, maxMessage = 64 << 10, 1 << 20
)

// ErrUnfinished says that the end of a command was not seen. Kubernetes cannot stop one, so it may still run.
var ErrUnfinished = errors.New("its end was not seen")

// Output is what a command has printed.
type Output struct {
	// Complaint is the line of its stderr that says best why it has failed.
	Complaint string
	// Tail has the last lines of its stdout and stderr together.
	Tail string
}

// Run runs a command of any length in a container, as [Cluster.Exec] does.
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
		return Output{}, fmt.Errorf("the cluster answers %d to its start", answer.StatusCode)
	case err != nil: // The error has the URL, and so the command.
		return Output{}, ErrUnfinished
	}
	defer conn.CloseNow() //nolint:errcheck // It was only read.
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
	stderr complaint.Writer
	tail   []byte
	// cut is true once the tail has lost its beginning.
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
	if t.cut { // Half a line may have half a secret, which nobody could redact.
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
			_ = conn.Ping(ctx) // The reader notices a connection that is gone.
		}
	}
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
