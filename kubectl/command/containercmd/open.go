package containercmd

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/localport"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// mcp is the port that the default runtime image serves. Its name is the default of spec.expose.services.
var mcp = steading.Port{Name: "mcp", Port: 17000}

func openCommand(c *client.Client) *cobra.Command {
	var (
		ch        choice
		localPort uint16
		forward   bool
	)
	cmd := &cobra.Command{
		Use:   "open [ENVIRONMENT] [SERVICE[:PORT] | PORT]",
		Short: "Forward a port to localhost, or print a signed-in link to an environment's URL",
		Example: `  # Reach the first exposed service
  kubectl steading open dev

  # Reach port 3000 of the runtime, even if it listens only on localhost
  kubectl steading open dev 3000

  # Reach the service db at 127.0.0.1:5432
  kubectl steading open dev db --port 5432`,
		Args:              environmentAndPart,
		ValidArgsFunction: completeService(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			s, err := subjectWithPart(cmd, c, args)
			if err != nil {
				return err
			}
			if len(s.Rest) > 1 {
				return fmt.Errorf("write the port after a colon: kubectl steading open %s:%s", s.Rest[0], s.Rest[1])
			}
			v, err := ch.begin(cmd.Context(), c, s.Environment, cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			target := cmp.Or(cmp.Or(s.Rest...), ch.Component, firstService(v.Env))
			if service, ok := v.behindLogin(target); ok && !forward && localPort == 0 && ch == (choice{}) {
				return v.signIn(cmd, service)
			}
			return v.open(cmd, target, localPort)
		},
	}
	ch.addPodFlags(cmd)
	cmd.Flags().BoolVar(&forward, "forward", false, "Forward a port even if the service has a URL that requires sign-in")
	cmd.Flags().BoolVar(&ch.byAgent, "by-agent", false, "Forward through the runtime's agent, for sandboxes in which port-forward fails")
	cmd.Flags().Uint16Var(&localPort, "port", 0, "Listen on this port of 127.0.0.1 instead of a random free port")
	return cmd
}

func (v *visit) open(cmd *cobra.Command, target string, localPort uint16) error {
	if target == "" {
		return fmt.Errorf("environment %s declares no port: specify a port, as in kubectl steading open %s 8080", v.Env.Name, v.Name())
	}
	service, port, err := parseTarget(target)
	if err != nil {
		return err
	}
	ctx := cmd.Context()
	if err := v.startAndWait(ctx); err != nil {
		return err
	}
	p, err := v.place(ctx)
	if err != nil {
		return err
	}
	carry, err := p.port(ctx, service, port)
	if err != nil {
		return err
	}
	l, err := localport.Listen(ctx, localPort)
	if err != nil {
		return err
	}
	v.Sayf("Forwarding to %s of environment %s until Ctrl-C.", target, v.Env.Name)
	if _, err := fmt.Fprintf(cmd.OutOrStdout(), "%s%s\n", schemeOf(v.Env, service, port), l.Addr()); err != nil {
		return err
	}
	return localport.Forward(ctx, l, carry, v.Progress)
}

// schemeOf returns the URL scheme to print. It is empty for a service such as a database, whose clients take a plain host:port.
func schemeOf(env *steading.Environment, service, port string) string {
	_, number, _ := serviceTarget(env, service, port)
	if n, err := strconv.ParseInt(number, 10, 32); err == nil && len(env.Spec.Services) > 0 && compose.NotHTTP(int32(n)) {
		return ""
	}
	return "http://"
}

// parseTarget reads SERVICE, SERVICE:PORT or a port's number.
func parseTarget(target string) (service, port string, err error) {
	if n, err := strconv.ParseUint(target, 10, 16); err == nil && n > 0 {
		return "", strconv.FormatUint(n, 10), nil
	}
	if service, port, _ = strings.Cut(target, ":"); strings.Trim(service, "0123456789") == "" {
		return "", "", fmt.Errorf("%q is neither a service nor a port from 1 to 65535; --port sets the local port", target)
	}
	return service, port, nil
}

// firstService returns the first exposed service, or else the first port of the runtime or of a service. Databases come last.
func firstService(env *steading.Environment) string {
	first, ports := cmp.Or(env.Spec.Expose.Services...), runtimePorts(env)
	switch {
	case first != "" && first != mcp.Name, slices.ContainsFunc(ports, func(p steading.Port) bool { return p.Name == first }):
		return first
	case len(ports) > 0:
		return ports[0].Name
	}
	database := ""
	for _, s := range env.Spec.Services {
		switch {
		case len(s.Ports) == 0, s.Once:
		case s.ServesStore(), compose.NotHTTP(s.Ports[0]):
			database = cmp.Or(database, s.Name)
		default:
			return s.Name
		}
	}
	return database
}

func runtimePorts(env *steading.Environment) []steading.Port {
	r := cmp.Or(env.Spec.Runtime, &steading.Runtime{})
	if r.Image == "" && !env.Spec.ServicesAlone() {
		return append(slices.Clone(r.Ports), mcp)
	}
	return r.Ports
}
