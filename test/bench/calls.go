package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/conformance/guest"
	"github.com/steading-dev/steading/test/bench/figures"
)

// callNames lists the steps of a workload's lifecycle, in order.
var callNames = []string{"create", "start", "exec", "inspect", "resize", "remove"}

// calls is one implementation of the steps in callNames.
type calls map[string]func() error

// callPause is the delay after each call, so that the call's background work is not counted toward the next call.
const callPause = 150 * time.Millisecond

// compare measures an engine's calls against equivalent manual commands. An optional second element of byHand holds the commands for an
// unconfined workload.
func compare(ctx context.Context, e engine.Engine, image string, rounds int, byHand ...calls) (*figures.Comparison, error) {
	node, err := e.Node(ctx)
	if err != nil {
		return nil, err
	}
	c := &figures.Comparison{Rounds: rounds}
	c.Date, c.Versions = time.Now().UTC().Format(time.DateOnly), map[string]string{strings.Replace(node.Type, "process", "systemd", 1): node.Version}
	if c.Machine, err = machine(); err != nil {
		return nil, err
	}
	ways := append([]calls{engineCalls(ctx, e, image)}, byHand...)
	if _, err := takeTurns(1, ways...); err != nil { // This warms the caches.
		return nil, err
	}
	took, err := takeTurns(rounds, ways...)
	if err != nil {
		return nil, err
	}
	for _, name := range callNames {
		call := figures.Call{Name: name, Engine: took[name][0], ByHand: took[name][1]}
		if len(byHand) > 1 {
			call.Unconfined = &took[name][2]
		}
		c.Calls = append(c.Calls, call)
	}
	c.Machine.LoadAtEnd = loadAverage()
	return c, nil
}

func engineCalls(ctx context.Context, e engine.Engine, image string) calls {
	var id string
	ref := engine.Ref{Namespace: "bench", Name: "engine", UID: "bench"}
	limits := func(cpus int64) engine.Limits {
		return engine.Limits{MilliCPU: 1000 * cpus, Memory: 128 << 20, Tasks: 256}
	}
	return calls{
		"create": func() (err error) {
			id, err = e.Create(ctx, ref, engine.Spec{Image: image}, limits(1))
			return err
		},
		"start": func() error { return e.Start(ctx, id) },
		"exec": func() error {
			code, err := e.Exec(ctx, id, engine.Command{Args: []string{guest.Path, "echo"}}, engine.Streams{})
			if err == nil && code != 0 {
				return fmt.Errorf("the command exited with code %d", code)
			}
			return err
		},
		"inspect": func() error {
			_, err := e.Inspect(ctx, ref)
			return err
		},
		"resize": func() error { return e.SetLimits(ctx, id, limits(2)) },
		"remove": func() error { return e.Remove(ctx, ref, engine.RemoveOptions{Force: true}) },
	}
}

// takeTurns times each step with each implementation in ways. It returns the times by step, in the order of ways.
func takeTurns(rounds int, ways ...calls) (map[string][]figures.Percentiles, error) {
	type turn struct {
		step string
		way  int
	}
	samples := map[turn][]time.Duration{}
	for range rounds {
		for _, name := range callNames {
			for i, way := range ways {
				began := time.Now()
				if err := way[name](); err != nil {
					return nil, fmt.Errorf("cannot %s: %w", name, err)
				}
				samples[turn{name, i}] = append(samples[turn{name, i}], time.Since(began))
				time.Sleep(callPause)
			}
		}
	}
	took := map[string][]figures.Percentiles{}
	for _, name := range callNames {
		for i := range ways {
			took[name] = append(took[name], figures.PercentilesOf(samples[turn{name, i}]))
		}
	}
	return took, nil
}
