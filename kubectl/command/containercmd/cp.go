package containercmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/pkg/sftp"
	"github.com/spf13/cobra"
	"golang.org/x/crypto/ssh"

	"github.com/steading-dev/steading/agent/filestream"
	"github.com/steading-dev/steading/agent/session"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/filecopy"
	"github.com/steading-dev/steading/kubectl/project"
)

func cpCommand(c *client.Client) *cobra.Command {
	var (
		ch    choice
		quiet bool
	)
	cmd := &cobra.Command{
		Use:   "cp SOURCE... DESTINATION",
		Short: "Copy files and directories to or from an environment",
		Example: `  # Copy a directory into the home
  kubectl steading cp ./data dev:

  # Copy the contents of a directory
  kubectl steading cp ./public/. dev:/srv/www

  # Fetch a file
  kubectl steading cp globex/dev:/var/log/app.log .

  # In the project directory, fetch a file from the service db
  kubectl steading cp db:/tmp/dump.sql .

  # As an operator, fetch a file from a Workload
  kubectl steading cp workload/cache:/data/dump.rdb .`,
		RunE: func(cmd *cobra.Command, args []string) error {
			o, err := parseCopy(args)
			if err != nil {
				return err
			}
			if name, ok := workloadNamed(cmd.Context(), c, []string{o.environment}); ok {
				return inWorkload(cmd, c, name, func(w workload) error { return copyFiles(cmd, o, quiet, w.ssh) })
			}
			s, err := subjectOf(cmd, c, &project.Files{}, []string{o.environment})
			if err != nil {
				return err
			}
			ch.Service = cmp.Or(cmp.Or(s.Rest...), ch.Service)
			v, err := ch.begin(cmd.Context(), c, s.Environment, cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			return copyFiles(cmd, o, quiet, func(ctx context.Context) (*ssh.Client, error) { return v.ssh(ctx, true) })
		},
	}
	ch.addRelayFlag(cmd)
	ch.addServiceFlag(cmd)
	cmd.Flags().BoolVarP(&quiet, "quiet", "q", false, "Print no progress")
	return cmd
}

// copyArgs holds the parsed arguments of cp.
type copyArgs struct {
	environment string
	upload      bool
	sources     []string
	destination string
}

func parseCopy(args []string) (copyArgs, error) {
	if len(args) < 2 {
		return copyArgs{}, errors.New("name a source and a destination, as in kubectl steading cp ./data dev:/srv")
	}
	var o copyArgs
	o.environment, o.destination = splitPlace(args[len(args)-1])
	o.upload = o.environment != ""
	for i, arg := range args[:len(args)-1] {
		environment, source := splitPlace(arg)
		if i == 0 && !o.upload {
			o.environment = environment
		}
		switch {
		case arg == "-" || args[len(args)-1] == "-":
			return o, errors.New("cp does not read or write archives: for a pipe, use kubectl steading exec")
		case o.upload == (environment != ""):
			return o, errors.New("write either the sources or the destination as ENVIRONMENT:PATH; put ./ before a local name with a colon")
		case !o.upload && environment != o.environment:
			return o, errors.New("the sources are in several environments: copy from one at a time")
		}
		o.sources = append(o.sources, source)
	}
	return o, nil
}

// splitPlace parses [ENVIRONMENT:]PATH as docker cp does. A relative path in an environment is relative to the home directory.
func splitPlace(arg string) (environment, path string) {
	environment, path, found := strings.Cut(arg, ":")
	if !found || environment == "" || filepath.IsAbs(arg) || filepath.VolumeName(arg) != "" || strings.HasPrefix(arg, ".") {
		return "", arg
	}
	if path == "" || path == "~" || strings.HasPrefix(path, "~/") {
		path = "." + strings.TrimPrefix(path, "~")
	}
	return environment, path
}

func copyFiles(cmd *cobra.Command, o copyArgs, quiet bool, connect func(context.Context) (*ssh.Client, error)) error {
	// Once the copy has started, Ctrl-C does not close the connection, so that partial files can be removed.
	connected, cancel := context.WithCancel(context.WithoutCancel(cmd.Context()))
	defer cancel()
	ignoreInterrupt := context.AfterFunc(cmd.Context(), cancel)
	client, err := connect(connected)
	ignoreInterrupt()
	if err != nil {
		return err
	}
	defer client.Close() //nolint:errcheck // Each copied file has already been closed.
	remote, err := sftp.NewClient(client)
	if err != nil {
		return fmt.Errorf("cannot access the files of %s: %w", o.environment, err)
	}
	from := filecopy.Remote{Client: remote, OpenStream: func(subsystem string) (filestream.Stream, error) { return session.OpenSubsystem(client, subsystem) }}
	job := filecopy.Job{From: from, To: filecopy.Local{System: runtime.GOOS}, Sources: o.sources, Destination: o.destination}
	if o.upload {
		job.From, job.To = job.To, job.From
	}
	job.Progress = cmd.ErrOrStderr()
	if quiet {
		job.Progress = io.Discard
	}
	return job.Run(cmd.Context())
}
