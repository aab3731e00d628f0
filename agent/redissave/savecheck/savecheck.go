// Package savecheck makes an environment's Redis and Valkey servers save their keys, and describes those that cannot. provider-runtime and
// the client library run it before a stop. It is separate from package redissave, so that the agent does not link the API types.
package savecheck

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/redissave"
	"github.com/steading-dev/steading/agent/termination"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/databases"
	"github.com/steading-dev/steading/internal/databases/serverconfig"
	"github.com/steading-dev/steading/internal/diskspace"
)

// An Exec runs a command in a container, and returns its standard output.
type Exec func(ctx context.Context, in steading.Container, command []string) ([]byte, error)

// A Failure describes the servers that cannot save their keys. Neither field quotes a container's output.
type Failure struct {
	// Cause is empty if all servers have saved.
	Cause string
	// Remedy begins with a verb in lower case.
	Remedy string
}

// serverProgram matches a command that starts a server in an image with another name.
var serverProgram = regexp.MustCompile(`\b(redis|valkey)-server\b`)

// serverOf returns the server that a container runs, and whether it is one that may save its keys.
func serverOf(c steading.Container) (serverconfig.Server, bool) {
	config := serverconfig.OfService(c.Service)
	if !databases.OfImage(c.Image).InMemory && serverProgram.MatchString(strings.Join(config.Command, " ")) {
		config.Image = "valkey" // The catalog lists both programs for this image.
	}
	s := config.Server()
	return s, databases.OfImage(config.Image).InMemory && !c.Once && s.Runs() && s.Redis().Persistence() != serverconfig.NotOnShutdown
}

// Servers returns the containers that run a server which may save its keys.
func Servers(all []steading.Container) []steading.Container {
	return slices.DeleteFunc(slices.Clone(all), func(c steading.Container) bool {
		_, saves := serverOf(c)
		return !saves
	})
}

// Run makes the servers among the containers save their keys. It ignores a server that cannot be reached, because an unreachable node or
// the agent of an earlier release must not prevent a stop.
func Run(ctx context.Context, containers []steading.Container, exec Exec) Failure {
	var causes, remedies []string
	for _, c := range Servers(containers) {
		s, _ := serverOf(c)
		port, known := s.Port()
		if !known {
			continue
		}
		var result redissave.Result
		out, err := exec(ctx, c, []string{agent.Path, redissave.Command, strconv.Itoa(int(port)), s.Redis().Dir()})
		if err == nil && json.Unmarshal(out, &result) == nil && result.Unsaved {
			f := describe(c, result)
			causes, remedies = append(causes, f.Cause), append(remedies, f.Remedy)
		}
	}
	return Failure{Cause: strings.Join(causes, "; "), Remedy: strings.Join(slices.Compact(remedies), "; ")}
}

func describe(c steading.Container, r redissave.Result) Failure {
	server, volume := "service "+c.Name, serverconfig.MountOf(c.Service, r.Dir).Volume
	if c.IsRuntime() {
		server = "the runtime"
	}
	subject := "volume " + volume
	if volume == "" {
		subject = "the home volume"
	}
	f := Failure{
		Cause:  fmt.Sprintf("Redis in %s cannot save its keys to %s", server, subject),
		Remedy: "delete files on " + subject + ", or raise " + diskspace.SizeField(volume),
	}
	switch r.Volume {
	case termination.Full, termination.OutOfInodes:
		f.Cause += ", which " + string(r.Volume)
	case termination.ReadOnly:
		f.Cause += ", which " + string(r.Volume)
		f.Remedy = "take a backup with kubectl steading backup, and restore it after the next start"
	default:
		f.Remedy = "read the cause in the log of " + server + "; if the snapshot does not fit, " + f.Remedy
	}
	return f
}
