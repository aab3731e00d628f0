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
	Name     string `default:"steading" help:"Name of the platform; each has a state of its own."`
	StateDir string `help:"Folder that holds everything the platform writes. Default: a folder named after it in the user's cache folder." placeholder:"DIR"`

	Up        upCommand        `cmd:"" help:"Start the platform, or bring one that runs up to this source tree, apply the example claims and wait until they are ready."`
	Down      downCommand      `cmd:"" help:"End the platform and remove its state."`
	Status    statusCommand    `cmd:"" help:"Show what runs and how the claims are."`
	Load      loadCommand      `cmd:"" help:"Copy an image into the platform's registry."`
	Forge     forgeCommand     `cmd:"" help:"Give the platform a Gitea with a runner pool, and run a first workflow."`
	Tools     toolsCommand     `cmd:"" help:"Fetch or build what a platform runs into the user's cache folder, unless it is there. The other commands, and the tests, do that by themselves; this one shows how far it has come."`
	Supervise superviseCommand `cmd:"" hidden:"" help:"Run the platform in the foreground; up does this."`
}

// Main runs the command that the process was started with.
func Main() {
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
	Examples string        `default:"cluster/examples" help:"File or folder of the claims to apply, below the source tree unless absolute." placeholder:"PATH"`
	Edge     bool          `default:"true" negatable:"" help:"Start a second control plane, a cluster for tenants to register, which the examples do."`
	Node     string        `default:"kwok" enum:"auto,kwok,containerd" help:"What runs the pods: containerd runs them on this machine, kwok simulates them. auto, which make up passes, takes containerd with root's rights on Debian or Ubuntu."`
	Timeout  time.Duration `default:"5m" help:"How long the example claims may take to be ready."`
}

// Run starts the supervisor if needed, and asks it to install the platform and apply the examples.
func (u *upCommand) Run(ctx context.Context, s *state) error {
	if err := s.ensureSupervisor(ctx, u.Edge); err != nil {
		return err
	}
	fmt.Println("Starting the platform. Log:", s.log())
	terminal := console.Start(os.Stdout)
	report, err := s.up(ctx, upRequest{Node: local.Node(u.Node), Examples: u.Examples, Timeout: u.Timeout}, terminal.Print)
	terminal.Stop()
	if ctx.Err() != nil {
		return errors.New("interrupted. The platform continues to start in the background: run `make down` to stop it")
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
	ran, err := s.down(ctx)
	if err != nil {
		return err
	}
	if !ran {
		fmt.Printf("The platform %s is not running.\n", s.name)
		return nil
	}
	fmt.Printf("The platform %s is stopped.\n", s.name)
	return nil
}

type toolsCommand struct {
	Node string `default:"kwok" enum:"kwok,containerd" help:"What is to run the pods: containerd takes more tools."`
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
