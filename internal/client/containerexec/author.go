package containerexec

import (
	"context"
	"os/exec"
	"strings"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/session"
)

// AgentArguments returns the arguments that pass a git identity and the caller's login session to the agent in the pod.
func (p Pod) AgentArguments(author session.Author) []string {
	return append(author.Args(), p.SessionArguments()...)
}

// SessionArguments returns the agent arguments that associate a connection with the caller's login session, or nil if there is no session.
func (p Pod) SessionArguments() []string {
	if p.Session == "" {
		return nil
	}
	return []string{agent.SessionArgument(p.Session)}
}

// GitAuthor returns the git identity that applies in the working directory.
func GitAuthor(ctx context.Context) session.Author {
	return session.Author{Name: gitSetting(ctx, "user.name"), Email: gitSetting(ctx, "user.email")}
}

// gitSetting returns the value of a git configuration key in the working directory, or "".
func gitSetting(ctx context.Context, key string) string {
	value, _ := exec.CommandContext(ctx, "git", "config", "--get", key).Output() //nolint:gosec // The keys are fixed.
	return strings.TrimSpace(string(value))
}
