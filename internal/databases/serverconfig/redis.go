package serverconfig

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/internal/databases"
)

// A directive is one setting of a Redis server, with its name in lower case.
type directive struct {
	name   string
	values []string
}

// Redis holds the configuration of a Redis or Valkey server.
type Redis struct {
	server     Server
	directives []directive
	// Unread names a source of settings that could not be read, such as "its command". It is empty if all settings are known.
	Unread string
}

const ownCommand = "its command"

// Redis returns the configuration of a server that takes the arguments of redis-server: an optional file, followed by --NAME VALUE...
func (s Server) Redis() *Redis {
	r, args := &Redis{server: s}, s.args
	if s.launch == notFound || s.ambiguous {
		r.Unread = ownCommand
	}
	if len(args) > 0 && !strings.HasPrefix(args[0], "--") {
		r.readFile(args[0])
		args = args[1:]
	}
	r.readArguments(slices.Concat(args, strings.Fields(s.variables["REDIS_ARGS"]), strings.Fields(s.variables["VALKEY_EXTRA_FLAGS"])))
	if r.has("include") {
		r.Unread = "an included configuration file"
	}
	return r
}

func (r *Redis) readFile(name string) {
	content, ok := r.server.container.ReadFile(name)
	switch {
	case !isKnown(name), name == "-":
		r.Unread = ownCommand
	case !ok:
		r.Unread = "its configuration file"
	}
	for line := range strings.Lines(content) {
		line = strings.TrimSpace(line)
		if line != "" && !strings.HasPrefix(line, "#") {
			r.directives = append(r.directives, parseDirective(line))
		}
	}
}

func (r *Redis) readArguments(args []string) {
	for i, word := range args {
		line, isName := strings.CutPrefix(word, "--")
		switch {
		case isName && line != "":
			r.directives = append(r.directives, parseDirective(line))
		case i == 0 || len(r.directives) == 0:
			r.Unread = ownCommand
		default:
			last := &r.directives[len(r.directives)-1]
			if !isKnown(word) && len(last.values) > 0 { // The word may be another option.
				r.Unread = ownCommand
			}
			last.values = append(last.values, word)
		}
	}
}

// parseDirective parses a line of a configuration file. It supports quotes only around the whole value.
func parseDirective(line string) directive {
	words := strings.Fields(line)
	if len(words) == 0 {
		return directive{}
	}
	d := directive{name: strings.ToLower(words[0]), values: words[1:]}
	rest := strings.TrimSpace(strings.TrimPrefix(strings.TrimSpace(line), words[0]))
	switch unquoted, err := strconv.Unquote(rest); {
	case len(rest) > 1 && strings.HasPrefix(rest, "'") && strings.HasSuffix(rest, "'"):
		d.values = []string{strings.ReplaceAll(rest[1:len(rest)-1], `\'`, "'")}
	case strings.HasPrefix(rest, `"`) && err == nil:
		d.values = []string{unquoted}
	case strings.HasPrefix(rest, `"`):
		d.values = []string{unknown}
	}
	return d
}

func (r *Redis) has(name string) bool {
	return slices.ContainsFunc(r.directives, func(d directive) bool { return d.name == name })
}

// value returns the first value of the last directive with this name, or "".
func (r *Redis) value(name string) string {
	for _, d := range slices.Backward(r.directives) {
		if d.name == name {
			return cmp.Or(d.values[:min(1, len(d.values))]...)
		}
	}
	return ""
}

func (r *Redis) isOn(name string) bool { return strings.EqualFold(r.value(name), "yes") }

// Password returns the password of the default user, or "" if there is none. It returns false if the password cannot be determined.
func (r *Redis) Password() (string, bool) {
	password := r.value("requirepass")
	return password, isKnown(password)
}

// dumpCommands lists the commands that the recipe needs to dump and to restore a server.
var dumpCommands = []string{"AUTH", "DBSIZE", "DUMP", "ECHO", "INFO", "PTTL", "RESTORE", "SCAN", "SELECT", "UNLINK"}

// DumpObstacle describes a setting that prevents a dump or its restore. It returns "" if there is none.
func (r *Redis) DumpObstacle() string {
	renames := func(d directive) bool {
		return d.name == "rename-command" && len(d.values) > 0 && slices.Contains(dumpCommands, strings.ToUpper(d.values[0]))
	}
	switch {
	case r.has("aclfile"), r.has("user"):
		return "it has access control lists"
	case r.isOn("cluster-enabled"), r.has("sentinel"):
		return "it is part of a cluster"
	case r.has("replicaof"), r.has("slaveof"):
		return "it is a replica"
	case slices.ContainsFunc(r.directives, renames):
		return "it renames a command that a dump needs"
	default:
		return ""
	}
}

// A Persistence describes when a server writes its keys to files.
type Persistence int

// Values of Persistence.
const (
	// Uncertain is for a server whose settings are not known, or that may not receive the signal to shut down.
	Uncertain Persistence = iota
	// NotOnShutdown is for a server that loses its recent keys when it stops.
	NotOnShutdown
	// OnShutdown is for a server that writes a snapshot when it stops.
	OnShutdown
	// EachWrite is for a server with an append-only file (AOF).
	EachWrite
)

// Persistence returns when the server writes its keys to the directory [Redis.Dir].
func (r *Redis) Persistence() Persistence {
	s := r.server
	name, tag := databases.NameAndTag(s.container.Image)
	// Before version 6.2, any argument disables the default snapshots.
	savesByDefault := len(s.args) == 0 || name != "redis" || databases.MajorVersion(tag) == 0 || databases.MajorVersion(tag) > 6
	switch {
	case r.isOn("appendonly"), r.server.isBitnami() && !r.has("appendonly") && cmp.Or(s.variables[strings.ToUpper(name)+"_AOF_ENABLED"], "yes") == "yes":
		return EachWrite
	case r.has("save") && r.value("save") == "", strings.EqualFold(r.value("shutdown-on-sigterm"), "nosave"):
		return NotOnShutdown
	case r.Unread != "", s.launch != asMain, r.server.isBitnami(), !slices.Contains(s.product.Images, name), !isKnown(r.value("save")):
		return Uncertain
	case r.has("save"), savesByDefault:
		return OnShutdown
	default:
		return Uncertain
	}
}

// Dir returns the directory in which the server writes its files.
func (r *Redis) Dir() string {
	dir := r.server.product.Data
	if name, _ := databases.NameAndTag(r.server.container.Image); r.server.isBitnami() {
		dir = path.Join("/bitnami", name, "data")
	}
	if own := r.value("dir"); path.IsAbs(own) {
		return path.Clean(own)
	}
	return path.Join(dir, r.value("dir"))
}

// isBitnami reports whether the image is one of Bitnami's, which have other defaults than the server.
func (s Server) isBitnami() bool {
	return strings.HasPrefix(path.Base(path.Dir(s.container.Image)), "bitnami")
}
