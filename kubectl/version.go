package kubectl

import (
	"cmp"
	"errors"
	"io"
	"net/http"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
	"github.com/steading-dev/steading/kubectl/version"
)

func versionCommand(c *caller.Caller) *cobra.Command {
	var (
		format string
		client bool
	)
	cmd := &cobra.Command{
		Use:   "version",
		Short: "Show the platform's version, whether its parts and the plugin fit, and the newest release",
		Example: `  # Is everything of one version, and is there a newer one?
  kubectl steading version

  # Only the plugin's version, for a script
  kubectl steading version --client -o json`,
		Args:              cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			report := &version.Report{Plugin: cmd.Root().Version}
			if !client {
				err = report.Read(cmd.Context(), c, http.DefaultClient)
			}
			// Like kubectl version, it shows its own also when the cluster does not answer.
			if failure := showVersion(cmd.OutOrStdout(), format, report); failure != nil {
				return errors.Join(err, failure)
			}
			return err
		},
	}
	outputFlag(cmd, &format)
	cmd.Flags().BoolVar(&client, "client", false, "Show only the plugin's version, without asking a cluster")
	return cmd
}

func showVersion(out io.Writer, format string, r *version.Report) error {
	if format != "" {
		return encode(out, format, r)
	}
	s, versions := newScreen(out), rows{{"Plugin", r.Plugin}}
	if r.Kubernetes != "" {
		versions.add("Platform", cmp.Or(r.Platform, "unknown"))
		versions.add("Kubernetes", r.Kubernetes)
	}
	var packages, checks rows
	for _, p := range r.Packages {
		health := marks[chain.Good] + " Healthy"
		if !p.Healthy {
			health = marks[chain.Broken] + " " + cmp.Or(p.Message, "Not healthy yet")
		}
		packages.add(p.Name, p.Version, health)
	}
	for _, c := range r.Checks {
		checks.add(marks[c.State]+" "+c.Name, c.Message)
	}
	s.block(cut, versions)
	s.block(wrap, packages)
	s.block(wrap, checks)
	return s.flush()
}
