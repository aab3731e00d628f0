package main

import (
	"context"
	"time"

	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/bench/figures"
)

// silence is the time without requests after which the API server counts as quiet. Admission reports a tenant's usage every five seconds,
// which is the last request that a burst causes.
const silence = 6 * time.Second

// measureBurst measures creating many environments at once, on a platform that has none yet.
func (o *options) measureBurst(ctx context.Context, p *platform.Platform, r *figures.Run) error {
	c, err := circumstances(ctx, p)
	if err != nil {
		return err
	}
	b, err := o.newBench(ctx, p)
	if err != nil {
		return err
	}
	say("warming up")
	if _, _, err := b.latencies(ctx, 0, 1); err != nil {
		return err
	}
	burst, err := b.burst(ctx, o.Burst)
	c.Machine.LoadAtEnd = loadAverage()
	r.Bursts, r.BurstAlone = []figures.Burst{burst}, &c
	if err != nil {
		return err
	}
	return b.sayCycle(ctx)
}

// burst creates n environments at once in three ways: with the baseline loop, as minimal Crossplane claims (see [floor]), and on the
// platform. The environments on the platform remain as idle environments.
func (b *bench) burst(ctx context.Context, n int) (figures.Burst, error) {
	say("a burst of %d outside", n)
	outside, outsideRequests, err := b.outside.burst(ctx, n)
	if err != nil {
		return figures.Burst{}, err
	}
	say("a burst of %d took %.1f s outside; now the floor", n, outside.Seconds())
	floor, floorSent, err := b.cost(ctx, func() error { return b.floor.create(ctx, n) })
	if err != nil {
		return figures.Burst{}, err
	}
	if err := b.floor.remove(ctx, n); err != nil {
		return figures.Burst{}, err
	}
	say("a burst of %d took %.1f s on the floor; now on the platform", n, floor.Seconds())
	opened, err := b.breakers(ctx)
	if err != nil {
		return figures.Burst{}, err
	}
	inside, sent, err := b.cost(ctx, func() error { return b.grow(ctx, n) })
	if err != nil {
		return figures.Burst{}, err
	}
	each := byEnvironment(byAccount(sent), n)
	each.Outside, each.Floor = outsideRequests, byEnvironment(byAccount(floorSent), n).Crossplane
	sayRequests(sent, n)
	say("an environment cost %.1f requests: Crossplane %.1f, the provider %.1f, Helm %.1f; the floor cost %.1f",
		each.Together(), each.Crossplane, each.Provider, each.Helm, each.Floor)
	now, err := b.breakers(ctx)
	say("a burst of %d took %.1f s on the platform, %d breakers opened", n, inside.Seconds(), now-opened)
	return figures.Burst{
		Environments: n, Idle: b.idle - n, Platform: inside.Seconds(), Outside: outside.Seconds(), Floor: floor.Seconds(),
		Breakers: now - opened, Requests: each,
	}, err
}

// cost runs do on a quiet API server. It returns how long do took, and the requests from its start until the API server is quiet again.
func (b *bench) cost(ctx context.Context, do func() error) (time.Duration, []request, error) {
	if err := b.waitQuiet(ctx); err != nil {
		return 0, nil, err
	}
	before, err := audited(b.Plane)
	if err != nil {
		return 0, nil, err
	}
	start := time.Now()
	if err := do(); err != nil {
		return 0, nil, err
	}
	took := time.Since(start)
	if err := b.waitQuiet(ctx); err != nil {
		return 0, nil, err
	}
	sent, err := readRequests(b.Plane, before)
	return took, withoutLeases(sent), err
}

// waitQuiet waits until the API server has received no request for the duration given by silence. It tolerates one request per second for
// every hundred idle environments, because each is polled periodically, so requests never stop when there are hundreds.
func (b *bench) waitQuiet(ctx context.Context) error {
	background := b.idle / 100 * int(silence.Seconds())
	return eventually(ctx, "the API server quiet", func(ctx context.Context) (bool, error) {
		before, err := audited(b.Plane)
		if err != nil {
			return false, err
		}
		if err := pause(ctx, silence); err != nil {
			return false, err
		}
		sent, err := readRequests(b.Plane, before)
		return len(withoutLeases(sent)) <= background, err
	})
}
