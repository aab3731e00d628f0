package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/bench/figures"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/hosts"
)

const (
	stackTenant = "stack"
	pluginUser  = "plugin"
	// stackTimeout is how long one command may take.
	stackTimeout = 5 * time.Minute
)

// stackFile is a compose file that starts a database, a migration and a web server in that order. The web server's image is built. The web
// server is healthy once it serves the data that the migration wrote to their shared volume.
const stackFile = `
name: shop
services:
  db:
    image: IMAGE
    init: true
    command: [httpd, -f, -p, "5000", -h, /etc]
    healthcheck: {test: [CMD, wget, -qO, /dev/null, "http://127.0.0.1:5000/passwd"], interval: 1s, retries: 60}
  migrate:
    image: IMAGE
    command: [wget, -qO, /data/users, "http://db:5000/passwd"]
    volumes: ["data:/data"]
    depends_on: {db: {condition: service_healthy}}
  web:
    build: .
    init: true
    command: [httpd, -f, -p, "8080", -h, /www]
    expose: [8080]
    volumes: ["data:/www/data"]
    healthcheck: {test: [CMD, wget, -qO, /dev/null, "http://127.0.0.1:8080/data/users"], interval: 1s, retries: 60}
    depends_on: {migrate: {condition: service_completed_successfully}}
volumes: {data: {}}
`

// askWeb is a command that prints the page that was built into the web server's image.
const askWeb = " wget -qO- http://127.0.0.1:8080/page"

type stackOptions struct {
	Rounds  int    `name:"stack-rounds" default:"5" help:"How often a compose file is brought up."`
	Compose string `help:"The program of docker compose. Default: conda-forge's, which micromamba installs."`
}

// A stackTool is a command-line tool that starts and stops the compose project in a directory.
type stackTool struct {
	program string
	env     []string
	// up, ask, down and remove are the tool's arguments for each step. NAME is replaced with the project's name.
	up, ask, down, remove string
	// first holds the times of the first up of a project, and again holds the times of an up after down.
	first, again stackTimes
}

// stackTimes holds the times until up returns and until the web server responds, both measured from the start of up.
type stackTimes struct{ up, answer []time.Duration }

// stackTools holds the two tools that are compared: kubectl steading on a real node, and docker compose on a docker host. Both can use the
// BusyBox image.
type stackTools struct {
	ours, theirs         *stackTool
	platform             *platform.Platform
	image, dockerAddress string
	circumstances        figures.Circumstances
}

// withStackTools sets up both tools and calls measure. If they cannot run, it prints a notice and skips the part, unless that is the only
// requested part.
func (o *options) withStackTools(ctx context.Context, part string, measure func(stackTools) error) error {
	progress := func(line string) { say("%s", line) }
	compose, err := findCompose(ctx, o.Stack.Compose)
	if err = errors.Join(err, local.CanRunNode(ctx, progress)); err != nil && o.Only != part {
		say("the part %s is not measured: %v", part, err)
		return nil
	} else if err != nil {
		return err
	}
	host, err := hosts.StartDocker(ctx, progress)
	if err != nil {
		return err
	}
	defer host.Stop() //nolint:errcheck // Anything still running exits with this process.
	p, err := o.source.start(ctx, platform.Options{Name: "stack", Node: local.NodeContainerd})
	if err != nil {
		return err
	}
	defer p.Stop() //nolint:errcheck // Anything still running exits with this process.
	admin, err := harness.Client(p.Plane.Config())
	if err != nil {
		return err
	}
	plugin, err := o.source.buildPlugin(ctx)
	if err != nil {
		return err
	}
	kubeconfig := filepath.Join(p.Plane.Dir(), "plugin.kubeconfig")
	err = writePluginKubeconfig(kubeconfig, p.Plane, p.Plane.Config().Host)
	if err := errors.Join(err, makeTenant(ctx, admin, stackTenant), p.Registry.PushBusybox(ctx, progress), host.ShareRegistry(ctx, p.Registry)); err != nil {
		return err
	}
	// Both tools build with the same docker daemon, and use its classic builder, which needs no buildx.
	docker := []string{"DOCKER_HOST=" + host.Socket, "DOCKER_CONFIG=" + filepath.Join(p.Plane.Dir(), "docker-config"), "DOCKER_BUILDKIT=0", "COMPOSE_BAKE=false"}
	ours := &stackTool{
		program: plugin, env: slices.Concat(docker, []string{"KUBECONFIG=" + kubeconfig, "XDG_CACHE_HOME=" + filepath.Join(p.Plane.Dir(), "plugin-cache")}),
		up:  "up stack/NAME --cpu 2 --memory 1Gi --storage 5Gi --registry " + p.Registry.Host() + "/stack --platform linux/" + runtime.GOARCH,
		ask: "exec stack/NAME web --" + askWeb, down: "down stack/NAME", remove: "down stack/NAME --volumes --yes",
	}
	theirs := &stackTool{
		program: compose, env: docker,
		up: "-p NAME up --wait", ask: "-p NAME exec -T web" + askWeb, down: "-p NAME down", remove: "-p NAME down --volumes",
	}
	c, err := circumstances(ctx, p)
	if err != nil {
		return err
	}
	version, err := theirs.run(ctx, "", "version --short")
	if err != nil {
		return err
	}
	c.Versions["Docker Compose"] = version
	return measure(stackTools{ours: ours, theirs: theirs, platform: p, image: p.Registry.Host() + "/local/busybox:1", dockerAddress: host.Address, circumstances: c})
}

// writePluginKubeconfig writes a kubeconfig with which an administrator reaches the plane's API server at the URL server.
func writePluginKubeconfig(path string, p *local.Plane, server string) error {
	cfg, err := p.ConfigFor(pluginUser, "system:masters")
	if err != nil {
		return err
	}
	return clientcmd.WriteToFile(api.Config{
		Clusters:       map[string]*api.Cluster{"platform": {Server: server, TLSServerName: "kubernetes", CertificateAuthorityData: p.CA()}},
		AuthInfos:      map[string]*api.AuthInfo{pluginUser: {ClientCertificateData: cfg.CertData, ClientKeyData: cfg.KeyData}},
		Contexts:       map[string]*api.Context{"platform": {Cluster: "platform", AuthInfo: pluginUser}},
		CurrentContext: "platform",
	}, path)
}

func (o *options) measureStack(ctx context.Context, r *figures.Run) error {
	if o.Stack.Rounds < 1 {
		return fmt.Errorf("cannot measure a compose file in %d rounds: give at least one", o.Stack.Rounds)
	}
	return o.withStackTools(ctx, onlyStack, func(t stackTools) error {
		ours, theirs, c := t.ours, t.theirs, t.circumstances
		for round := range o.Stack.Rounds + 1 { // The first round only pulls the base image.
			say("round %d of %d", round, o.Stack.Rounds)
			for i, tool := range []*stackTool{theirs, ours} {
				name := fmt.Sprintf("round%d-%d", round, i)
				if err := tool.live(ctx, filepath.Join(t.platform.Plane.Dir(), "stacks", name), t.image); err != nil {
					return err
				}
			}
		}
		c.Machine.LoadAtEnd = loadAverage()
		r.Stack = &figures.Stack{
			Circumstances: c, Rounds: o.Stack.Rounds,
			First: figures.LatencyOf(0, ours.first.answer[1:], theirs.first.up[1:]), Again: figures.LatencyOf(0, ours.again.answer[1:], theirs.again.up[1:]),
		}
		return nil
	})
}

// live takes a new project through its lifecycle. The page's content is the project's name, so that no build hits another project's entry
// in docker's cache.
func (s *stackTool) live(ctx context.Context, folder, image string) error {
	write := func(name, text string) error {
		return os.WriteFile(filepath.Join(folder, name), []byte(strings.ReplaceAll(text, "IMAGE", image)), 0o600)
	}
	if err := errors.Join(os.MkdirAll(folder, 0o700), write("compose.yaml", stackFile), write("Dockerfile", "FROM IMAGE\nCOPY page /www/page\n"),
		write("page", filepath.Base(folder))); err != nil {
		return err
	}
	if err := s.visit(ctx, folder, &s.first, s.down); err != nil {
		return err
	}
	return s.visit(ctx, folder, &s.again, s.remove)
}

// visit starts the project, requests its page, and then runs the tool with the arguments in end.
func (s *stackTool) visit(ctx context.Context, folder string, times *stackTimes, end string) error {
	began := time.Now()
	if _, err := s.run(ctx, folder, s.up); err != nil {
		return err
	}
	up := time.Since(began)
	page, err := s.run(ctx, folder, s.ask)
	answer := time.Since(began)
	if err != nil {
		return err
	}
	if page != filepath.Base(folder) {
		return fmt.Errorf("the web server of %s answers %q", filepath.Base(folder), page)
	}
	say("%s: up after %.1fs, answer after %.1fs", filepath.Base(s.program), up.Seconds(), answer.Seconds())
	times.up, times.answer = append(times.up, up), append(times.answer, answer)
	_, err = s.run(ctx, folder, end)
	return err
}

// run runs the tool in a directory, and returns its standard output. It appends the arguments in verbatim to those in line.
func (s *stackTool) run(ctx context.Context, folder, line string, verbatim ...string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, stackTimeout)
	defer cancel()
	var said strings.Builder
	cmd := s.command(ctx, folder, line)
	cmd.Args = append(cmd.Args, verbatim...)
	cmd.Stderr = &said
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %s%s", cmd, err, out, &said)
	}
	return strings.TrimSpace(string(out)), nil
}

func (s *stackTool) command(ctx context.Context, folder, line string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, s.program, strings.Fields(strings.ReplaceAll(line, "NAME", filepath.Base(folder)))...) //nolint:gosec // Trusted arguments.
	cmd.Dir, cmd.Env = folder, slices.Concat(os.Environ(), s.env)
	return cmd
}
