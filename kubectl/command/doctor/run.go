package doctor

import (
	"context"
	"errors"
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

// Run runs all checks and prints their results. It returns an error if any result is broken.
func (o *Options) Run(ctx context.Context) error {
	checks, err := Examine(ctx, o.Caller)
	if err != nil {
		return err
	}
	if o.Format != "" {
		err = terminal.Encode(o.Out, o.Format, struct {
			Checks []version.Check `json:"checks"`
		}{checks})
	} else {
		var table terminal.Rows
		for _, check := range checks {
			table.Add(check.State.Mark()+" "+check.Name, check.Message)
		}
		s := terminal.NewScreen(o.Out)
		s.Block(wrapFinding, table)
		err = s.Flush()
	}
	if err == nil && slices.ContainsFunc(checks, func(c version.Check) bool { return c.State == trace.Broken }) {
		err = errors.New("the cluster does not meet Steading's requirements")
	}
	return err
}

// wrapFinding wraps a finding, except for a command at its end that deletes bundles. That command can be longer than any terminal is wide,
// and line breaks would split it when it is pasted into a shell.
func wrapFinding(text string, width int) []string {
	start := strings.LastIndex(text, "kubectl steading bundles delete ")
	if start < 0 {
		return terminal.Wrap(text, width)
	}
	return append(terminal.Wrap(text[:start], width), text[start:])
}
