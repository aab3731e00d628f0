package containercmd

import (
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/project"
)

// A commandLine holds the arguments of exec or run.
//
// After a service of the project, the next argument starts the command, as in docker compose. In all other cases, flags may follow any
// argument and the command follows "--". The flag parser therefore stops at each argument, and [parseCommandLine] resumes it.
type commandLine struct {
	// args are [ENVIRONMENT] [SERVICE].
	args    []string
	command []string
	// project is set if args is one of its services, and the command followed without "--".
	project *project.Project
}

// stopAtArguments prepares a command's flags for [parseCommandLine].
func stopAtArguments(cmd *cobra.Command) { cmd.Flags().SetInterspersed(false) }

// parseCommandLine parses the remaining words of a command line, beginning with its first argument.
func parseCommandLine(cmd *cobra.Command, c *client.Client, files *project.Files, words []string) (l commandLine, err error) {
	for len(words) > 0 && cmd.ArgsLenAtDash() < 0 {
		if len(l.args) == 1 {
			l.project = projectWithCommand(cmd, c, files, l.args[0], words)
		}
		if l.project != nil {
			break
		}
		l.args = append(l.args, words[0])
		words, err = resumeParsing(cmd, words[1:])
		if err != nil {
			return l, err
		}
	}
	l.command = words
	return l, nil
}

// resumeParsing parses the flags at the beginning of words, and returns the words that follow them.
func resumeParsing(cmd *cobra.Command, words []string) ([]string, error) {
	if len(words) == 0 {
		return nil, nil
	}
	if err := cmd.ParseFlags(words); err != nil {
		return nil, cmd.FlagErrorFunc()(cmd, err)
	}
	if help, _ := cmd.Flags().GetBool("help"); help {
		return nil, pflag.ErrHelp
	}
	return cmd.Flags().Args(), nil
}

// projectWithCommand returns the project if first is one of its services and rest is a command. It returns nil otherwise.
//
// An environment can have the same name as a service. If the words also fit the form ENVIRONMENT SERVICE, that form takes precedence.
func projectWithCommand(cmd *cobra.Command, c *client.Client, files *project.Files, first string, rest []string) *project.Project {
	if strings.Contains(first, "/") {
		return nil
	}
	p, err := files.Read(cmd.Context())
	if err != nil || !p.Has(first) {
		return nil
	}
	flags, hasDash := cutAtDash(rest[1:])
	switch {
	case !areFlags(cmd.Flags(), flags):
		return p
	case len(flags) > 0 && (hasDash || p.Has(rest[0]) || rest[0] == names.RuntimeContainer):
		return nil // Do not query the cluster yet, because these flags may select another one.
	case hasNamesake(cmd, c, p, first, rest[0]):
		return nil
	default:
		return p
	}
}

func cutAtDash(words []string) (before []string, found bool) {
	if i := slices.Index(words, "--"); i >= 0 {
		return words[:i], true
	}
	return words, false
}

// areFlags reports whether words consist only of the given flags and their values. It does not set the flags.
func areFlags(flags *pflag.FlagSet, words []string) bool {
	trial := pflag.NewFlagSet("", pflag.ContinueOnError)
	trial.SetOutput(io.Discard)
	trial.AddFlagSet(flags)
	return trial.ParseAll(words, func(*pflag.Flag, string) error { return nil }) == nil && trial.NArg() == 0
}

// hasNamesake reports whether name, which is a service of the project, refers to an environment of the user that has the given service.
func hasNamesake(cmd *cobra.Command, c *client.Client, p *project.Project, name, service string) bool {
	if isService, err := p.MeansService(cmd.Context(), c, name, io.Discard); isService || err != nil {
		return false
	}
	e, err := c.Environment(cmd.Context(), name)
	if err != nil {
		return false
	}
	_, found := client.FindService(e, service)
	return found
}

// subject returns the environment and the service of the command line. It calls find unless the first argument is known to be a service.
func (l commandLine) subject(cmd *cobra.Command, c *client.Client, files *project.Files, find subjectFinder) (project.Subject, error) {
	if l.project == nil {
		return find(cmd, c, files, l.args)
	}
	e, err := l.project.Environment(cmd.Context(), c)
	return project.Subject{Environment: e, Rest: l.args, InFolder: true, Project: l.project}, err
}

// A subjectFinder resolves the arguments [ENVIRONMENT] [SERVICE].
type subjectFinder func(*cobra.Command, *client.Client, *project.Files, []string) (project.Subject, error)
