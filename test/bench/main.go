// Command bench measures the platform against its goals, on its own local control plane, and writes the results to docs/benchmarks.json.
// The manual's figures are generated from that file, and the command report compares it with the goals.
//
// The baseline, called outside, is the time that a bare Go loop takes for the same namespaces and Helm installs, in the same run. KWOK
// simulates the nodes and pods, so that neither side waits for images or containers.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"
	"time"

	"github.com/alecthomas/kong"
	"github.com/go-logr/logr"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/bench/figures"
)

type options struct {
	Only       string            `enum:",environments,burst,images,kubernetes,runners,forge,engines,backups,buckets,pauses,days,store,night,database,ssh,mcp,login,page,gate,egress,stack,changes,sync,builds,usage" default:"" help:"Measure only the environments, one burst of them, images, ssh, MCP, a stack, its changes, the sync or builds on a real node, the comparison with plain Kubernetes, the login, the hosted page, the gate, the egress proxy, the runners, their jobs on a real forge, the engines, the sums of usage, the backups, those of a bucket or their pauses alone, a night of backups, or the backups and clones of a database, and leave what was measured of the others as it is."`
	Release    string            `placeholder:"VERSION" help:"Measure the images, changes, sync, burst and database of an earlier release, such as v0.9.0, for comparison."`
	Rounds     int               `default:"20" help:"Rounds of each latency."`
	Idle       []int             `default:"0,100" help:"How many idle environments there are while one at a time is measured, a step each, rising."`
	Burst      int               `default:"100" help:"How many environments are made at once. The API server of a small machine does not answer in time beyond 100."`
	Large      bool              `help:"Measure with 1,000 idle environments too."`
	Quiet      time.Duration     `default:"5m" help:"How long to leave the idle environments alone and check what changes."`
	Images     imagesOptions     `embed:""`
	Kubernetes kubernetesOptions `embed:""`
	SSH        sshOptions        `embed:""`
	MCP        mcpOptions        `embed:""`
	Login      loginOptions      `embed:""`
	Page       pageOptions       `embed:""`
	Stack      stackOptions      `embed:""`
	Changes    changesOptions    `embed:""`
	Sync       syncOptions       `embed:""`
	Builds     buildsOptions     `embed:""`
	Gate       gateOptions       `embed:""`
	Egress     egressOptions     `embed:""`
	Runners    runnersOptions    `embed:""`
	Forge      forgeOptions      `embed:""`
	Engines    enginesOptions    `embed:""`
	Backups    backupsOptions    `embed:""`
	Night      nightOptions      `embed:""`
	Database   databaseOptions   `embed:""`
	Out        string            `default:"docs/benchmarks.json" help:"File to write what was measured to."`

	source source
}

func main() {
	o := &options{}
	k := kong.Parse(o, kong.Name("bench"), kong.Description("Measures the platform against its goals."))
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	ctrl.SetLogger(logr.Discard())
	klog.SetLogger(logr.Discard())
	k.FatalIfErrorf(os.Setenv(local.EnvTuning, "false"))
	k.FatalIfErrorf(o.run(ctx))
}

func (o *options) run(ctx context.Context) error {
	if err := o.valid(); err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "steading-bench-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir) //nolint:errcheck // The directory is temporary.
	o.source, err = prepareSource(ctx, dir, o.Release)
	if err != nil {
		return err
	}
	return measureParts(ctx, o.parts(), o.Only, o.Out)
}

func (o *options) valid() error {
	if o.Only != "" && !slices.ContainsFunc(o.parts(), func(p part) bool { return p.name == o.Only }) {
		return fmt.Errorf("cannot run the benchmark %s with --release: select images, changes, sync, burst or database", o.Only)
	}
	if o.Large {
		o.Idle = append(o.Idle, 1000)
	}
	if o.Burst < 1 {
		return fmt.Errorf("cannot measure a burst of %d environments: give at least 1", o.Burst)
	}
	if !slices.IsSorted(o.Idle) {
		return fmt.Errorf("cannot measure with %v idle environments: the numbers have to rise", o.Idle)
	}
	return o.Runners.valid()
}

// circumstances returns the date, machine and versions of the current measurement.
func circumstances(ctx context.Context, p *platform.Platform) (c figures.Circumstances, err error) {
	c.Date = time.Now().UTC().Format(time.DateOnly)
	if c.Machine, err = machine(); err != nil {
		return c, err
	}
	c.Versions, err = built(ctx, p)
	return c, err
}

// measureEnvironments measures environments on a platform that initially has none.
func (o *options) measureEnvironments(ctx context.Context, p *platform.Platform, r *figures.Run) (err error) {
	// Each step appends to these lists.
	r.Ready, r.Gone, r.Tokens, r.Quiet, r.Memory = nil, nil, nil, nil, nil
	r.Bursts, r.BurstAlone = nil, nil
	r.Sizes = figures.Sizes{Rounds: o.Rounds, QuietMinutes: o.Quiet.Minutes()}
	if r.Circumstances, err = circumstances(ctx, p); err != nil {
		return err
	}
	b, err := o.newBench(ctx, p)
	if err != nil {
		return err
	}
	return o.measure(ctx, b, r)
}

// measure runs in steps with a growing number of idle environments. It writes the results after each step, because the last may take an
// hour.
func (o *options) measure(ctx context.Context, b *bench, r *figures.Run) error {
	say("warming up")
	if _, _, err := b.latencies(ctx, 0, 2); err != nil {
		return err
	}
	b.tokens = nil
	base, err := b.providerMemory()
	if err != nil {
		return err
	}
	for i, idle := range o.Idle {
		r.Sizes.Idle = o.Idle[:i+1]
		if more := min(idle-b.idle, o.Burst); more > 0 {
			burst, err := b.burst(ctx, more)
			if err != nil {
				return err
			}
			r.Bursts = append(r.Bursts, burst)
		}
		if err := b.fill(ctx, idle); err != nil {
			return err
		}
		ready, gone, err := b.latencies(ctx, idle, o.Rounds)
		if err != nil {
			return err
		}
		r.Ready, r.Gone, r.Tokens = append(r.Ready, ready), append(r.Gone, gone), append(r.Tokens, b.spent(idle))
		if idle > 0 {
			quiet, err := b.quiet(ctx, o.Quiet)
			if err != nil {
				return err
			}
			memory, err := b.memory(ctx, base)
			if err != nil {
				return err
			}
			r.Quiet, r.Memory = append(r.Quiet, quiet), append(r.Memory, memory)
		}
		if idle > 0 && i == len(o.Idle)-1 {
			r.Notifications, err = b.notifications(ctx, o.Quiet)
			if err != nil {
				return err
			}
		}
		r.Machine.LoadAtEnd = loadAverage()
		if err := r.Write(o.Out); err != nil {
			return err
		}
	}
	return nil
}

var started = time.Now()

func say(format string, args ...any) {
	fmt.Printf("%6.1fs  %s\n", time.Since(started).Seconds(), fmt.Sprintf(format, args...))
}
