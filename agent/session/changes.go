package session

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"golang.org/x/crypto/ssh"

	"github.com/steading-dev/steading/agent/filechange"
)

// maxChangeResult limits the size of a changeResult in bytes, because the container's user can forge it.
const maxChangeResult = 32 << 10

// ErrNoChanges means that the agent cannot apply a [filechange.Change]. A container on a machine keeps the agent that it was created with,
// which may be older than v0.8.0.
var ErrNoChanges = errors.New("the environment's agent cannot change files")

// A changeResult is the response on a changeChannel.
type changeResult struct {
	Size    int64  `json:"size"`
	Problem string `json:"problem,omitempty"`
}

// ChangeFile has the agent apply a change, and returns the file's new size.
func ChangeFile(ctx context.Context, conn ssh.Conn, c filechange.Change) (int64, error) {
	channel, err := openChannel(ctx, conn, changeChannel, nil)
	switch refused, wasRefused := errors.AsType[*ssh.OpenChannelError](err); {
	case wasRefused && refused.Reason == ssh.UnknownChannelType:
		return 0, ErrNoChanges
	case wasRefused:
		return 0, fmt.Errorf("nothing was changed, because %s. Call again", refused.Message)
	case err != nil:
		return 0, err
	}
	defer channel.Close() //nolint:errcheck // The response is complete before the channel closes.
	defer context.AfterFunc(ctx, func() { _ = channel.Close() })()
	// The agent may respond and close the channel before it has read the final newline, so only the response shows whether this has failed.
	_ = json.NewEncoder(channel).Encode(c) //nolint:errchkjson // See above.
	var r changeResult
	if json.NewDecoder(io.LimitReader(channel, maxChangeResult)).Decode(&r) != nil {
		return 0, errors.New("the connection closed before the result arrived: call read_file to check whether the file has changed")
	}
	if r.Problem != "" {
		return 0, errors.New(r.Problem)
	}
	return r.Size, nil
}

// TryLock tries to acquire a named lock in the pod, and returns the function that releases it, or nil if the lock is taken. Closing the
// connection also releases the lock. It is a listener on an abstract socket, which the agents of all runtime charts can open.
func TryLock(conn ssh.Conn, name string) (unlock func(), _ error) {
	socket := ssh.Marshal(struct{ Path string }{"@steading-lock/" + name})
	acquired, _, err := conn.SendRequest(listenUnix, true, socket)
	if acquired {
		unlock = func() { _, _, _ = conn.SendRequest("cancel-"+listenUnix, false, socket) } // This fails only if the connection is closed.
	}
	return unlock, err
}
