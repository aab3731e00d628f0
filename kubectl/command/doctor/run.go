package doctor

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/version"
)

// Options holds the flags of the doctor command.
type Options struct {
	terminal.Streams
	Caller *client.Client
	Format string
}

// Run runs the checks and prints their results. It returns an error if any result is broken.
func (o *Options) Run(ctx context.Context) error {
	checks, err := examineFor(ctx, o.Caller)
	if err != nil {
		return err
	}
	if o.Format != "" {
		err = terminal.Encode(o.Out, o.Format, struct {
			Checks []version.Check `json:"checks"`
		}{checks})
	} else {
		s := terminal.NewScreen(o.Out)
		s.Block(wrapFinding, rowsOf(checks))
		err = s.Flush()
	}
	if err == nil && slices.ContainsFunc(checks, func(c version.Check) bool { return c.State == trace.Broken }) {
		err = errors.New("the cluster does not meet Steading's requirements")
	}
	return err
}

// examineFor runs the checks that suit the caller and the cluster.
func examineFor(ctx context.Context, c *client.Client) ([]version.Check, error) {
	if tenants := tenantsOfUser(ctx, c); len(tenants) > 0 {
		return examineTenants(ctx, c, tenants)
	}
	if registered, ok := (cluster{Caller: c}).registeredAs(ctx); ok {
		checks, err := ExamineTeamCluster(ctx, c)
		return append([]version.Check{registered}, checks...), err
	}
	return Examine(ctx, c)
}

// rowsOf returns a row for each line of each check's message, because a table joins the lines of a cell.
func rowsOf(checks []version.Check) (table terminal.Rows) {
	for _, check := range checks {
		title := check.State.Mark() + " " + check.Name
		for line := range strings.SplitSeq(check.Message, "\n") {
			table.Add(title, line)
			title = ""
		}
	}
	return table
}

// longCommand matches the start of a command that ends a line, and that can be longer than any terminal is wide.
var longCommand = regexp.MustCompile(`kubectl (steading bundles delete|patch) `)

// wrapFinding wraps a line of a finding, except for a long command at its end. Line breaks would split the command when it is pasted into a
// shell.
func wrapFinding(text string, width int) []string {
	commands := longCommand.FindAllStringIndex(text, -1)
	if commands == nil {
		return terminal.Wrap(text, width)
	}
	start := commands[len(commands)-1][0]
	return append(terminal.Wrap(text[:start], width), text[start:])
}
