package probe

import (
	"context"
	"errors"
	"slices"
)

// DatabaseFlag precedes the -- of a command that checks a database, and enables [AfterSeeding].
const DatabaseFlag = "--database"

// portMapper is the port of Erlang's epmd, which opens before RabbitMQ has written its cookie.
const portMapper = 4369

var errSeeding = errors.New("the image's entrypoint still prepares the database, which has opened no port yet")

// A Database reports the startup progress of a database container.
type Database struct {
	// InScript reports whether the entrypoint script is still running and has not yet exec'd the server.
	InScript func() bool
	// Open returns the ports that accept connections from other pods.
	Open func() []int32
}

// AfterSeeding returns a check that fails while the entrypoint initializes the data, and runs then afterwards. The official images
// initialize with a temporary server that listens only on a Unix socket or localhost, against which pg_isready and mysqladmin ping would
// pass. Docker usually misses that server, because it waits one interval before its first check.
//
// The wait ends when the script is gone or a port is open. Either is enough, because a server may have no port, and an entrypoint may
// remain the server's parent.
func AfterSeeding(d Database, then Check) Check {
	return func(ctx context.Context) error {
		if d.InScript() && !slices.ContainsFunc(d.Open(), func(port int32) bool { return port != portMapper }) {
			return errSeeding
		}
		return then(ctx)
	}
}
