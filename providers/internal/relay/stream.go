package relay

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"time"

	"github.com/coder/websocket"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/remotecommand"
)

// keepAlive is the interval between empty messages to the caller. A failed send detects a caller that disconnected while its input was not
// being read.
const keepAlive = 30 * time.Second

// Streams are the streams to and from the caller.
type Streams struct {
	Stdin          io.Reader
	Stdout, Stderr io.Writer
	// Resize delivers the latest size of the caller's terminal.
	Resize <-chan Size
}

// Size is the size of a terminal, in characters.
type Size struct {
	Width  uint16 `json:"Width"`
	Height uint16 `json:"Height"`
}

// Exited returns the error that gives the caller a command's exit code, or nil for 0.
func Exited(code int) error {
	if code == 0 {
		return nil
	}
	return &kerrors.StatusError{ErrStatus: metav1.Status{
		Status: metav1.StatusFailure, Reason: remotecommand.NonZeroExitCodeReason, Message: fmt.Sprintf("the command exited with code %d", code),
		Details: &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: remotecommand.ExitCodeCauseType, Message: strconv.Itoa(code)}}},
	}}
}

// Stream upgrades a request to the WebSocket protocol of kubectl exec, calls run, and sends run's error to the caller. run's context is
// canceled when the caller disconnects. A TCP connection uses Stdin and Stdout.
//
// The apimachinery server for this protocol is not used, because it buffers messages of up to 32 MiB in the provider's memory, which all
// tenants share. This implementation buffers no messages.
func Stream(w http.ResponseWriter, r *http.Request, run func(context.Context, Streams) error) {
	conn, err := websocket.Accept(w, r, &websocket.AcceptOptions{Subprotocols: []string{remotecommand.StreamProtocolV5Name}})
	if err != nil {
		return // Accept has written the response.
	}
	conn.SetReadLimit(-1)
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	send := func(message []byte) error { return conn.Write(ctx, websocket.MessageBinary, message) }
	to := func(channel byte) io.Writer { return &output{channel: channel, send: send} }
	stdin, typed := io.Pipe()
	in := input{stdin: typed, sizes: make(chan Size, 1)}
	go func() {
		defer cancel()
		typed.CloseWithError(in.read(ctx, conn))
	}()
	go func() {
		defer cancel()
		for ctx.Err() == nil && send([]byte{remotecommand.StreamStdOut}) == nil {
			select {
			case <-ctx.Done():
			case <-time.After(keepAlive):
			}
		}
	}()
	err = run(ctx, Streams{Stdin: stdin, Stdout: to(remotecommand.StreamStdOut), Stderr: to(remotecommand.StreamStdErr), Resize: in.sizes})
	_ = stdin.Close()
	if err := json.NewEncoder(to(remotecommand.StreamErr)).Encode(statusOf(err)); err != nil {
		_ = conn.CloseNow() // Abort: a normal closure without a status would look like success.
		return
	}
	// Ping before closing: the pong shows that the caller has read everything. Close alone waits only a few seconds, and would cut off a
	// slow reader.
	_ = conn.Ping(ctx)
	_ = conn.Close(websocket.StatusNormalClosure, "")
}

type output struct {
	channel byte
	send    func(message []byte) error
}

func (o *output) Write(p []byte) (int, error) {
	if err := o.send(append([]byte{o.channel}, p...)); err != nil {
		return 0, err
	}
	return len(p), nil
}

// input holds the destinations for the stdin data and the terminal sizes that the caller sends.
type input struct {
	stdin io.WriteCloser
	sizes chan Size
}

func (in input) read(ctx context.Context, conn *websocket.Conn) error {
	for {
		_, message, err := conn.Reader(ctx)
		if err != nil {
			return err
		}
		in.deliver(message)
		if _, err := io.Copy(io.Discard, message); err != nil {
			return err
		}
	}
}

// deliver dispatches a message by its first byte. It ignores messages that are malformed or no longer needed.
func (in input) deliver(message io.Reader) {
	var channel [1]byte
	if _, err := io.ReadFull(message, channel[:]); err != nil {
		return
	}
	switch channel[0] {
	case remotecommand.StreamStdIn:
		_, _ = io.Copy(in.stdin, message)
	case remotecommand.StreamClose:
		if _, err := io.ReadFull(message, channel[:]); err == nil && channel[0] == remotecommand.StreamStdIn {
			_ = in.stdin.Close()
		}
	case remotecommand.StreamResize:
		var size Size
		if json.NewDecoder(io.LimitReader(message, 1<<10)).Decode(&size) != nil {
			return
		}
		select {
		case <-in.sizes:
		default:
		}
		in.sizes <- size
	}
}
