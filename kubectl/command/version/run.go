package version

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"
	"strings"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// Options holds the options of the version command.
type Options struct {
	terminal.Streams
	Caller *client.Client
	// Plugin is the plugin's own version.
	Plugin string
	Format string
	// ClientOnly shows only the plugin's version, without contacting a cluster.
	ClientOnly bool
}

// Run shows the versions.
func (o *Options) Run(ctx context.Context) (err error) {
	report := &Report{Plugin: o.Plugin}
	if !o.ClientOnly {
		err = report.Read(ctx, o.Caller, http.DefaultClient)
	}
	// Like kubectl version, show the plugin's version even if the cluster does not respond.
	if failure := showVersion(o.Out, o.Format, report); failure != nil {
		return errors.Join(err, failure)
	}
	return err
}

func showVersion(out io.Writer, format string, r *Report) error {
	if format != "" {
		return terminal.Encode(out, format, r)
	}
	s, versions := terminal.NewScreen(out), terminal.Rows{{"Plugin", r.Plugin}}
	if r.Kubernetes != "" {
		versions.Add("Platform", cmp.Or(r.Platform, "unknown"))
		versions.Add("Kubernetes", r.Kubernetes)
	}
	var packages, checks terminal.Rows
	for _, p := range r.Packages {
		health := trace.Good.Mark() + " Healthy"
		if !p.Healthy {
			health = trace.Broken.Mark() + " " + cmp.Or(p.Message, "Not healthy yet")
		}
		packages.Add(p.Name, p.Version, health)
	}
	for _, c := range r.Checks {
		label := c.State.Mark() + " " + c.Name
		for line := range strings.SplitSeq(c.Message, "\n") {
			checks.Add(label, line)
			label = ""
		}
	}
	s.Block(terminal.Cut, versions)
	s.Block(terminal.Wrap, packages)
	s.Block(terminal.Wrap, checks)
	return s.Flush()
}
