package clusterclient

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"

	"github.com/coder/websocket"

	"github.com/steading-dev/steading/providers/internal/stderrcause"
)

const streamStdin = 0

// Stream runs a command in a container, as [Cluster.Exec] does, and returns a stream connected to its stdin and stdout. The stream stays
// open until ctx is done or it is closed.
func (c *Cluster) Stream(ctx context.Context, namespace, pod, container string, command []string) (io.ReadWriteCloser, error) {
	transport, address, err := c.execAt(ctx, namespace, pod)
	if err != nil {
		return nil, err
	}
	query := url.Values{"container": {container}, "command": command, "stdin": {"true"}, "stdout": {"true"}, "stderr": {"true"}}
	options := &websocket.DialOptions{HTTPClient: &http.Client{Transport: transport}, Subprotocols: []string{execProtocol}}
	conn, _, err := websocket.Dial(ctx, address+"?"+query.Encode(), options) //nolint:bodyclose // Closing the connection closes the body.
	if err != nil {
		return nil, fmt.Errorf("cannot run %s in pod %s: %w", command[0], pod, err)
	}
	conn.SetReadLimit(maxMessage)
	output, printed := io.Pipe()
	s := &stream{PipeReader: output, conn: conn, send: func(message []byte) error { return conn.Write(ctx, websocket.MessageBinary, message) }}
	context.AfterFunc(ctx, func() { _ = s.Close() })
	go func() { printed.CloseWithError(copyOutput(ctx, printed, conn)) }()
	return s, nil
}

type stream struct {
	*io.PipeReader

	conn *websocket.Conn
	send func([]byte) error
}

func (s *stream) Write(p []byte) (int, error) {
	if err := s.send(append([]byte{streamStdin}, p...)); err != nil {
		return 0, err
	}
	return len(p), nil
}

func (s *stream) Close() error { return errors.Join(s.PipeReader.Close(), s.conn.CloseNow()) }

// copyOutput copies the command's stdout until the command exits. It returns nil if the command succeeded.
func copyOutput(ctx context.Context, to io.Writer, conn *websocket.Conn) error {
	var stderr stderrcause.Writer
	for {
		_, message, err := conn.Read(ctx)
		switch {
		case err != nil:
			return ErrUnfinished
		case len(message) < 2:
		case message[0] == streamStderr:
			_, _ = stderr.Write(message[1:])
		case message[0] == streamStatus:
			err := failureOf(message[1:])
			if said := stderr.String(); err != nil && said != "" {
				return errors.New(said)
			}
			return err
		default:
			if _, err := to.Write(message[1:]); err != nil {
				return err
			}
		}
	}
}
