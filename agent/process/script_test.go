//go:build linux

package process

import (
	"strings"
	"testing"
)

func TestAnEntrypointIsAScriptUntilItBecomesTheServer(t *testing.T) {
	// Each process is the child of the one before it.
	for lines, want := range map[string]bool{
		"bash /usr/local/bin/docker-entrypoint.sh postgres; postgres -c listen_addresses=": true,
		"agent init 10 docker-entrypoint.sh mysqld; /bin/sh /entrypoint mysqld; mysqld":    true,
		"postgres; sh -c archive":                      false,
		"agent init 10 docker-entrypoint.sh; mariadbd": false,
		"bash": false,
	} {
		var all table
		for i, line := range strings.Split(lines, "; ") {
			command := strings.Fields(line)
			all = append(all, process{pid: i + 1, parent: i, name: command[0], command: command})
		}
		if got := all.inScript(); got != want {
			t.Errorf("%s: got %t", lines, got)
		}
	}
}
