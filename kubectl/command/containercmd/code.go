package containercmd

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	agent "github.com/steading-dev/steading/agent/session"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/sshconfig"
	"github.com/steading-dev/steading/kubectl/project"
)

func codeCommand(c *client.Client) *cobra.Command {
	var (
		ch     choice
		f      sshFiles
		editor string
	)
	cmd := &cobra.Command{
		Use:   "code [ENVIRONMENT | SERVICE] [DIRECTORY]",
		Short: "Open an environment's repository in VS Code, over SSH",
		Example: `  # Open the cloned repository
  kubectl steading code dev

  # Open another directory, in an editor that is built on VS Code
  kubectl steading code dev /srv --editor cursor`,
		Args:              environmentAndPart,
		ValidArgsFunction: cmdline.CompleteEnvironment(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			program, err := exec.LookPath(editor)
			if err != nil {
				return fmt.Errorf("%s is not on your PATH: install the editor's shell command, or choose another editor with --editor", editor)
			}
			s, err := subjectWithPart(cmd, c, args)
			if err != nil {
				return err
			}
			if s.InFolder && len(s.Rest) > 0 && (len(s.Rest) > 1 || project.HasService(s.Environment, s.Rest[0])) {
				ch.Service, s.Rest = s.Rest[0], s.Rest[1:]
			}
			v, err := ch.begin(cmd.Context(), c, s.Environment, cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			folder, err := v.folder(cmd.Context(), strings.Join(s.Rest, ""))
			if err != nil {
				return err
			}
			if err := v.knownToSSH(cmd, f); err != nil {
				return err
			}
			if startsOnWindows(program, os.Getenv("WSL_DISTRO_NAME")) {
				v.Sayf("Warning: %s starts the Windows editor, which does not read the SSH config of WSL. If the editor cannot find the host, "+
					"install the plugin on Windows too, and run kubectl steading config-ssh there.", editor)
			}
			v.Sayf("Opening %s on %s. The editor needs the Remote - SSH extension.", folder, v.host(f.suffix))
			return runInForeground(context.WithoutCancel(cmd.Context()), cmd, []string{program, "--folder-uri", folderURI(v.host(f.suffix), folder)})
		},
	}
	ch.addRelayFlag(cmd)
	ch.addServiceFlag(cmd)
	f.addFlags(cmd)
	cmd.Flags().StringVar(&editor, "editor", "code", "Editor command to run, such as code-insiders, codium or cursor")
	return cmd
}

// windowsEditor matches an executable on a Windows drive, and the command that a Windows editor provides in its WSL terminals.
var windowsEditor = regexp.MustCompile(`^(/mnt)?/[a-z]/|\.exe$|/remote-cli/`)

// startsOnWindows reports whether an editor command that is run in a WSL distribution opens an editor on Windows.
func startsOnWindows(program, distribution string) bool {
	target, _ := filepath.EvalSymlinks(program) // On failure, only the unresolved path is checked.
	return distribution != "" && (windowsEditor.MatchString(program) || windowsEditor.MatchString(target))
}

// folder resolves a path relative to the project's directory in the environment. It also starts the environment if needed, because an
// editor would not wait for the start.
func (v *visit) folder(ctx context.Context, wanted string) (string, error) {
	client, err := v.ssh(ctx, true)
	if err != nil {
		return "", err
	}
	defer client.Close() //nolint:errcheck // The connection was used only for a query.
	if path.IsAbs(wanted) {
		return path.Clean(wanted), nil
	}
	base, err := agent.Project(client)
	return path.Join("/", base, wanted), err
}

// knownToSSH adds the hosts to the SSH configuration as config-ssh does, unless they are already there. It does not overwrite hosts that
// may belong to another platform.
func (v *visit) knownToSSH(cmd *cobra.Command, f sshFiles) error {
	config, noConfig := sshconfig.At(f.config)
	hosts, noHosts := sshHosts(cmd, v.Client, f.suffix, v.ForceRelay)
	if err := errors.Join(noConfig, noHosts); err != nil {
		return err
	}
	switch state, err := config.StateOf(hosts); {
	case err != nil || state == sshconfig.Same:
		return err
	case state == sshconfig.Other:
		return fmt.Errorf("the hosts *.%s in %s use another context or login: run kubectl steading config-ssh to replace them, or pass --suffix",
			f.suffix, config.Own)
	}
	v.Sayf("Adding the hosts *.%s to %s. To undo that: kubectl steading config-ssh --remove", f.suffix, config.User)
	return config.Add(hosts)
}

// folderURI returns the editor's URI for a remote directory. It escapes all punctuation to prevent command injection: the container
// supplies the directory name, and on Windows the editor's command is a script.
func folderURI(host, folder string) string {
	return "vscode-remote://ssh-remote+" + host + strings.NewReplacer("%2F", "/", "+", "%20").Replace(url.QueryEscape(folder))
}
