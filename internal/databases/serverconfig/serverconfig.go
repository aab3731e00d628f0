// Package serverconfig determines the settings of a database server from its container's command, variables and configuration file. It
// runs nothing, and does no I/O.
package serverconfig

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/databases"
)

// unknown is the placeholder for text that only the running container can resolve. It is a private-use character.
const unknown = "\uE000"

func isKnown(text string) bool { return !strings.Contains(text, unknown) }

// A Container describes how a container of a database's image starts.
type Container struct {
	Image string
	// Command is the entrypoint, followed by its arguments. It is empty if the container runs the image's command.
	Command   []string
	Variables map[string]string
	// ReadFile returns the content of a file in the container, or false if the content is not available.
	ReadFile func(name string) (string, bool)
}

// reference matches the $(NAME) with which a claim inserts the value of a Secret.
var reference = regexp.MustCompile(`\$\([A-Z][A-Z0-9_]*\)`)

var settingVariable = regexp.MustCompile(`^(PGPORT|PGDATA|MYSQL_TCP_PORT|REDIS_ARGS|VALKEY_EXTRA_FLAGS|.*_AOF_ENABLED)$`)

// Reads reports whether this package reads a variable even if the container's command does not mention it.
func Reads(variable string) bool { return settingVariable.MatchString(variable) }

// OfService returns the container of a service in a claim. The values in its Secrets are treated as unknown.
func OfService(s steading.Service) Container {
	c := Container{Image: s.Image, Variables: map[string]string{}}
	for _, word := range slices.Concat(s.Command, s.Args) {
		c.Command = append(c.Command, reference.ReplaceAllString(word, unknown))
	}
	for _, v := range s.Env {
		c.Variables[v.Name] = v.Value
		if v.From != nil {
			c.Variables[v.Name] = unknown
		}
	}
	c.ReadFile = func(name string) (string, bool) {
		i := slices.IndexFunc(s.Files, func(f steading.File) bool { return f.Path == name && f.From == nil })
		if i < 0 {
			return "", false
		}
		return s.Files[i].Content, true
	}
	return c
}

// A launch describes how a command starts the server.
type launch int

const (
	// notFound is for a command that starts something else, such as a client.
	notFound launch = iota
	// byScript is for a script whose content is not known. It is assumed to pass its arguments to the server.
	byScript
	// asChild is for a server that may not receive the container's signals.
	asChild
	// asMain is for a server that is the container's main process.
	asMain
)

// A Server holds the arguments and variables with which a container starts its database server.
type Server struct {
	container Container
	product   databases.Entry
	launch    launch
	args      []string
	variables map[string]string
	// ambiguous is true if a script has several commands that start the server. The other fields describe the last of them.
	ambiguous bool
}

// Server returns the database server that the container starts.
func (c Container) Server() Server {
	s := Server{container: c, product: databases.OfImage(c.Image), variables: map[string]string{}}
	maps.Copy(s.variables, c.Variables)
	return s.follow(c.Command, 0)
}

// Runs reports whether the container may start the server. It is false for a container that only uses the image's client.
func (s Server) Runs() bool { return s.launch != notFound }

// maxDepth limits how many nested shells are followed.
const maxDepth = 3

var (
	shells = []string{"sh", "bash", "ash", "dash"}
	// commandFlag matches the option of a shell that is followed by a script, such as -c or -ec.
	commandFlag = regexp.MustCompile(`^-[a-z]*c[a-z]*$`)
)

// follow returns the server that a command line starts.
func (s Server) follow(line []string, depth int) Server {
	line, s.variables = withoutWrappers(line, s.variables)
	if len(line) == 0 || strings.HasPrefix(line[0], "-") || strings.HasSuffix(line[0], ".conf") { // The image's entrypoint adds the server.
		return s.with(asMain, line)
	}
	program, args := path.Base(line[0]), line[1:]
	script := slices.IndexFunc(args, commandFlag.MatchString) + 1
	switch {
	case s.isServer(program):
		return s.with(asMain, args)
	case slices.Contains(shells, program) && script > 0 && script < len(args) && depth < maxDepth:
		return s.followScript(args[script], depth+1)
	case slices.Contains(shells, program) && script == 0 && len(args) > 0:
		return s.afterScript(args[1:])
	case strings.HasSuffix(program, ".sh"), strings.Contains(program, "entrypoint"), !isKnown(program):
		return s.afterScript(args)
	default:
		return s.with(notFound, nil)
	}
}

func (s Server) with(how launch, args []string) Server {
	s.launch = how
	s.args = args
	return s
}

// afterScript returns the server of a script file that has the given arguments.
func (s Server) afterScript(args []string) Server {
	if len(args) > 0 && s.isServer(path.Base(args[0])) {
		args = args[1:]
	}
	return s.with(byScript, args)
}

func (s Server) isServer(program string) bool {
	return program == s.product.Server || slices.Contains(s.product.OtherServers, program)
}

// withoutWrappers removes the leading commands that pass their signals and their remaining arguments on to another command. It also returns
// the variables of that command.
func withoutWrappers(line []string, variables map[string]string) ([]string, map[string]string) {
	variables = maps.Clone(variables)
	for len(line) > 0 {
		name, value, assigns := strings.Cut(line[0], "=")
		switch program := path.Base(line[0]); {
		case assigns && !strings.HasPrefix(name, "-"): // An argument of env.
			variables[name] = value
		case program == "gosu", program == "su-exec":
			line = line[min(1, len(line)-1):] // Also skip the user.
		case line[0] != "" && !slices.Contains([]string{"exec", "env", "docker-entrypoint.sh", "tini", "dumb-init", "--"}, program):
			return line, variables
		}
		line = line[1:]
	}
	return nil, variables
}
