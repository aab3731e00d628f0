package serverconfig

import (
	"path"
	"strings"

	"github.com/steading-dev/steading/internal/databases"
)

// SurvivesRestart reports whether the server is a known database that has all its data on volumes after it has stopped. onVolume reports
// whether a directory of the container is on a persistent volume.
func (s Server) SurvivesRestart(onVolume func(dir string) bool) bool {
	switch {
	case !s.Runs(), s.product.Data == "", s.product.Transient:
		return false
	case s.product.InMemory:
		r := s.Redis()
		return (r.Persistence() == OnShutdown || r.Persistence() == EachWrite) && onVolume(r.Dir())
	default:
		dir := s.dataDir()
		return isKnown(dir) && onVolume(dir)
	}
}

// dataDir returns the directory of a server that writes its data to files.
func (s Server) dataDir() string {
	for i, word := range s.args {
		switch flag, value, joined := strings.Cut(word, "="); {
		case flag != "--datadir" && flag != "--dbpath" && flag != "-D":
		case joined:
			return value
		case i+1 < len(s.args):
			return s.args[i+1]
		}
	}
	switch name, _ := databases.NameAndTag(s.container.Image); {
	case s.product.Server == "postgres" && s.variables["PGDATA"] != "":
		return s.variables["PGDATA"]
	case s.isBitnami():
		return path.Join("/bitnami", name, "data")
	case s.product.Server == "postgres": // Version 18 uses another subdirectory, and requires its volume at the parent.
		return path.Join(s.product.Data, "data")
	default:
		return s.product.Data
	}
}
