package probe

import (
	"context"
	"errors"
	"slices"
)

// DatabaseFlag stands before the -- of a command that checks a database, and asks for [AfterSeeding].
const DatabaseFlag = "--database"

// portMapper is the port of Erlang's epmd, which opens before RabbitMQ has written its cookie.
const portMapper = 4369

var errSeeding = errors.New("the image's entrypoint still prepares the database, which has opened no port yet")

// A Database tells how far a database's container is.
type Database struct {
	// InScript reports whether the entrypoint has yet to become the server.
	InScript func() bool
	// Open returns the ports that accept connections from other pods.
	Open func() []int32
}

// AfterSeeding holds a check back while the entrypoint prepares the data. The official images do that with a temporary server that has
// only a Unix socket or localhost, against which pg_isready and mysqladmin ping would pass. Docker mostly misses that server, since it
// waits one interval before its first check.
//
// Either sign ends the wait: a server may have no port, and an entrypoint may stay the server's parent.
func AfterSeeding(d Database, then Check) Check {
	return func(ctx context.Context) error {
		if d.InScript() && !slices.ContainsFunc(d.Open(), func(port int32) bool { return port != portMapper }) {
			return errSeeding
		}
		return then(ctx)
	}
}
