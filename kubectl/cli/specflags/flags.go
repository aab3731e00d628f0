package specflags

import (
	"path"
	"strconv"

	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/allowlist"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
)

// AddFlags adds all flags. The current values of the size, the periods and the isolation become the flags' defaults.
func (s *Settings) AddFlags(cmd *cobra.Command, c *client.Client) {
	s.addRuntimeFlags(cmd)
	s.AddEnvironmentFlags(cmd, c)
}

// addRuntimeFlags adds the flags that define the runtime. The up command takes that definition from the project's files instead.
func (s *Settings) addRuntimeFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringVar(&s.Image, "image", "", "Image to run, such as node:22")
	f.StringVar(&s.Version, "version", "", "Version of the tenant's or the platform's image, instead of --image")
	f.StringSliceVar(&s.Ports, "port", nil, "Port that the runtime listens on, as `[NAME=]NUMBER`; the name defaults to \"web\" (repeatable)")
	f.StringVar(&s.Ready, "ready", "", "Readiness `CHECK`: a port (8080), an HTTP path (/healthz, 8080/healthz) or a command (pg_isready -q)")
	f.StringArrayVarP(&s.Variables, "env", "e", nil, "Environment variable, as `NAME=VALUE` (repeatable)")
	f.StringArrayVar(&s.VariableFiles, "env-file", nil, "`FILE` with one NAME=VALUE per line, which create stores in a Secret (repeatable)")
	f.StringSliceVar(&s.Sources, "env-from", nil, "Environment variables from `secret/NAME` or configmap/NAME (repeatable)")
	f.StringVar(&s.HomePath, "home-path", "", "Mount path of the persistent home volume")
	f.StringVar(&s.WorkingDir, "workdir", "", "Working `DIRECTORY` of the command and of shells")
	f.StringVar(&s.Repository, "repository", "", "`URL` of a git repository to clone into the home volume")
	f.StringVar(&s.Ref, "ref", "", "Branch, tag or commit of the repository")
	f.StringVar(&s.RepositorySecret, "repository-secret", "", "`SECRET` of the tenant with the repository's password or SSH key")
	f.BoolVar(&s.Docker, "docker", false, "Run a docker daemon alongside the runtime")
}

// AddHostFlags adds the flags for the allowlist of hosts.
func AddHostFlags(cmd *cobra.Command, hosts *[]string, mode *string) {
	cmd.Flags().StringSliceVar(hosts, "allow-host", nil,
		"Reach only the listed hosts: add a `HOST[:PORT]`, a wildcard such as '*.example.com', or a preset such as npm; 'none' drops the earlier hosts and mode (repeatable)")
	cmdline.CompleteFlag(cmd, "allow-host", func(*cobra.Command) []string { return allowlist.Presets() })
	cmdline.ChoiceFlag(cmd, mode, "egress-mode", "", "Whether unlisted hosts are refused, or are allowed and recorded",
		string(steading.EgressEnforce), string(steading.EgressAudit))
}

// AddEnvironmentFlags adds the flags that apply regardless of what runs: size, placement, schedule, network and access.
func (s *Settings) AddEnvironmentFlags(cmd *cobra.Command, c *client.Client) {
	f := cmd.Flags()
	f.SortFlags = false
	f.StringVar(&s.CPU, "cpu", s.CPU, "CPU, such as 500m")
	f.StringVar(&s.Memory, "memory", s.Memory, "Memory, such as 4Gi")
	f.StringVar(&s.Storage, "storage", s.Storage, "Storage for the home and all other volumes, such as 20Gi")
	f.StringVar(&s.HomeSize, "home-size", "", "Size of the persistent home volume")
	f.StringVar(&s.Class, "class", "", "Class of nodes and storage, as defined by the operator, such as gpu")
	f.StringVar(&s.Context, "on", "", "The tenant's `CONTEXT` to run on, or 'platform' for the platform's own cluster")
	f.StringArrayVar(&s.Hours, "hours", nil, "Working hours in which the environment runs, such as 'Mon-Fri 8:00-20:00 Europe/Berlin'; days and zone are optional (repeatable)")
	f.StringVar(&s.StopAfterIdle, "stop-after-idle", s.StopAfterIdle, "Auto-stop: scale the environment to zero after this `PERIOD` without activity, such as 2h")
	f.StringVar(&s.ExpireAfter, "expire-after", s.ExpireAfter, "Time to live (TTL): delete the environment's data after this `PERIOD`, such as 14d")
	f.BoolVar(&s.Isolated, "isolated", s.Isolated, "Isolate the environment's network")
	isolated := f.Lookup("isolated")
	isolated.Value = isolatedFlag{Value: isolated.Value, settings: s}
	f.StringSliceVar(&s.Allowed, "allow", nil, "Network that an isolated environment may still reach, as `CIDR[:PORT]`, such as 10.0.8.7/32:443 (repeatable)")
	AddHostFlags(cmd, &s.Hosts, &s.EgressMode)
	f.BoolVar(&s.Unexposed, "no-expose", false, "Do not expose the environment's first port at a URL")
	cmdline.ChoiceFlag(cmd, &s.Access, "access", "", "Who may open the environment's URL; every value except Public requires single sign-on",
		string(steading.AccessOwners), string(steading.AccessTeam), string(steading.AccessSignedIn), string(steading.AccessPublic))
	f.BoolFunc("wake", "Scale from zero: start the idle environment when its URL receives a request", func(text string) error {
		wake, err := strconv.ParseBool(text)
		s.Wake = &wake
		return err
	})
	f.StringSliceVar(&s.Public, "public", nil, "`[HOST][/PATH]` that needs no sign-in, such as web/hooks (repeatable; --public= removes all public paths)")
	f.BoolVar(&s.PublicWake, "public-wake", false, "Start the idle environment when a --public path receives a request")
	f.StringSliceVar(&s.Routes, "route", nil, "Path to route to another service, as `[HOST]/PATH=SERVICE[:PORT]`, such as web/api=api (repeatable)")
	cmdline.CompleteFlag(cmd, "on", func(cmd *cobra.Command) []string {
		offers := []string{steading.PlatformContext}
		for _, name := range c.Complete(cmd.Context(), "", "", client.Contexts) {
			offers = append(offers, path.Base(name))
		}
		return offers
	})
}
