package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os/exec"

	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/bench/figures"
)

// The parts of a run.
const (
	onlyEnvironments = "environments"
	onlyBurst        = "burst"
	onlyImages       = "images"
	onlyKubernetes   = "kubernetes"
	onlySSH          = "ssh"
	onlyMCP          = "mcp"
	onlyLogin        = "login"
	onlyPage         = "page"
	onlyStack        = "stack"
	onlyChanges      = "changes"
	onlySync         = "sync"
	onlyBuilds       = "builds"
	onlyForge        = "forge"
	onlyGate         = "gate"
	onlyEgress       = "egress"
	onlyRunners      = "runners"
	onlyEngines      = "engines"
	onlyBackups      = "backups"
	onlyBuckets      = "buckets"
	onlyPauses       = "pauses"
	onlyDays         = "days"
	onlyStore        = "store"
	onlyNight        = "night"
	onlyDatabase     = "database"
	onlyUsage        = "usage"
)

// A part is a benchmark that --only can select.
type part struct {
	name string
	// included is true if another part takes the same measurements. Such a part runs only when it is selected.
	included bool
	// measure replaces the part's figures in the run.
	measure func(context.Context, *figures.Run) error
}

// measureParts runs the part named only, or all parts if only is empty. A whole run takes more than an hour, so each part's figures are
// written as soon as it has finished, and a failure does not stop the later parts.
func measureParts(ctx context.Context, parts []part, only, path string) error {
	var failures []error
	for _, p := range parts {
		selected := p.name == only || (only == "" && !p.included)
		if !selected {
			continue
		}
		say("benchmark %s", p.name)
		if err := p.record(ctx, path); err != nil {
			say("benchmark %s failed: %v", p.name, err)
			failures = append(failures, fmt.Errorf("benchmark %s failed: %w", p.name, err))
		}
		if ctx.Err() != nil {
			break
		}
	}
	return errors.Join(append(failures, ctx.Err())...)
}

// record runs the part and updates its figures in the file at path.
func (p part) record(ctx context.Context, path string) error {
	r, err := figures.Read(path)
	if errors.Is(err, fs.ErrNotExist) {
		r = &figures.Run{}
	} else if err != nil {
		return err
	}
	if err := p.measure(ctx, r); err != nil {
		return err
	}
	return r.Write(path)
}

// parts returns the benchmarks in the order in which they run.
func (o *options) parts() []part {
	if o.Release != "" {
		return o.releaseParts()
	}
	ofBackups := func(ctx context.Context, r *figures.Run) error { return o.Backups.measurePart(ctx, o.Only, r.Backups) }
	return []part{
		{name: onlyUsage, measure: func(_ context.Context, r *figures.Run) (err error) {
			r.Usage, err = measureUsage()
			return err
		}},
		{name: onlyEngines, measure: o.measureEngines},
		{name: onlyBackups, measure: o.measureBackups},
		{name: onlyBuckets, included: true, measure: ofBackups},
		{name: onlyPauses, included: true, measure: ofBackups},
		{name: onlyDays, included: true, measure: ofBackups},
		{name: onlyStore, included: true, measure: ofBackups},
		{name: onlyNight, measure: func(ctx context.Context, r *figures.Run) (err error) {
			r.Night, err = o.Night.measure(ctx)
			return err
		}},
		{name: onlyDatabase, measure: o.measureDatabase},
		{name: onlyImages, measure: o.measureImages},
		{name: onlyKubernetes, measure: o.measureKubernetes},
		{name: onlySSH, measure: o.measureSSH},
		{name: onlyMCP, measure: o.measureMCP},
		{name: onlyLogin, measure: func(ctx context.Context, r *figures.Run) (err error) {
			r.Login, err = o.Login.measure(ctx)
			return err
		}},
		{name: onlyPage, measure: func(ctx context.Context, r *figures.Run) (err error) {
			r.Page, err = o.Page.measure(ctx)
			return err
		}},
		{name: onlyStack, measure: o.measureStack},
		{name: onlyChanges, measure: o.measureChanges},
		{name: onlySync, measure: o.measureSync},
		{name: onlyBuilds, measure: o.measureBuilds},
		{name: onlyForge, measure: o.measureForge},
		{name: onlyGate, measure: func(ctx context.Context, r *figures.Run) (err error) {
			r.Gate, err = o.Gate.measure(ctx)
			return err
		}},
		{name: onlyEgress, measure: func(ctx context.Context, r *figures.Run) (err error) {
			r.Egress, err = o.Egress.measure(ctx)
			return err
		}},
		{name: onlyRunners, measure: o.withSimulatedPods(func(ctx context.Context, p *platform.Platform, r *figures.Run) (err error) {
			r.Runners, err = o.measureRunners(ctx, p)
			return err
		})},
		{name: onlyBurst, included: true, measure: o.withSimulatedPods(o.measureBurst)},
		{name: onlyEnvironments, measure: o.measureFunctionAndEnvironments},
	}
}

// measureBackups measures backups. A whole run skips them if the command of a baseline is not installed.
func (o *options) measureBackups(ctx context.Context, r *figures.Run) error {
	b, err := o.Backups.measure(ctx)
	if o.Only == "" && errors.Is(err, exec.ErrNotFound) {
		say("%v", err)
		return nil
	}
	r.Backups = b
	return err
}

// measureFunctionAndEnvironments measures the function before it starts the platform, which would interfere with that measurement.
func (o *options) measureFunctionAndEnvironments(ctx context.Context, r *figures.Run) (err error) {
	say("measuring one call of the function")
	r.Function, err = measureFunction(ctx)
	if err != nil {
		return err
	}
	return o.withSimulatedPods(o.measureEnvironments)(ctx, r)
}

// withSimulatedPods returns a function that calls measure with a new platform, whose pods are simulated.
func (o *options) withSimulatedPods(measure func(context.Context, *platform.Platform, *figures.Run) error) func(context.Context, *figures.Run) error {
	return func(ctx context.Context, r *figures.Run) error {
		p, err := o.source.start(ctx, platform.Options{Name: "bench"})
		if err != nil {
			return err
		}
		defer p.Stop() //nolint:errcheck // Anything still running exits with this process.
		return measure(ctx, p, r)
	}
}
