package stack

import (
	"path"
	"slices"
	"strings"
)

var (
	// seededServers are started by entrypoints that first prepare their data.
	seededServers = []string{"postgres", "mysqld", "mariadbd", "mongod", "rabbitmq-server"}
	// seededImages have such an entrypoint. They are found by the last part of their name, so that those of a mirror count too.
	seededImages = []string{
		"postgres", "postgresql", "postgis", "pgvector", "timescaledb", "mysql", "mysql-server", "mariadb", "percona", "mongo", "mongodb",
		"rabbitmq", "clickhouse-server",
	}
)

// runsDatabase reports whether the container starts a server that its entrypoint may prepare first. A client from the same image
// does not.
func (p *pod) runsDatabase() bool {
	line := slices.Concat(p.Command, p.Args)
	if len(line) > 0 && path.Base(line[0]) == "docker-entrypoint.sh" {
		line = line[1:]
	}
	if len(line) > 0 && !strings.HasPrefix(line[0], "-") { // The entrypoints take flags for the image's own server.
		return isSeededServer(line)
	}
	image, _, _ := strings.Cut(p.Image, "@")
	name, _, _ := strings.Cut(path.Base(image), ":")
	return slices.Contains(seededImages, name) || isSeededServer(p.facts.Cmd)
}

func isSeededServer(line []string) bool {
	return len(line) > 0 && slices.Contains(seededServers, path.Base(line[0]))
}
