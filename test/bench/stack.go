package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/bench/figures"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/hosts"
)

const stackTenant = "stack"

// stackFile starts a database, a migration and a web server in turn. The server is healthy once it serves what the migration wrote.
const stackFile = `
x-common: &common {image: "${IMAGE}", init: true}
services:
  db:
    <<: *common
    command: [httpd, -f, -p, "5000", -h, /bin]
    healthcheck: {test: [CMD, wget, -qO, /dev/null, "http://127.0.0.1:5000/sh"], interval: 1s, retries: 60}
  migrate:
    <<: *common
    command: [wget, -qO, /data/page, "http://db:5000/sh"]
    volumes: ["data:/data"]
    depends_on: {db: {condition: service_healthy}}
  web:
    <<: *common
    command: [httpd, -f, -p, "8080", -h, /data]
    volumes: ["data:/data"]
    healthcheck: {test: [CMD, wget, -qO, /dev/null, "http://127.0.0.1:8080/page"], interval: 1s, retries: 60}
    depends_on: {migrate: {condition: service_completed_successfully}}
volumes: {data: {}}
`

type stackOptions struct {
	Rounds  int    `name:"stack-rounds" default:"5" help:"How often a compose file is brought up."`
	Compose string `default:"docker-compose" help:"The program of docker compose."`
}

// A stackTool brings the file in a folder up and down.
type stackTool struct {
	program string
	env     []string
	// up, down and remove are arguments, with NAME for the project.
	up, down, remove string
	first, again     []time.Duration
}

// measureStack says so and goes on where it cannot run, unless it was asked for alone.
func (o *options) measureStack(ctx context.Context, r *figures.Run) error {
	progress := func(line string) { say("%s", line) }
	compose, err := exec.LookPath(o.Stack.Compose)
	if err = errors.Join(err, local.CanRunNode(ctx, progress)); err != nil && o.Only != onlyStack {
		say("a compose file is not measured: %v", err)
		return nil
	} else if err != nil {
		return err
	}
	if o.Stack.Rounds < 1 {
		return fmt.Errorf("cannot measure a compose file in %d rounds: give at least one", o.Stack.Rounds)
	}
	host, err := hosts.StartDocker(ctx, progress)
	if err != nil {
		return err
	}
	defer host.Stop() //nolint:errcheck // What is left ends with the process.
	p, err := platform.Start(ctx, platform.Options{Name: "stack", Node: local.NodeContainerd, Progress: progress})
	if err != nil {
		return err
	}
	defer p.Stop() //nolint:errcheck // The same.
	admin, err := harness.Client(p.Plane.Config())
	if err != nil {
		return err
	}
	user, err := harness.NewPluginUser(ctx, p.Plane, "bench", "system:masters")
	folder := p.Plane.Dir()
	if err := errors.Join(err, makeTenant(ctx, admin, stackTenant), p.Registry.PushBusybox(ctx, progress), host.Registry.PushBusybox(ctx, progress),
		os.WriteFile(filepath.Join(folder, "compose.yaml"), []byte(stackFile), 0o600)); err != nil {
		return err
	}
	ours := &stackTool{
		program: user.Program, env: []string{"KUBECONFIG=" + user.Kubeconfig, "IMAGE=" + p.Registry.Host() + "/local/busybox:1"},
		up: "up stack/NAME --cpu 2 --memory 1Gi --storage 5Gi", down: "down stack/NAME", remove: "down stack/NAME --volumes --yes",
	}
	theirs := &stackTool{
		program: compose, env: []string{"DOCKER_HOST=" + host.Socket, "DOCKER_CONFIG=" + folder, "IMAGE=" + host.Registry.Host() + "/local/busybox:1"},
		up: "-p NAME up --wait", down: "-p NAME down", remove: "-p NAME down --volumes",
	}
	c, err := circumstances(ctx, p)
	if err != nil {
		return err
	}
	for round := range o.Stack.Rounds + 1 { // The first only brings the images.
		say("round %d of %d", round, o.Stack.Rounds)
		for _, tool := range []*stackTool{theirs, ours} {
			if err := tool.live(ctx, folder, fmt.Sprint("round", round)); err != nil {
				return err
			}
		}
	}
	c.Machine.LoadAtEnd = loadAverage()
	r.Stack = &figures.Stack{
		Circumstances: c, Rounds: o.Stack.Rounds,
		First: figures.LatencyOf(0, ours.first[1:], theirs.first[1:]), Again: figures.LatencyOf(0, ours.again[1:], theirs.again[1:]),
	}
	return nil
}

func (s *stackTool) live(ctx context.Context, folder, name string) error {
	var took []time.Duration
	for _, line := range []string{s.up, s.down, s.up, s.remove} {
		cmd := exec.CommandContext(ctx, s.program, strings.Fields(strings.ReplaceAll(line, "NAME", name))...) //nolint:gosec // The benchmark's own.
		cmd.Dir, cmd.Env = folder, slices.Concat(os.Environ(), s.env)
		began := time.Now()
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("%s: %w: %s", cmd, err, out)
		}
		took = append(took, time.Since(began))
	}
	s.first, s.again = append(s.first, took[0]), append(s.again, took[2])
	return nil
}
