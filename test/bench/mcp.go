package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/modelcontextprotocol/go-sdk/mcp"
	"golang.org/x/sync/errgroup"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/bench/figures"
	"github.com/steading-dev/steading/test/harness"
)

const mcpTenant = "agents"

type mcpOptions struct {
	Rounds int `name:"mcp-rounds" default:"100" help:"How often a short command runs over HTTP, and over stdio."`
	Agents int `name:"mcp-agents" default:"50" help:"How many coding agents work concurrently."`
}

// An mcpBench holds a platform with one environment, and its user, who has signed in at the login service. The user is a member, whose
// agents need an AccessRequest each, unlike an owner's.
type mcpBench struct {
	*platform.Platform
	member harness.PluginUser
}

// measureMCP measures the MCP tools. If no node can run, it prints a notice and is skipped, unless it is the only requested part.
func (o *options) measureMCP(ctx context.Context, r *figures.Run) error {
	progress := func(line string) { say("%s", line) }
	if err := local.CanRunNode(ctx, progress); err != nil {
		if o.Only == onlyMCP {
			return err
		}
		say("MCP is not measured: %v", err)
		return nil
	}
	if o.MCP.Rounds < 1 || o.MCP.Agents < 1 {
		return errors.New("cannot measure MCP: give at least one round and one agent")
	}
	p, err := platform.Start(ctx, platform.Options{Name: "mcp", Node: local.NodeContainerd, Providers: []string{platform.Provider}, Progress: progress})
	if err != nil {
		return err
	}
	defer p.Stop() //nolint:errcheck // Anything still running exits with this process.
	b, f := &mcpBench{Platform: p}, &figures.MCP{Rounds: o.MCP.Rounds, Agents: o.MCP.Agents}
	f.Circumstances, err = circumstances(ctx, p)
	if err != nil {
		return err
	}
	for _, step := range []func(context.Context, *figures.MCP) error{b.setUp, b.compare, b.crowd} {
		if err := step(ctx, f); err != nil {
			return err
		}
	}
	f.Machine.LoadAtEnd = loadAverage()
	r.MCP = f
	return nil
}

func (b *mcpBench) setUp(ctx context.Context, _ *figures.MCP) error {
	admin, err := harness.Client(b.Plane.Config())
	if err != nil {
		return err
	}
	if err := errors.Join(b.StartLogin(ctx), makeTenant(ctx, admin, mcpTenant), b.Registry.PushBusybox(ctx, func(line string) { say("%s", line) })); err != nil {
		return err
	}
	e := harness.Environment(mcpTenant, "dev")
	e.Spec.Version = ""
	e.Spec.Person = names.AccountPrefix + "ada"
	e.Spec.Size = steading.MustResources("1500m", "2Gi", "5Gi")
	e.Spec.Runtime = &steading.Runtime{Image: b.Registry.Host() + "/local/busybox:1", Command: []string{"sleep", "inf"}}
	if err := admin.Create(ctx, e); err != nil {
		return err
	}
	b.member, err = signInByInvitation(ctx, b.Platform, "--tenant", mcpTenant, "--role", "member")
	return errors.Join(err, (&bench{admin: admin}).waitReady(ctx, e))
}

func connectAgent(ctx context.Context, t mcp.Transport) (*mcp.ClientSession, error) {
	return mcp.NewClient(&mcp.Implementation{Name: "bench", Version: "1"}, nil).Connect(ctx, t, nil)
}

// hostedAgent returns a client with a grant of its own.
func (b *mcpBench) hostedAgent(ctx context.Context) (*mcp.ClientSession, error) {
	cmd := b.member.Command(ctx, "mcp", "--print-token", "dev")
	token, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", cmd, err)
	}
	endpoint := strings.Replace(b.Login(), "login.localhost", "127.0.0.1", 1) + names.MCPPath
	return connectAgent(ctx, &mcp.StreamableClientTransport{Endpoint: endpoint, HTTPClient: harness.BearerClient(strings.TrimSpace(string(token)))})
}

func callTool(ctx context.Context, agent *mcp.ClientSession, tool string, arguments harness.Arguments) error {
	arguments["environment"] = "dev"
	return callAnyTool(ctx, agent, tool, arguments)
}

// callAnyTool also calls the tools that take no environment.
func callAnyTool(ctx context.Context, agent *mcp.ClientSession, tool string, arguments harness.Arguments) error {
	result, err := agent.CallTool(ctx, &mcp.CallToolParams{Name: tool, Arguments: arguments})
	if err == nil && result.IsError {
		text, _ := json.Marshal(result.Content) //nolint:errchkjson // It was just decoded from JSON.
		err = fmt.Errorf("%s has failed: %s", tool, text)
	}
	return err
}

// compare alternates between the two transports. The first round only warms up.
func (b *mcpBench) compare(ctx context.Context, f *figures.MCP) error {
	hosted, err := b.hostedAgent(ctx)
	if err != nil {
		return err
	}
	defer hosted.Close() //nolint:errcheck // The server keeps no session.
	stdio, err := connectAgent(ctx, &mcp.CommandTransport{Command: b.member.Command(ctx, "mcp", "dev")})
	if err != nil {
		return err
	}
	defer stdio.Close() //nolint:errcheck // The measurement is complete.
	took, agents := map[*mcp.ClientSession][]time.Duration{}, []*mcp.ClientSession{hosted, stdio}
	for round := range f.Rounds + 1 {
		for _, agent := range agents {
			began := time.Now()
			if err := callTool(ctx, agent, "run_command", harness.Arguments{"command": "true"}); err != nil {
				return err
			}
			if round > 0 {
				took[agent] = append(took[agent], time.Since(began))
			}
		}
		slices.Reverse(agents)
	}
	f.Command = figures.LatencyOf(0, took[hosted], took[stdio])
	return nil
}

// crowd lets all agents write, edit and read a file, and run a command with long output, at the same time.
func (b *mcpBench) crowd(ctx context.Context, f *figures.MCP) (err error) {
	say("connecting %d agents", f.Agents)
	agents := make([]*mcp.ClientSession, f.Agents)
	for i := range agents {
		agents[i], err = b.hostedAgent(ctx)
		if err != nil {
			return err
		}
		defer agents[i].Close() //nolint:errcheck // The server keeps no session.
	}
	f.FirstCalls, err = firstCalls(ctx, agents)
	if err != nil {
		return err
	}
	var group errgroup.Group
	for i, agent := range agents {
		group.Go(func() error {
			path := "/dev/shm/" + strconv.Itoa(i)
			for range 5 {
				err := errors.Join(
					callTool(ctx, agent, "write_file", harness.Arguments{"path": path, "content": "old" + strings.Repeat("x", 20<<10)}),
					callTool(ctx, agent, "edit_file", harness.Arguments{"path": path, "old": "old", "new": "new"}),
					callTool(ctx, agent, "read_file", harness.Arguments{"path": path}),
					callTool(ctx, agent, "run_command", harness.Arguments{"command": "seq 20000; sleep 1"}))
				if err != nil {
					return err
				}
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	f.MiB, err = loginPeak(b.Platform)
	return err
}

// firstCalls lets agents that have no API token yet run a short command at once. It returns the seconds until the last one has its result.
func firstCalls(ctx context.Context, agents []*mcp.ClientSession) (float64, error) {
	began := time.Now()
	var group errgroup.Group
	for _, agent := range agents {
		group.Go(func() error { return callTool(ctx, agent, "run_command", harness.Arguments{"command": "true"}) })
	}
	err := group.Wait()
	return time.Since(began).Seconds(), err
}
