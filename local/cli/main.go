// Package cli implements the steading-local command, which runs Steading on this machine and needs only Go. The platform runs in the
// background until the down command stops it.
package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"
	"time"

	"github.com/alecthomas/kong"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/console"
)

type cli struct {
	Name     string `default:"steading" help:"Name of the platform. Each platform has separate state."`
	StateDir string `help:"Directory for the platform's state. Default: a directory named after the platform in the user's cache directory." placeholder:"DIR"`

	Up        upCommand        `cmd:"" help:"Start or resume the platform, and update it from this source tree. Then apply the example claims and wait until they are ready."`
	Down      downCommand      `cmd:"" help:"Stop the platform and remove its state."`
	Status    statusCommand    `cmd:"" help:"Show the status of the platform and its claims."`
	Load      loadCommand      `cmd:"" help:"Copy an image into the platform's registry."`
	Forge     forgeCommand     `cmd:"" help:"Add a Gitea server and a runner pool to the platform, and run a first workflow."`
	Tools     toolsCommand     `cmd:"" help:"Download or build the platform's missing binaries into the user's cache directory, and show the progress. The other commands and the tests do this automatically."`
	Supervise superviseCommand `cmd:"" hidden:"" help:"Run the platform in the foreground. Used by the up command."`
}

// Main runs the command that the process was started with.
func Main() {
	bypassProxy()
	c := &cli{}
	k := kong.Parse(c, kong.Name("steading-local"), kong.Description("Runs Steading on this machine."), kong.UsageOnError())
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	k.BindTo(ctx, (*context.Context)(nil))
	s, err := c.state()
	k.FatalIfErrorf(err)
	k.FatalIfErrorf(k.Run(s))
}

func (c *cli) state() (*state, error) {
	dir := c.StateDir
	if dir == "" {
		planes, err := local.CacheDir("planes")
		if err != nil {
			return nil, err
		}
		dir = planes + "/" + c.Name
	}
	return newState(c.Name, dir)
}

type upCommand struct {
	Examples string        `default:"cluster/examples" help:"File or directory with the claims to apply. A relative path is relative to the source tree." placeholder:"PATH"`
	Edge     bool          `default:"true" negatable:"" help:"Start a second control plane (the edge cluster), which the examples register as a Context."`
	Node     string        `default:"kwok" enum:"auto,kwok,containerd" help:"Node type: containerd runs pods on this machine, and kwok simulates them. The value 'auto' selects containerd when run as root on Debian or Ubuntu. 'make up' uses 'auto'."`
	Timeout  time.Duration `default:"5m" help:"How long the example claims may take to be ready."`

	WhySimulated string `hidden:"" help:"The reason why 'make up' has chosen simulated pods."`
}

// Run starts the supervisor if needed, and asks it to install the platform and apply the examples.
func (u *upCommand) Run(ctx context.Context, s *state) error {
	if err := s.ensureSupervisor(ctx, u.Edge); err != nil {
		return err
	}
	fmt.Println("Starting the platform. Log:", s.log())
	terminal := console.Start(os.Stdout)
	report, err := s.up(ctx, upRequest{Node: local.Node(u.Node), WhySimulated: u.WhySimulated, Examples: u.Examples, Timeout: u.Timeout}, terminal.Print)
	terminal.Stop()
	if ctx.Err() != nil {
		return errors.New("interrupted. The platform continues to start in the background: run `make up` to wait for it. `make down` stops it, and erases all environments, volumes and backups")
	}
	if report != nil {
		fmt.Println()
		printAccess(os.Stdout, report)
	}
	return err
}

type downCommand struct{}

// Run stops the supervisor and all its processes.
func (downCommand) Run(ctx context.Context, s *state) error {
	hadData := s.mayHoldData() || len(s.damagedCopies()) > 0
	ran, err := s.down(ctx)
	if err != nil {
		return err
	}
	if ran {
		fmt.Printf("The platform %s is stopped.\n", s.name)
	} else {
		fmt.Printf("The platform %s is not running.\n", s.name)
	}
	if hadData {
		fmt.Println("Its data has been removed.")
	}
	return nil
}

type toolsCommand struct {
	Node string `default:"kwok" enum:"kwok,containerd" help:"Node type to get the tools for. containerd needs more tools than kwok."`
}

// Run builds the tools.
func (c *toolsCommand) Run(ctx context.Context) error {
	tools := slices.Concat(local.AllTools, []local.Tool{local.Crank})
	if local.Node(c.Node) == local.NodeContainerd {
		tools = slices.Concat(tools, local.NodeTools)
	}
	_, err := local.BuildTools(ctx, func(line string) { fmt.Println(line) }, tools...)
	return err
}

type statusCommand struct{}

// Run prints the platform's status.
func (statusCommand) Run(ctx context.Context, s *state) error {
	report, err := s.status(ctx)
	if err != nil {
		return err
	}
	printComponents(os.Stdout, report.Components)
	fmt.Println()
	printClaims(os.Stdout, report.Claims)
	fmt.Println()
	fmt.Println(report.Pods)
	printAccess(os.Stdout, report)
	return nil
}
