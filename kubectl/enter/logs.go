package enter

import (
	"cmp"
	"context"
	"errors"
	"io"
	"math"
	"net/url"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/project"
)

func logsCommand(c *client.Client) *cobra.Command {
	var (
		ch                           choice
		files                        project.Files
		follow, previous, timestamps bool
		tail                         int
		since                        time.Duration
	)
	cmd := &cobra.Command{
		Use:   "logs [ENVIRONMENT] [SERVICE...]",
		Short: "Print the log of an environment, or of some of its services",
		Example: `  # Follow the runtime's log
  kubectl steading logs dev -f

  # Print the last lines of the service web
  kubectl steading logs shop web --tail 20

  # In the project's folder, follow two services
  kubectl steading logs -f web worker

  # See why the component db crashed
  kubectl steading logs dev --component db --previous

  # As an operator, follow a Workload's log
  kubectl steading logs workload/cache -f`,
		ValidArgsFunction: completeService(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			if since < 0 {
				return errors.New("--since takes a positive duration, such as 10m")
			}
			query := url.Values{"follow": {strconv.FormatBool(follow)}}
			if previous {
				query.Set("previous", "true")
			}
			if timestamps {
				query.Set("timestamps", "true")
			}
			if tail >= 0 {
				query.Set("tailLines", strconv.Itoa(tail))
			}
			if since > 0 {
				query.Set("sinceSeconds", strconv.Itoa(int(math.Ceil(since.Seconds()))))
			}
			if name, ok := workloadNamed(cmd.Context(), c, args); ok {
				return unlessDone(cmd.Context(), inWorkload(cmd, c, name, func(w workload) error { return w.logs(cmd.Context(), query, cmd.OutOrStdout()) }))
			}
			s, err := subjectOf(cmd, c, &files, args)
			if err != nil {
				return err
			}
			return unlessDone(cmd.Context(), ch.printLogs(cmd, c, s, query))
		},
	}
	ch.addContainerFlags(cmd)
	cmd.Flags().BoolVarP(&follow, "follow", "f", false, "Stream the log until the container stops; for services, continue across restarts until all have stopped")
	cmd.Flags().BoolVarP(&previous, "previous", "p", false, "Print the log of the container's previous run")
	cmd.Flags().BoolVarP(&timestamps, "timestamps", "t", false, "Begin each line with its time")
	cmd.Flags().BoolVar(&ch.noPrefix, "no-log-prefix", false, "Do not begin each line of several logs with its service's name")
	cmd.Flags().BoolVar(&ch.rolledBack, "rolled-back", false, "Print the end of the log of the last version that was rolled back")
	cmd.Flags().BoolVar(&ch.hook, "hook", false, "Print the end of the output of the last backup or restore hook that has failed")
	cmd.Flags().IntVar(&tail, "tail", -1, "Number of lines to print from the end of the log; -1 prints all")
	cmd.Flags().DurationVar(&since, "since", 0, "Print only lines newer than this, such as 10m")
	for _, other := range []string{"follow", "previous", "since", "container", "timestamps"} {
		cmd.MarkFlagsMutuallyExclusive("rolled-back", "hook", other)
	}
	files.AddFlags(cmd)
	return cmd
}

func (ch *choice) printLogs(cmd *cobra.Command, c *client.Client, s project.Subject, query url.Values) error {
	ch.service = cmp.Or(s.Rest...)
	v, err := ch.visitOf(c, s.Environment, cmd.ErrOrStderr())
	if err != nil {
		return err
	}
	p, err := v.logSource(cmd.Context())
	if err != nil {
		return err
	}
	n, onCluster := p.(interface {
		allLogs(ctx context.Context, services []string, query url.Values, out io.Writer) error
	})
	if !onCluster {
		return p.logs(cmd.Context(), query, cmd.OutOrStdout())
	}
	services, err := ContainerNames(s.Environment, s.Rest)
	if err != nil {
		return err
	}
	if direct, ok := p.(*namespace); ok && direct.followsServices(services, query) {
		if followed, err := direct.followServices(cmd.Context(), services, query, cmd.OutOrStdout()); followed || err != nil {
			return err
		}
	}
	if len(services) < 2 {
		return p.logs(cmd.Context(), query, cmd.OutOrStdout())
	}
	return n.allLogs(cmd.Context(), services, query, cmd.OutOrStdout())
}

// followsServices reports whether the command follows services, as opposed to the runtime alone or one specific container.
func (n *namespace) followsServices(named []string, query url.Values) bool {
	ofServices := n.service != "" || len(named) > 1 || len(named) == 0 && n.env.Spec.ServicesAlone()
	return ofServices && query.Get("follow") == "true" && !query.Has("previous") && n.component+n.container == ""
}

// followServices streams the logs of the named services, or of all, until none runs or is started again. It reports false if they are
// stopped, and so have no log.
func (n *namespace) followServices(ctx context.Context, named []string, query url.Values, out io.Writer) (bool, error) {
	m, present := (&Stack{namespace: *n}).monitor(named), named
	if len(named) == 0 {
		present = serviceNames(n.env)
	}
	m.logs = newFollower(out, present)
	m.logs.noPrefix = n.noPrefix
	m.logs.timestamps = query.Has("timestamps")
	m.logs.limits = map[string]string{}
	for _, key := range []string{"tailLines", "sinceSeconds"} {
		if query.Has(key) {
			m.logs.limits[key] = query.Get(key)
		}
	}
	if len(present) == 1 {
		m.logs.verbatim = present[0]
	}
	ctx, cancel := context.WithCancel(ctx)
	defer m.logs.streams.Wait()
	defer cancel()
	seen, err := m.Poll(ctx)
	if err != nil || seen.Settled && !seen.started {
		return false, err
	}
	if !seen.started {
		n.say("No container has started yet. Waiting for one.")
	}
	for !seen.Settled && err == nil {
		pause(ctx, lookEvery)
		seen, err = m.Poll(ctx)
	}
	if err == nil {
		m.logs.streams.Wait()
	}
	return true, err
}

// LogOptions choose the end of a log.
type LogOptions struct {
	// Service and Component are empty for the runtime.
	Service, Component string
	Lines              int
	// Previous is the container's run before the present one.
	Previous bool
	// RolledBack is the stored log of the last version that was rolled back.
	RolledBack bool
	// Relay reaches a Context's cluster through the platform alone.
	Relay bool
}

// Logs writes the end of the log of an environment, by NAME or TENANT/NAME. A relay that it needs lasts until ctx ends.
func Logs(ctx context.Context, c *client.Client, name string, o LogOptions, out io.Writer) error {
	v, err := (&choice{service: o.Service, component: o.Component, relay: o.Relay, rolledBack: o.RolledBack}).find(ctx, c, name, out)
	if err != nil {
		return err
	}
	p, err := v.logSource(ctx)
	if err != nil {
		return err
	}
	query := url.Values{"follow": {"false"}, "tailLines": {strconv.Itoa(o.Lines)}}
	if o.Previous {
		query.Set("previous", "true")
	}
	return p.logs(ctx, query, out)
}
