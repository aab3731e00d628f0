package probe

import (
	"context"
	"errors"
	"slices"
)

// DatabaseFlag is the flag of the probe command that enables [AfterSeeding]. It is passed before the "--" that starts the database's check
// command.
const DatabaseFlag = "--database"

// portMapper is the port of Erlang's epmd. It does not count as an open database port, because epmd listens before RabbitMQ has written its
// cookie.
const portMapper = 4369

var errSeeding = errors.New("the image's entrypoint is still initializing the database, which is not listening on a port yet")

// A Database reports the startup progress of a database container.
type Database struct {
	// InScript reports whether the entrypoint script is still running and has not yet exec'd the server.
	InScript func() bool
	// Open returns the ports that accept connections from other pods.
	Open func() []int32
}

// AfterSeeding returns a check that fails while the image's entrypoint initializes the database, and afterwards runs the check that is
// passed as the second argument. The official images initialize the database with a temporary server that listens only on a Unix socket or
// localhost. pg_isready and mysqladmin ping would pass against that server. Under Docker, checks usually miss that server, because Docker
// waits one interval before its first check.
//
// Initialization counts as complete when the entrypoint script has exited or a port is open. Either is enough, because a database server
// may have no port, and an entrypoint may remain the server's parent.
func AfterSeeding(d Database, then Check) Check {
	return func(ctx context.Context) error {
		if d.InScript() && !slices.ContainsFunc(d.Open(), func(port int32) bool { return port != portMapper }) {
			return errSeeding
		}
		return then(ctx)
	}
}
