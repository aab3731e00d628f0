package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/test/bench/figures"
	"github.com/steading-dev/steading/test/harness"
)

// serversFile is a compose file with three servers that each have a volume. A change sets a new EDITION variable for the service web, on
// which no other service depends.
const serversFile = `
name: servers
x-server: &server
  image: IMAGE
  init: true
  command: [httpd, -f, -p, "8080", -h, /etc]
  healthcheck: {test: [CMD, wget, -qO, /dev/null, "http://127.0.0.1:8080/passwd"], interval: 1s, retries: 60}
services:
  db: {<<: *server, volumes: ["db:/data"]}
  files: {<<: *server, volumes: ["files:/data"]}
  web: {<<: *server, volumes: ["web:/data"], environment: {EDITION: "NUMBER"}}
volumes: {db: {}, files: {}, web: {}}
`

const (
	changesInARow = 10
	clonedMiB     = 100
	// singleChanges is the number of changes that start on a quiet API server. Many more would open the circuit breaker.
	singleChanges = 3
	// distantRoundTrip is the network latency between the plugin and a distant API server.
	distantRoundTrip = 50 * time.Millisecond
)

type changesOptions struct {
	Rounds int `name:"changes-rounds" default:"3" help:"How often a stack is created, cloned and stopped."`
}

// A changeRun holds the timings of common commands on a compose project, for Steading and for docker compose. The platform uses
// Crossplane's default circuit breaker.
type changeRun struct {
	stackTools
	bench *bench
	// row gets the consecutive changes, and single gets the other changes, so that the row starts with all tokens of its circuit breaker.
	row, single *servers

	// Fields with the prefix "their" hold the times of docker compose.
	firstUp, clone, down, theirDown []time.Duration
}

// A servers is one compose project that uses [serversFile].
type servers struct {
	tool          *stackTool
	folder, image string
	edition       int
}

func (o *options) measureChanges(ctx context.Context, r *figures.Run) error {
	return o.withChangeRun(ctx, func(c *changeRun) (err error) {
		r.Changes, err = c.measure(ctx, o.Changes.Rounds)
		return err
	})
}

func (o *options) withChangeRun(ctx context.Context, measure func(*changeRun) error) error {
	if o.Changes.Rounds < 1 {
		return fmt.Errorf("cannot measure changes in %d rounds: give at least one", o.Changes.Rounds)
	}
	return o.withStackTools(ctx, onlyChanges, func(t stackTools) error {
		admin, err := harness.Client(t.platform.Plane.Config())
		if err := errors.Join(err, t.platform.StartBackups(ctx)); err != nil {
			return err
		}
		t.ours.up = "up stack/NAME --cpu 2 --memory 1Gi --storage 10Gi"
		c := &changeRun{stackTools: t, bench: &bench{Platform: t.platform, admin: admin}}
		c.row = c.project(c.ours, "row")
		c.single = c.project(c.ours, "single")
		for _, p := range []*servers{c.row, c.single} {
			if _, err := p.change(ctx); err != nil {
				return err
			}
		}
		return measure(c)
	})
}

// measure measures this tree. The rounds come last, because a clone can open a circuit breaker, whose polls would add to the cost of the
// changes.
func (c *changeRun) measure(ctx context.Context, rounds int) (*figures.Changes, error) {
	f := &figures.Changes{Circumstances: c.circumstances, Rounds: rounds}
	outside, err := c.theirRow(ctx)
	if err != nil {
		return nil, err
	}
	near, err := c.singly(ctx, f)
	if err != nil {
		return nil, err
	}
	distant, err := c.distantly(ctx)
	if err != nil {
		return nil, err
	}
	f.Distant = new(figures.LatencyOf(0, distant, near))
	inside, err := c.inARow(ctx, f)
	if err != nil {
		return nil, err
	}
	f.Change = figures.LatencyOf(0, inside, outside)
	return f, c.measureRounds(ctx, f)
}

// measureRelease measures only the figures with which this tree is compared.
func (c *changeRun) measureRelease(ctx context.Context, rounds int) (*figures.Changes, error) {
	f := &figures.Changes{Circumstances: c.circumstances, Rounds: rounds}
	if _, err := c.singly(ctx, f); err != nil {
		return nil, err
	}
	inside, err := c.inARow(ctx, f)
	if err != nil {
		return nil, err
	}
	f.Change.Platform = figures.PercentilesOf(inside)
	return f, c.measureRounds(ctx, f)
}

// measureRounds measures the first up, a clone and down, once in each round.
func (c *changeRun) measureRounds(ctx context.Context, f *figures.Changes) error {
	if _, err := c.row.timed(ctx, c.ours.remove); err != nil {
		return err
	}
	for round := range f.Rounds {
		say("round %d of %d", round+1, f.Rounds)
		if err := errors.Join(c.theirRound(ctx, round), c.ourRound(ctx, round)); err != nil {
			return err
		}
	}
	f.Down = figures.LatencyOf(0, c.down, c.theirDown)
	f.Clone = figures.LatencyOf(0, c.clone, c.firstUp)
	f.Machine.LoadAtEnd = loadAverage()
	return nil
}

func (c *changeRun) project(tool *stackTool, name string) *servers {
	return &servers{tool: tool, folder: filepath.Join(c.platform.Plane.Dir(), "stacks", name), image: c.image}
}

func (c *changeRun) theirRound(ctx context.Context, round int) error {
	p := c.project(c.theirs, fmt.Sprint("their", round))
	if _, err := p.change(ctx); err != nil {
		return err
	}
	took, err := p.timed(ctx, p.tool.down)
	c.theirDown = append(c.theirDown, took)
	return err
}

// ourRound measures Steading's first up, clone and down for a new environment.
func (c *changeRun) ourRound(ctx context.Context, round int) error {
	p := c.project(c.ours, fmt.Sprint("round", round))
	firstUp, err := p.change(ctx)
	if err != nil {
		return err
	}
	clone, err := p.clone(ctx)
	if err != nil {
		return err
	}
	down, err := p.timed(ctx, p.tool.down)
	c.firstUp = append(c.firstUp, firstUp)
	c.clone = append(c.clone, clone)
	c.down = append(c.down, down)
	return err
}

// singly measures changes that each start on a quiet API server.
func (c *changeRun) singly(ctx context.Context, f *figures.Changes) (times []time.Duration, _ error) {
	var total load
	for range singleChanges {
		took, err := c.bench.cost(ctx, &total, func() error {
			_, err := c.single.change(ctx)
			return err
		})
		if err != nil {
			return nil, err
		}
		times = append(times, took)
	}
	f.Single = figures.PercentilesOf(times)
	f.Cost = total.report("a single change", singleChanges)
	return times, nil
}

// distantly measures single changes for which the plugin connects through a delaying proxy.
func (c *changeRun) distantly(ctx context.Context) (times []time.Duration, _ error) {
	ctx, stopProxy := context.WithCancel(ctx)
	defer stopProxy()
	plane := c.platform.Plane
	kubeconfig := filepath.Join(plane.Dir(), "distant.kubeconfig")
	proxy, err := startDelayingProxy(ctx, strings.TrimPrefix(plane.Config().Host, "https://"), distantRoundTrip)
	if err := errors.Join(err, writePluginKubeconfig(kubeconfig, plane, "https://"+proxy)); err != nil {
		return nil, err
	}
	p := *c.single
	p.tool = &stackTool{program: c.ours.program, up: c.ours.up, env: slices.Concat(c.ours.env, []string{"KUBECONFIG=" + kubeconfig})}
	say("with a round trip of %s", distantRoundTrip)
	for range singleChanges {
		took, err := p.change(ctx)
		if err != nil {
			return nil, err
		}
		times = append(times, took)
		if _, err := c.bench.waitQuiet(ctx); err != nil {
			return nil, err
		}
	}
	return times, nil
}

// theirRow measures consecutive changes with docker compose.
func (c *changeRun) theirRow(ctx context.Context) (times []time.Duration, _ error) {
	p := c.project(c.theirs, "their-row")
	for range 1 + changesInARow { // The first call creates the project.
		took, err := p.change(ctx)
		if err != nil {
			return nil, err
		}
		times = append(times, took)
	}
	_, err := p.timed(ctx, p.tool.remove)
	return times[1:], err
}

// inARow starts each change as soon as the previous change has finished, which gives the circuit breaker no time to recover.
func (c *changeRun) inARow(ctx context.Context, f *figures.Changes) (times []time.Duration, _ error) {
	start, err := c.bench.read()
	if err != nil {
		return nil, err
	}
	for i := range changesInARow {
		took, err := c.row.change(ctx)
		if err != nil {
			return nil, err
		}
		times = append(times, took)
		open, err := c.breakerOpen(ctx, filepath.Base(c.row.folder))
		if err != nil {
			return nil, err
		}
		if open && f.BreakerOpenedAt == 0 {
			say("the circuit breaker has opened")
			f.BreakerOpenedAt = i + 1
		}
	}
	var total load
	end, err := c.bench.read()
	if err := errors.Join(err, c.bench.addLoad(&total, start, end)); err != nil {
		return nil, err
	}
	f.RowCost = total.report("each change in a row", changesInARow)
	f.First = times[0].Seconds()
	f.Tenth = times[changesInARow-1].Seconds()
	return times, c.row.expect(ctx, "exec stack/NAME web -- sh -c set", fmt.Sprintf("EDITION='%d'", c.row.edition))
}

func (c *changeRun) breakerOpen(ctx context.Context, environment string) (bool, error) {
	composites := &unstructured.UnstructuredList{}
	composites.SetGroupVersionKind(steading.GroupVersion.WithKind("XEnvironmentList"))
	if err := c.bench.admin.List(ctx, composites, client.MatchingLabels{"crossplane.io/claim-name": environment}); err != nil {
		return false, err
	}
	if len(composites.Items) != 1 {
		return false, fmt.Errorf("environment %s has %d composites", environment, len(composites.Items))
	}
	return compose.Unresponsive(&composites.Items[0]), nil
}

// change writes the compose file with the next EDITION, and returns how long up takes to apply it. The first call creates the project.
func (p *servers) change(ctx context.Context) (time.Duration, error) {
	p.edition++
	text := strings.NewReplacer("IMAGE", p.image, "NUMBER", strconv.Itoa(p.edition)).Replace(serversFile)
	if err := errors.Join(os.MkdirAll(p.folder, 0o700), os.WriteFile(filepath.Join(p.folder, "compose.yaml"), []byte(text), 0o600)); err != nil {
		return 0, err
	}
	return p.timed(ctx, p.tool.up)
}

// clone fills a volume and backs it up. It returns how long an environment cloned from that backup takes to start, and deletes the cloned
// environment.
func (p *servers) clone(ctx context.Context) (time.Duration, error) {
	for _, line := range []string{
		fmt.Sprintf("exec stack/NAME files -- dd if=/dev/urandom of=/data/random bs=1M count=%d", clonedMiB), "backup stack/NAME --name NAME",
	} {
		if _, err := p.timed(ctx, line); err != nil {
			return 0, err
		}
	}
	took, err := p.timed(ctx, "clone stack/NAME NAME-copy --from NAME")
	if err != nil {
		return 0, err
	}
	if err := p.expect(ctx, "exec stack/NAME-copy files -- wc -c /data/random", strconv.Itoa(clonedMiB*mebi)); err != nil {
		return 0, err
	}
	_, err = p.timed(ctx, "delete stack/NAME-copy --yes --skip-backup")
	return took, err
}

func (p *servers) timed(ctx context.Context, line string) (time.Duration, error) {
	began := time.Now()
	_, err := p.tool.run(ctx, p.folder, line)
	took := time.Since(began)
	say("%5.1f s  %s %s", took.Seconds(), filepath.Base(p.tool.program), strings.ReplaceAll(line, "NAME", filepath.Base(p.folder)))
	return took, err
}

func (p *servers) expect(ctx context.Context, line, want string) error {
	out, err := p.tool.run(ctx, p.folder, line)
	if err == nil && !strings.Contains(out, want) {
		return fmt.Errorf("%s prints %q, and not %q", line, out, want)
	}
	return err
}
