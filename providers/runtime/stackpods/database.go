package stackpods

import (
	"path"
	"slices"
	"strings"

	"github.com/steading-dev/steading/internal/databases"
)

// runsDatabase reports whether the container starts a database server that its entrypoint may initialize first. It is false for a client
// from the same image.
func (p *pod) runsDatabase() bool {
	line := slices.Concat(p.Command, p.Args)
	if len(line) > 0 && path.Base(line[0]) == "docker-entrypoint.sh" {
		line = line[1:]
	}
	if len(line) > 0 && !strings.HasPrefix(line[0], "-") { // The entrypoints pass leading flags to the image's own server.
		return isSeededServer(line)
	}
	image, _, _ := strings.Cut(p.Image, "@")
	name, _, _ := strings.Cut(path.Base(image), ":")
	return databases.ByImageOrVariant(name).Seeded || isSeededServer(p.facts.Cmd)
}

func isSeededServer(line []string) bool {
	return len(line) > 0 && databases.ByServer(path.Base(line[0])).Seeded
}
