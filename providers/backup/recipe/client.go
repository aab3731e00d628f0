package recipe

import (
	"context"
	"io"
	"regexp"
	"strings"
	"time"
)

// notConnected matches the error of a PostgreSQL, MariaDB or MySQL client that could not connect to its server, and therefore did nothing.
var notConnected = regexp.MustCompile(`^\S+: (` + strings.Join([]string{
	`\S+ error: could not (translate host name|connect to database)`,
	`\S+ error: connection to server .* Connection refused`,
	`ERROR 200[235] \(\w+\):`,
	`\S+ Got error: 200[235]: .* when trying to connect`,
}, "|") + ")")

// reconnectPauses are the delays between connection attempts. They are short, because the environment may be frozen during the dump.
var reconnectPauses = []time.Duration{100 * time.Millisecond, 400 * time.Millisecond, time.Second}

// runClient runs a database client, and retries if it cannot connect. A dump opens about a dozen connections, and one lost DNS response
// would otherwise exclude it from the backup.
func (t Target) runClient(ctx context.Context, script string, out io.Writer, command ...string) error {
	for try := 0; ; try++ {
		err := t.run(ctx, strings.NewReader(script), out, command...)
		if err == nil || try == len(reconnectPauses) || !notConnected.MatchString(err.Error()) {
			return err
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(reconnectPauses[try]):
		}
	}
}

// output runs a database's client and returns the lines that it prints.
func (t Target) output(ctx context.Context, script string, command ...string) ([]string, error) {
	var out strings.Builder
	err := t.runClient(ctx, script, &out, command...)
	return lines(out.String()), err
}
