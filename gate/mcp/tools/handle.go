package tools

import (
	"fmt"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// A commandRef locates a command. Its text form is the command's handle, so that any server can find the command.
type commandRef struct {
	environment, service, id string
	// owner is a prefix of the command's owner.
	owner string
}

func newCommandRef(e *steading.Environment, service, owner, id string) commandRef {
	return commandRef{environment: client.NameOf(e), service: service, id: id, owner: fmt.Sprintf("%.6s", owner)}
}

func (r commandRef) String() string {
	return strings.TrimSuffix(r.environment+":"+r.service+":"+r.id+"."+r.owner, ".")
}

func parseHandle(text string) (commandRef, error) {
	parts := strings.Split(text, ":")
	if len(parts) != 3 {
		return commandRef{}, fmt.Errorf("no command has the handle %.40q: copy the handle from run_command or list_environments", text)
	}
	id, owner, _ := strings.Cut(parts[2], ".")
	return commandRef{environment: parts[0], service: parts[1], id: id, owner: owner}, nil
}

// owners returns the owners whose commands the coding agent can follow, beginning with this server's. Each session has its own table in a
// container, so that revoking the session terminates exactly the commands that it has started.
func (s *Server) owners() []string {
	if s.Hosted == nil || s.Hosted.OtherSessions == nil {
		return []string{s.owner}
	}
	return append([]string{s.owner}, s.Hosted.OtherSessions()...)
}

// ownerOf returns the owner whose table to search for a command. A handle cannot select the table of another coding agent.
func (s *Server) ownerOf(ref commandRef) string {
	for _, owner := range s.owners() {
		if strings.HasPrefix(owner, ref.owner) {
			return owner
		}
	}
	return s.owner
}
